/**
 * `<raft-workshop>`: the editor in which the user writes a replica and has it judged. The event
 * `raft-judged` carries the run for the report. No code runs until the user starts it.
 */
import { html, LitElement, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../src/text/en/own.json" with { type: "json" };
import stageWords from "../../../../src/text/en/stages.json" with { type: "json" };
import status from "../../../../src/text/en/status.json" with { type: "json" };
import { fileText } from "../../core/file-text.js";
import { download } from "../../core/time/save.js";
import { findingsStyle } from "../../report/findings.js";
import { listed } from "../../text/names.js";
import { say } from "../../text/say.js";
import { linkIcon, playIcon, saveIcon } from "../../ui/icons.js";
import { shared } from "../../ui/shared.css.js";
import { errorText } from "../../wasm/errors.js";
import { Campaign, type Result } from "../judge/campaign.js";
import { BASIC_FAULTS, FAULTS, type Settings } from "../judge/protocol.js";
import { manual } from "../manual.js";
import { common } from "../own.css.js";
import { AFTER, EXAMPLES, exampleOf } from "../replicas/examples.js";
import { isFromSolution, solutionId } from "../replicas/solutions.js";
import { addressOf, STAGES, type Stage, stageNamed } from "../stage-names.js";
import { checklist, checklistStyle } from "./checklist.js";
import { type Draft, Drafts } from "./drafts.js";
import { Editor } from "./editor.js";
import { ladder, type Tick, Ticks } from "./ladder.js";
import { CODE_BYTES_MAX, fragmentOf, linkedIn, SETTINGS, settingsFor } from "./link.js";
import { isForStages, type Opened, openedExample, startOf, takenTo } from "./opened.js";
import { progress } from "./progress.js";
import { reference } from "./reference.js";
import { settingsFields } from "./settings.js";
import { task } from "./task.js";
import { verdict } from "./verdict.js";
import { layout } from "./workshop.css.js";

export class RaftWorkshop extends LitElement {
  static override properties = {
    opened: { state: true },
    settings: { state: true },
    result: { state: true },
    work: { state: true },
    hints: { state: true },
    said: { state: true },
    problem: { state: true },
    link: { state: true },
  };
  declare private opened: Opened;
  declare private settings: Settings;
  declare private result: Result | undefined;
  declare private work: "runs" | "shows" | undefined;
  /** The number of hints that are shown. */
  declare private hints: number;
  declare private said: string;
  declare private problem: string | undefined;
  /** A link that could not be copied to the clipboard, and is shown for copying by hand. */
  declare private link: string | undefined;

  readonly #drafts = new Drafts();
  readonly #ticks = new Ticks();
  /**
   * The way the latest runs passed the stage (own code or solution), or `undefined` if they did not
   * pass one.
   */
  #earned: Tick | undefined;
  #editor: Editor | undefined;
  #campaign: Campaign | undefined;
  #stop = new AbortController();
  /**
   * The URL fragment that the address bar should have for the open code: that of its stage, example
   * or link, or `#own.write`.
   */
  #fragment: string;

  static override styles = [shared, common, layout, findingsStyle, checklistStyle];

  static define(): void {
    if (!customElements.get("raft-workshop")) {
      customElements.define("raft-workshop", RaftWorkshop);
    }
  }

  constructor() {
    super();
    const { last } = this.#drafts;
    this.opened = last ? { ...last, kind: "draft" } : startOf("store");
    this.settings = settingsFor(SETTINGS, this.opened);
    this.#fragment = fragmentFor(this.opened);
    this.hints = 0;
    this.said = "";
    this.addEventListener("keydown", (event) => {
      if ((event.ctrlKey || event.metaKey) && ["Enter", "s"].includes(event.key)) {
        event.preventDefault();
        void (event.key === "s" ? this.#save() : this.#run());
      }
    });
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

  /** Opens the stage, the example or the code that an address names. */
  async follow(fragment: string): Promise<void> {
    const example = openedExample(fragment.replace("#own.write.", ""));
    if (fragment === this.#fragment || fragment === "#own.write") {
      this.#name(this.#fragment);
    } else if (example) {
      this.#open(example, fragment);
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
  }

  override render() {
    const { opened, work, result } = this;
    // Hide the description of the skeleton or solution once the user has edited it, since it may no
    // longer apply.
    const example = opened.kind === "draft" && isForStages(opened) ? undefined : opened.example;
    const about = opened.kind === "link" ? words.link_about : exampleOf(example)?.about;
    const isJudged = result && !result.crash && this.#isCurrent;
    const { stage } = opened;
    return html`${ladder(stage, this.#ticks)}
      <div class="side">
        <div class="controls">
          ${
            stage
              ? task(
                  stage,
                  (solved) => this.#openSolution(solved),
                  () => this.#showReference(),
                )
              : nothing
          }
          ${this.#menu()} ${about && !this.#next ? html`<p class="muted">${about}</p>` : nothing}
          <div class="act">
            <button
              class=${work || isJudged ? "big" : "big primary"}
              aria-keyshortcuts="Control+Enter"
              @click=${() => (work ? this.#stop.abort() : this.#run())}
            >
              ${work ? words.stop : [playIcon, words.run]}
            </button>
            ${work && this.#campaign ? progress(this.#campaign, work) : nothing}
          </div>
          <div class="outcome" role="status" tabindex="-1">${result ? this.#verdict(result) : nothing}</div>
          ${this.problem ? html`<p class="problem" role="alert">${this.problem}</p>` : nothing}
          ${this.#drafts.areKept ? nothing : html`<p class="problem" role="alert">${words.not_kept}</p>`}
          ${checklist(this.#campaign, result, (failure) => this.#chooseTest(failure))}
          ${this.#hints()}
          ${settingsFields(this.settings, (settings) => this.#choose(settings))}
        </div>
        <div class="reference">${reference} ${manual("own", words.more_in_manual)}</div>
      </div>
      <div class="code">
        <div class="editor"></div>
        ${this.#tools()}
      </div>`;
  }

  override updated(changed: Map<string, unknown>): void {
    const before = changed.get("opened") as Opened | undefined;
    const find = (selector: string) => this.renderRoot.querySelector<HTMLElement>(selector);
    if (before && before.stage !== this.opened.stage) {
      find(".side")?.scrollTo(0, 0);
      // Move the focus, since the link or button that led here may be gone. Leave it on the menu,
      // where the user may be using the arrow keys.
      if (this.shadowRoot?.activeElement !== find(".menu")) {
        (find("#stage") ?? find(".menu"))?.focus();
      }
    } else if ((changed.has("result") && this.result) || (changed.has("problem") && this.problem)) {
      // Scroll the verdict or error into view, since the stage's text above it may fill the column.
      find(this.result ? ".outcome" : ".problem")?.scrollIntoView({ block: "nearest" });
    }
  }

  /** True if the verdict is for the current code and settings. */
  get #isCurrent(): boolean {
    return this.#campaign?.code === this.opened.code && this.#campaign.settings === this.settings;
  }

  /**
   * The next example, if the open code is a solved puzzle. A pass with easier settings does not
   * count, since they may hide the bug.
   */
  get #next(): string | undefined {
    const { nodes, runs, faults, stage } = this.settings;
    const isHard = nodes >= SETTINGS.nodes && BASIC_FAULTS.every((kind) => faults.includes(kind));
    const passes = runs >= SETTINGS.runs && !stage && this.#campaign?.hasPassed;
    const isSolved = this.result && this.#isCurrent && isHard && passes;
    return isSolved ? AFTER.get(this.opened.example ?? "") : undefined;
  }

  #menu() {
    const { opened } = this;
    const { names } = this.#drafts;
    const option = (kind: Opened["kind"], value: string, name: string) =>
      html`<option value=${value} .selected=${live(opened.kind === kind && opened.name === name)}>${name}</option>`;
    const choose = ({ target }: Event) => {
      const { value } = target as HTMLSelectElement;
      const draft = value.startsWith(":") ? this.#drafts.get(value.slice(1)) : undefined;
      // If the draft belongs to a stage, stay in the stage that is open rather than switching to
      // the draft's.
      const stage = draft?.stage && (opened.stage ?? draft.stage);
      return draft ? this.#openDraft({ ...draft, stage }) : this.follow(`#own.write.${value}`);
    };
    const isUnlisted =
      opened.kind === "link" || (opened.kind === "example" && !(`${opened.example}` in EXAMPLES));
    const drafts = names.map((name) => option("draft", `:${name}`, name));
    return html`<select class="menu" aria-label=${words.replica} @change=${choose}>
      ${isUnlisted ? option(opened.kind, "", opened.name) : nothing}
      ${names.length > 0 ? html`<optgroup label=${words.yours}>${drafts}</optgroup>` : nothing}
      <optgroup label=${words.examples}>
        ${Object.entries(EXAMPLES).map(([id, { name }]) => option("example", id, name))}
      </optgroup>
    </select>`;
  }

  #verdict(result: Result) {
    const campaign = this.#campaign;
    return (
      campaign &&
      verdict({
        campaign,
        result,
        isCurrent: this.#isCurrent,
        isPuzzle: AFTER.has(this.opened.example ?? ""),
        nextExample: this.#next,
        tick: this.#earned,
        goToLine: (line) => this.#editor?.goTo(line),
        report: () => this.#report(),
      })
    );
  }

  #hints() {
    const hints = exampleOf(this.opened.example)?.hints ?? [];
    if (hints.length === 0) {
      return nothing;
    }
    if (this.#next) {
      return html`<div class="hints"><p>${hints.at(-1)}</p></div>`;
    }
    const left = hints.length - this.hints;
    const more = () => {
      this.hints = left === 0 ? 0 : this.hints + 1;
    };
    return html`<div class="hints">
      <div aria-live="polite">${hints.slice(0, this.hints).map((hint) => html`<p>${hint}</p>`)}</div>
      <button @click=${more}>${[words.hide_hints, words.solution][left] ?? words.hint}</button>
    </div>`;
  }

  #tools() {
    const select = ({ target }: Event) => (target as HTMLInputElement).select();
    return html`<div class="tools row">
      <button class="plain" @click=${this.#share}>${linkIcon}${words.copy_link}</button>
      <button class="plain" @click=${this.#save}>${saveIcon}${words.save_file}</button>
      ${this.opened.kind === "draft" ? html`<button class="plain" @click=${this.#delete}>${words.delete}</button>` : nothing}
      ${this.link ? html`<input readonly aria-label=${words.link} .value=${this.link} @focus=${select} />` : nothing}
      <p aria-live="polite">${this.said}</p>
      ${this.said ? nothing : html`<p class="keys muted">${words.keys}</p>`}
    </div>`;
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
    if (kind === "draft") {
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
      this.said = say(stageWords.solution_opened, { name: stageWords[solved] });
    }
  }

  #showReference(): void {
    const reference = this.renderRoot.querySelector(".reference");
    reference?.scrollIntoView();
    reference?.querySelector("summary")?.focus();
  }

  #open(opened: Opened, fragment = fragmentFor(opened)): void {
    const isSameCode = opened.name === this.opened.name && opened.code === this.opened.code;
    this.#stop.abort();
    this.#campaign = this.work = this.result = this.problem = this.link = undefined;
    this.opened = opened;
    this.settings = settingsFor(this.settings, opened);
    this.hints = 0;
    this.said = "";
    // Code that moves on to another stage keeps its cursor and its undo history.
    if (isSameCode) {
      this.#editor?.mark();
    } else {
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
    this.said = "";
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

  async #run(): Promise<void> {
    this.#stop.abort();
    const stop = new AbortController();
    const { name, code, example, stage } = this.opened;
    const campaign = new Campaign(name, code, this.settings);
    [this.#stop, this.#campaign, this.work, this.result] = [stop, campaign, "runs", undefined];
    this.#earned = undefined;
    this.#editor?.mark();
    // During any `await`, the user may start another run or open other code.
    const isWanted = () => this.#campaign === campaign;
    await this.#showingErrors(async () => {
      await campaign.run(stop.signal, () => this.#showProgress());
      if (isWanted()) {
        this.work = "shows";
        if (stage && campaign.hasPassed) {
          this.#earned = isFromSolution(stage, code, example) ? "solution" : "own";
          this.#ticks.earn(stage, this.#earned);
        }
      }
      const result =
        campaign.failedTests[0] ?? (await campaign.show(campaign.failed[0] ?? 1, stop.signal));
      // The user may have chosen a failed test already.
      if (isWanted() && result && !this.result) {
        this.#show(result);
      }
    });
    stop.abort();
    if (isWanted()) {
      this.work = undefined;
    }
  }

  /** Renders the progress, and scrolls to the checklist when it appears beneath the task. */
  #showProgress(): void {
    const find = () => this.renderRoot.querySelector(".checklist");
    this.requestUpdate();
    if (!find()) {
      void this.updateComplete.then(() => find()?.scrollIntoView());
    }
  }

  #chooseTest(failure: Result): void {
    this.#show(failure);
    const outcome = this.renderRoot.querySelector<HTMLElement>(".outcome");
    outcome?.focus();
    void this.updateComplete.then(() => outcome?.scrollIntoView());
  }

  #show(result: Result): void {
    this.result = result;
    this.#report();
    if (this.#isCurrent) {
      this.#editor?.mark(result.crash?.lines[0], result.run.failure?.what);
    }
  }

  #report(): void {
    const detail = { run: this.result?.run, campaign: this.#campaign };
    this.dispatchEvent(new CustomEvent("raft-judged", { detail }));
  }

  #share(): Promise<void> {
    return this.#showingErrors(async () => {
      const fragment = await fragmentOf({ code: this.opened.code, settings: this.settings });
      const link = location.href.replace(/[?#].*/, "") + fragment;
      try {
        await navigator.clipboard.writeText(link);
        this.said = status.link_copied;
      } catch {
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
      this.#open(startOf(stage));
    }
  }

  /** Runs `work`, and displays the error if it throws. */
  async #showingErrors(work: () => Promise<void>): Promise<void> {
    this.problem = undefined;
    try {
      await work();
    } catch (error) {
      this.problem = errorText(error);
    }
  }
}

/** Returns the editor's default address for a draft: its stage's address, or `#own.write`. */
function fragmentFor({ stage }: Draft): string {
  return stage ? addressOf(stage) : "#own.write";
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-workshop": RaftWorkshop;
  }
}
