/**
 * `<raft-workbench>`: the workbench, in which the user writes a replica, tests it and plays with it.
 * The event `raft-judged` carries the run for the report. No code runs until the user starts it.
 */

import { html, LitElement, nothing } from "lit";
import words from "../../../../../src/text/en/own.json" with { type: "json" };
import stageWords from "../../../../../src/text/en/stages.json" with { type: "json" };
import status from "../../../../../src/text/en/status.json" with { type: "json" };
import workbenchWords from "../../../../../src/text/en/workbench.json" with { type: "json" };
import { listed } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { STAGES, type Stage, stageNamed } from "../../../base/text/stage-names.js";
import { errorText } from "../../../base/wasm/errors.js";
import { RaftActionMenu } from "../../../cluster/stage/raft-action-menu.js";
import { anyLanguage } from "../../../cluster/ui/any-language.js";
import { copyText } from "../../../cluster/ui/clipboard.js";
import { definePart } from "../../../cluster/ui/define.js";
import { download } from "../../../cluster/ui/files/download.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { setWayBack } from "../../../cluster/ui/way-back.js";
import { fileText } from "../../../model/input/file-text.js";
import { define } from "../../report/drawn.js";
import { findingsStyle } from "../../report/findings.js";
import { FAULTS, type Settings } from "../judge/protocol.js";
import { common } from "../own.css.js";
import { AFTER, exampleOf } from "../replicas/examples.js";
import { solutionId } from "../replicas/solutions.js";
import { keepButton, nextPuzzle, runButtons, settleTick, tickOf } from "./buttons.js";
import { type Draft, Drafts } from "./code/drafts.js";
import { Editor } from "./code/editor.js";
import { CODE_BYTES_MAX, fragmentOf, linkedIn, SETTINGS, settingsFor } from "./code/link.js";
import {
  fragmentFor,
  isForStages,
  type Opened,
  openedExample,
  startOf,
  takenTo,
} from "./code/opened.js";
import { codePane } from "./code/pane.js";
import { layout } from "./layout.css.js";
import { workbenchStyle } from "./part.js";
import { WorkbenchCalls } from "./run/raft-workbench-calls.js";
import { WorkbenchCluster } from "./run/raft-workbench-cluster.js";
import { WorkbenchStep } from "./run/raft-workbench-step.js";
import { WorkbenchTimeline } from "./run/raft-workbench-timeline.js";
import { keepSession, type Session, takeSession } from "./session.js";
import { shortcuts } from "./shortcuts.js";
import { Splitters } from "./splitters.js";
import { checklist } from "./task/checklist.js";
import { ladder, Ticks } from "./task/ladder.js";
import { settingsFields } from "./task/settings.js";
import { sideStyle } from "./task/side.css.js";
import { puzzleHints, type Section, task } from "./task/task.js";
import { verdict } from "./verdict.js";
import { Workbench } from "./workbench.js";

export class RaftWorkbench extends anyLanguage(LitElement) {
  static override properties = {
    tab: { reflect: true },
    opened: { state: true },
    settings: { state: true },
    section: { state: true },
    hints: { state: true },
    said: { state: true },
    problem: { state: true },
    link: { state: true },
    listsDrafts: { state: true },
  };
  /** The part that a narrow window shows. */
  declare private tab: Session["tab"];
  declare private opened: Opened;
  declare private settings: Settings;
  /** The section of the task that the user has unfolded. At first, the rules are unfolded until a run. */
  declare private section: Section | "first" | undefined;
  /** The number of hints that are shown. */
  declare private hints: number;
  declare private said: string;
  declare private problem: string | undefined;
  /** A link that could not be copied to the clipboard, and is shown for copying by hand. */
  declare private link: string | undefined;
  declare private listsDrafts: boolean;

  readonly #drafts = new Drafts();
  readonly #ticks = new Ticks();
  readonly #workbench = new Workbench(() => this.requestUpdate());
  readonly #splitters = new Splitters(this);
  #editor: Editor | undefined;
  /** The state before the reload, until the first address has been followed. */
  #session = takeSession();
  /** The row of the checklist that was last scrolled into view. */
  #row: unknown;
  /**
   * The URL fragment that the address bar should have for the open code: that of its stage, example
   * or link, or `#own.write`.
   */
  #fragment: string;

  static override styles = [shared, common, workbenchStyle, findingsStyle, sideStyle, layout];

  static define(): void {
    definePart("raft-action-menu", RaftActionMenu);
    define({
      "raft-workbench-calls": WorkbenchCalls,
      "raft-workbench-cluster": WorkbenchCluster,
      "raft-workbench-step": WorkbenchStep,
      "raft-workbench-timeline": WorkbenchTimeline,
      "raft-workbench": RaftWorkbench,
    });
  }

  constructor() {
    super();
    const { last } = this.#drafts;
    this.opened = last ? { ...last, kind: "draft" } : startOf("store");
    this.settings = settingsFor(SETTINGS, this.opened);
    this.#fragment = fragmentFor(this.opened);
    this.hints = 0;
    [this.said, this.listsDrafts] = ["", false];
    [this.tab, this.section] = ["task", "first"];
    keepSession(() => {
      const { opened, settings, tab } = this;
      return { opened, settings, tab, fragment: this.#fragment, workbench: this.#workbench.saved };
    });
    // Time stands still while another part of the page is shown.
    new ResizeObserver(() => this.clientWidth === 0 && this.#workbench.player.pause()).observe(
      this,
    );
    const [run, save] = [() => this.#run(), () => this.#save()];
    this.addEventListener("keydown", shortcuts(this.#workbench.player, run, save));
    window.addEventListener("beforeunload", (event) => {
      if (!this.#drafts.areKept) {
        event.preventDefault();
      }
    });
    // If another tab has edited the same draft, load its version, so that the next keystroke here
    // does not undo its edits.
    window.addEventListener("storage", () => {
      const draft = this.opened.kind === "draft" && this.#drafts.get(this.opened.name);
      if (draft && draft.code !== this.opened.code) {
        this.opened = { ...draft, kind: "draft", stage: this.opened.stage };
        this.#editor?.open(draft.code);
      }
      this.requestUpdate();
    });
  }

  /** Opens the stage, the example or the code that an address names. The default is the last one in this tab. */
  async follow(fragment = this.#session?.fragment ?? this.#fragment): Promise<void> {
    if (this.#session?.fragment === fragment) {
      this.#restore(this.#session);
    }
    this.#session = undefined;
    setWayBack(null);
    this.problem = undefined;
    const id = fragment.replace("#own.write.", "");
    const example = openedExample(id);
    if (fragment === this.#fragment || fragment === "#own.write") {
      this.#name(this.#fragment);
    } else if (example) {
      this.#open(example, fragment);
    } else if (exampleOf(id)) {
      this.problem = words.left_out;
    } else if (fragment.startsWith("#own.stage")) {
      this.#enter(fragment.slice("#own.stage.".length));
    } else {
      await this.#showingErrors(async () => {
        const { code, settings } = await linkedIn(fragment);
        const { faults, stage } = settings;
        this.settings = settings;
        this.#open({ kind: "link", name: words.from_a_link, code, faults, stage }, fragment);
      });
    }
  }

  /**
   * Opens a file as a new draft. The code is tested against `stage` if one is given, and otherwise
   * with the judge's full checks.
   */
  openFile(file: File, stage: Stage | undefined): Promise<void> {
    return this.#showingErrors(async () => {
      if (file.size > CODE_BYTES_MAX) {
        throw new Error(words.code_too_long);
      }
      const name = this.#drafts.freeName(file.name);
      this.#openDraft({ name, code: await fileText(file), faults: FAULTS, stage });
    });
  }

  override firstUpdated(): void {
    const parent = this.renderRoot.querySelector(".editor");
    if (parent) {
      this.#editor = new Editor(parent, (code) => this.#change(code));
      this.#editor.open(this.opened.code);
    }
    this.#splitters.restore();
  }

  override willUpdate(): void {
    this.#workbench.use(this.opened.code, this.settings);
    settleTick(this.#ticks, this.#workbench, this.opened);
    const { recording, isStale } = this.#workbench.player;
    this.toggleAttribute("writing", !recording || isStale);
    // A narrow window has its errors above the code.
    if (this.#problem && this.#problem !== this.#find(".problem")?.textContent) {
      this.tab = "code";
    }
  }

  override render() {
    const [{ opened, settings }, workbench] = [this, this.#workbench];
    const { player } = workbench;
    const isSolved = nextPuzzle(workbench, opened) !== undefined;
    const isPuzzle = AFTER.has(opened.example ?? "");
    const { title, body } = verdict({
      workbench,
      isSolved,
      isPuzzle,
      tick: tickOf(workbench, opened),
      hasPassedAll: this.#ticks.areAllBy(opened.code),
    });
    const isLocked = opened.kind === "link" && !workbench.campaign && !player.recording;
    const stages = opened.stage ? this.#ticks.soFar(opened.stage) : [];
    const tab = (tab: Session["tab"]) =>
      html`<button aria-pressed=${tab === this.tab} @click=${() => Object.assign(this, { tab })}>${workbenchWords[tab]}</button>`;
    return html`<div class="tabs" role="group" aria-label=${workbenchWords.parts}>${tab("task")}${tab("code")}${tab("cluster")}</div>
      <div class="side">
        ${ladder(opened.stage, this.#ticks, opened.code)} ${this.#task(isSolved)}
        ${checklist(workbench, settings, isLocked, (show) => this.#showing(show))}
      </div>
      ${runButtons(
        workbench,
        opened,
        stages.length,
        () => this.#run(),
        () => this.#runStages(stages),
      )}
      ${this.#splitters.render("task")}
      <div class="middle">
        ${this.#code()} ${this.#splitters.render("step")}
        <raft-workbench-step .player=${player} .isPuzzle=${isPuzzle} .verdictTitle=${title} .hasPassed=${workbench.shownCampaign?.hasPassed && !workbench.failsKept(opened.code)} @raft-report=${this.#report}>${body}</raft-workbench-step>
      </div>
      ${this.#splitters.render("cluster")}
      <raft-workbench-cluster .player=${player}></raft-workbench-cluster>
      <raft-workbench-timeline .player=${player}>${keepButton(workbench)}</raft-workbench-timeline>`;
  }

  override updated(changed: Map<string, unknown>): void {
    const before = changed.get("opened") as Opened | undefined;
    const focused = this.shadowRoot?.activeElement;
    if (before && before.stage !== this.opened.stage) {
      this.#find(".side")?.scrollTo(0, 0);
      // Move the focus, since the link or button that led here may be gone. Leave it on the menu,
      // where the user may be using the arrow keys.
      if (focused !== this.#find(".menu")) {
        this.#find(this.#workbench.work ? ".act .run" : "#stage")?.focus();
      }
    } else if (changed.has("tab") && focused?.clientWidth === 0) {
      this.#find('.tabs [aria-pressed="true"]')?.focus();
    }
    if (changed.has("tab")) {
      this.#editor?.showMarks();
    }
    const row =
      this.#find(".checklist .chosen") ??
      (this.#workbench.player.mode === "play"
        ? [...this.renderRoot.querySelectorAll(".kept")].at(-1)
        : null);
    if (row !== this.#row || changed.has("tab")) {
      this.#row = row;
      row?.scrollIntoView({ block: "nearest" });
    }
  }

  get #problem(): string | undefined {
    return this.problem ?? this.#workbench.player.problem;
  }

  #find(selector: string): HTMLElement | null {
    return this.renderRoot.querySelector(selector);
  }

  #task(isSolved: boolean) {
    const { opened, section } = this;
    const hasRun = this.#workbench.campaign ?? this.#workbench.player.choice;
    const example = exampleOf(opened.example);
    // The menu's name says enough about the code with which a stage begins.
    const isDescribed = !isSolved && (opened.kind === "link" || !isForStages(opened));
    const about = opened.kind === "link" ? words.link_about : example?.about;
    return task({
      opened,
      about: [
        about && isDescribed ? html`<p class="muted">${about}</p>` : nothing,
        puzzleHints(example?.hints ?? [], this.hints, isSolved, (hints) =>
          Object.assign(this, { hints }),
        ),
      ],
      settings: settingsFields(this.settings, (settings) => this.#choose(settings)),
      section: section === "first" ? (hasRun ? undefined : "rules") : section,
      unfold: (section) => Object.assign(this, { section }),
      openSolution: (solved) => this.#openSolution(solved),
    });
  }

  #code() {
    return codePane({
      opened: this.opened,
      drafts: this.#drafts,
      player: this.#workbench.player,
      editor: this.#editor,
      listsDrafts: this.listsDrafts,
      said: this.said,
      link: this.link,
      problem: this.#problem,
      find: (selector) => this.#find(selector),
      openDraft: (draft) => this.#openDraft(draft),
      openExample: (id) => this.follow(`#own.write.${id}`),
      openFile: (file) => this.openFile(file, this.opened.stage),
      listDrafts: () => Object.assign(this, { listsDrafts: !this.listsDrafts }),
      run: () => this.#run(),
      share: () => this.#share(),
      save: () => this.#save(),
      remove: () => this.#delete(),
    });
  }

  #restore({ opened, settings, tab, fragment, workbench }: Session): void {
    // Another tab may have changed or deleted the draft.
    const { code } = (opened.kind === "draft" ? this.#drafts.get(opened.name) : opened) ?? {};
    if (code !== undefined) {
      this.#open({ ...opened, code }, fragment);
      [this.settings, this.tab] = [settings, tab];
      this.#workbench.restore(workbench);
    }
  }

  /** Opens a stage with the user's code. Without a name, that is the stage that the user was in last. */
  #enter(name: string): void {
    const draft = this.#drafts.lastInStage;
    const stage = name ? stageNamed(name) : (draft?.stage ?? this.opened.stage ?? "store");
    if (!stage) {
      this.problem = say(stageWords.no_such_stage, {
        name: name.slice(0, 40),
        stages: listed([...STAGES]),
      });
      return;
    }
    const { kind, ...taken } = takenTo(stage, this.opened, draft);
    if (stage === this.opened.stage && taken.name === this.opened.name) {
      // The results and the run stay.
      this.#name(this.#fragment);
    } else if (kind === "draft") {
      this.#openDraft(taken);
    } else {
      this.#open({ ...taken, kind });
    }
  }

  /** Shows a solution in the open stage. The user's draft stays unchanged, since the first edit makes a new one. */
  #openSolution(solved: Stage): void {
    const solution = openedExample(solutionId(solved));
    if (solution) {
      this.#open({ ...solution, stage: this.opened.stage });
      [this.tab, this.section] = ["code", undefined];
      // The pressed button vanishes.
      this.#find("#stage")?.focus();
      this.said = say(stageWords.solution_opened, { name: stageWords[solved] });
    }
  }

  #open(opened: Opened, fragment = fragmentFor(opened)): void {
    const isSameCode = opened.name === this.opened.name && opened.code === this.opened.code;
    this.#workbench.close();
    if (opened.stage !== this.opened.stage) {
      [this.tab, this.section] = ["task", "first"];
    }
    this.problem = this.link = undefined;
    this.opened = opened;
    this.settings = settingsFor(this.settings, opened);
    this.hints = 0;
    [this.said, this.listsDrafts] = ["", false];
    // Code that moves on to another stage keeps its cursor and its undo history.
    if (!isSameCode) {
      this.#editor?.open(opened.code);
    }
    this.#name(fragment);
  }

  #openDraft(draft: Draft): void {
    this.#drafts.keep(draft);
    this.#open({ ...draft, kind: "draft" });
  }

  /** Sets the address to the fragment of the open code, so that a reload opens the same code. */
  #name(fragment: string): void {
    this.#fragment = fragment;
    if (location.hash !== fragment && !this.hidden) {
      history.replaceState(null, "", fragment);
    }
  }

  #change(code: string): void {
    const { kind, example, stage } = this.opened;
    let { name } = this.opened;
    if (kind !== "draft") {
      const wanted =
        example && isForStages(this.opened) ? words.my_replica : say(words.my_copy, { name });
      name = this.#drafts.freeName(wanted);
    }
    const draft = { name, code, example, faults: this.settings.faults, stage };
    this.#drafts.keep(draft);
    this.opened = { ...draft, kind: "draft" };
    this.link = undefined;
    [this.said, this.listsDrafts] = ["", false];
    this.#name(fragmentFor(draft));
  }

  #choose(settings: Settings): void {
    const { faults, stage } = settings;
    if (stage !== this.opened.stage) {
      this.#open({ ...this.opened, stage });
    }
    const { kind, ...draft } = this.opened;
    this.settings = settings;
    if (kind === "draft") {
      this.#drafts.keep({ ...draft, faults });
    }
  }

  /** Runs the open code's tests. Returns true if all of them passed. */
  async #run(): Promise<boolean> {
    const [{ opened, settings }, workbench] = [this, this.#workbench];
    let hasPassed = false;
    await this.#showingErrors(async () => {
      const campaign = await workbench.run(opened.code, settings, (show) => this.#showing(show));
      settleTick(this.#ticks, workbench, this.opened);
      hasPassed = campaign !== undefined && tickOf(workbench, opened) !== undefined;
    });
    return hasPassed;
  }

  /** Takes the code through these stages, and stays in the first that fails. */
  async #runStages(stages: readonly Stage[]): Promise<void> {
    for (const stage of stages) {
      this.#open({ ...this.opened, stage });
      if (!(await this.#run()) || !this.#workbench.player.recording) {
        return;
      }
    }
  }

  /** Awaits work that opens a run, and then turns to the part that says most about that run. */
  async #showing(work: () => Promise<unknown>): Promise<void> {
    const { player } = this.#workbench;
    const before = player.recording;
    await this.#showingErrors(work);
    const { recording, failure, mode } = player;
    if (recording && recording !== before && mode === "test") {
      const { blame, crash } = recording.replay;
      // Without a step to blame, the verdict says more.
      const hasStep =
        crash || blame?.clue || (blame?.harm && blame.node !== null && blame.offence !== "stall");
      const isVerdict = failure ? !hasStep : this.#workbench.shownCampaign !== undefined;
      if (isVerdict && !failure) {
        player.goTo(recording.endUs);
      }
      (this.#find("raft-workbench-step") as WorkbenchStep).showVerdict(isVerdict);
      this.tab = failure || isVerdict ? "code" : "cluster";
    }
    this.requestUpdate();
  }

  #report(): void {
    const { report, shownCampaign: campaign } = this.#workbench;
    const detail = { run: { ...report, source: this.opened.name }, campaign };
    this.dispatchEvent(new CustomEvent("raft-judged", { detail }));
  }

  #share(): Promise<void> {
    return this.#showingErrors(async () => {
      const fragment = await fragmentOf({ code: this.opened.code, settings: this.settings });
      const link = location.href.replace(/[?#].*/, "") + fragment;
      if (await copyText(link)) {
        this.said = status.link_copied;
      } else {
        this.link = link;
        this.said = status.copy_the_link;
      }
    });
  }

  #save(): void {
    this.said = download("replica.js", "text/javascript", this.opened.code);
  }

  #delete(): void {
    const { name, stage = "store" } = this.opened;
    if (confirm(say(words.really_delete, { name }))) {
      this.#drafts.remove(name);
      this.#open(takenTo(stage, startOf(stage), this.#drafts.lastInStage));
    }
  }

  /** Runs `work`, and displays the error if it throws. */
  async #showingErrors(work: () => Promise<unknown>): Promise<void> {
    this.problem = undefined;
    try {
      await work();
    } catch (error) {
      this.problem = errorText(error);
    }
  }
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-workbench": RaftWorkbench;
  }
}
