/**
 * `<raft-own>`: the section “Your own Raft”. It shows one view (a room) at a time, chosen by the
 * address: the start page, the workbench, the report, or the element's children,
 * which are the table of test files. Files that the user chooses here are passed to the page by the
 * event `raft-files`, and are handled like dropped files.
 */

import { html, LitElement, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../src/text/en/own.json" with { type: "json" };
import { count, counted, say } from "../../base/text/say.js";
import { addressOf, RUN_REPORT, STAGES } from "../../base/text/stage-names.js";
import { errorText } from "../../base/wasm/errors.js";
import { anyLanguage } from "../../cluster/ui/any-language.js";
import { areOfOneTest, BYTES_MAX, FILES_MAX } from "../../cluster/ui/files/dropped.js";
import type { NamedFile } from "../../cluster/ui/files/drops.js";
import { focusRegion } from "../../cluster/ui/focus.js";
import { palette, shared } from "../../cluster/ui/styles/shared.css.js";
import { fileText, lossyText } from "../../model/input/file-text.js";
import { RaftReport } from "../report/raft-report.js";
import { type Run, runIn } from "../report/run.js";
import { initialField, withInitial } from "./initial.js";
import type { Campaign } from "./judge/campaign.js";
import type { ReadRequest } from "./judge/protocol.js";
import { readLogs, replayRun } from "./judge/workers.js";
import { common, layout } from "./own.css.js";
import { start } from "./start.js";

const ROOMS = {
  start: ["#own", words.start],
  workbench: ["#own.write", words.editor],
  report: ["#own.report", words.report],
  course: ["#course", words.test_files],
} as const;
type Room = keyof typeof ROOMS;

/**
 * The run that the report shows. If it is one of a series of runs (`campaign`), the report can also
 * show the other seeds.
 */
interface Judged {
  readonly run: Run;
  readonly campaign?: Campaign | undefined;
  /** The address of the report, if the run is the workbench's. */
  readonly address?: string;
  /** The logs that the run was read from. They can be read again with another initial value. */
  readonly logs?: ReadRequest;
}

export class RaftOwn extends anyLanguage(LitElement) {
  static override properties = {
    theme: { reflect: true },
    room: { state: true },
    judged: { state: true },
    busy: { state: true },
    problem: { state: true },
  };
  declare theme: "light" | "dark" | undefined;
  declare private room: Room;
  declare private judged: Judged | undefined;
  /** The description of the work in progress, if any. */
  declare private busy: string | undefined;
  declare private problem: string | undefined;

  #stop = new AbortController();
  /**
   * The run that was passed to the report. It is updated only while the report is visible and can
   * measure itself.
   */
  #shown: Run | undefined;
  #hasWorkbench = false;
  /**
   * The most recent file that was opened alone. It is kept so that it can be paired with the next
   * file: a test's HTML page and its output are in different folders, so the user may open them one
   * after the other.
   */
  #alone: NamedFile | undefined;

  static override styles = [shared, palette, common, layout];

  static define(): void {
    RaftReport.define();
    if (!customElements.get("raft-own")) {
      customElements.define("raft-own", RaftOwn);
    }
  }

  constructor() {
    super();
    this.room = "start";
    window.addEventListener("popstate", () => this.#follow());
    this.#follow();
  }

  /** Opens files: a saved run, a replica's code, or logs to import. */
  async open(files: readonly NamedFile[]): Promise<void> {
    const only = files.length === 1 ? files[0] : undefined;
    if (only?.name.endsWith(".js")) {
      // If the workbench is showing a stage of the programming exercise, open the file in that stage.
      const stage = STAGES.find((stage) => addressOf(stage) === location.hash);
      if (!stage) {
        location.hash = ROOMS.workbench[0];
      }
      await (await this.#workbench())?.openFile(only.file, stage);
      return;
    }
    const name = only?.name ?? counted(words.n_files, files.length);
    await this.#wait(say(words.reading, { name }), async (signal) => {
      if (files.length > FILES_MAX) {
        throw new Error(say(words.too_many, { files: count(FILES_MAX) }));
      }
      // A file above the limit goes to the importer, which reports that it is too long.
      const isShort = only && only.file.size <= BYTES_MAX;
      const saved = isShort ? runIn(await lossyText(only.file)) : undefined;
      if (only && saved) {
        // A log may have invalid bytes, but a report may not.
        await fileText(only.file);
      }
      const before = this.#alone;
      const isPair = only && before && (await areOfOneTest(only.file, before.file));
      const logs = isPair ? [before, only] : files;
      this.#alone = isPair ? undefined : only;
      const judged = saved ? { run: saved } : await read({ files: logs, initial: "" }, signal);
      signal.throwIfAborted();
      this.judged = judged;
      location.hash = ROOMS.report[0];
      // After a reload the address is already that of the report, so the browser sends no event.
      this.#follow();
    });
  }

  override render() {
    const { room, judged } = this;
    const isReport = room === "report";
    if (isReport) {
      this.#shown = judged?.run;
    }
    this.#hasWorkbench ||= room === "workbench";
    // “For teachers” leads to the test files, so they have a tab only while they are open.
    const hasTab = {
      start: true,
      workbench: true,
      report: judged,
      course: room === "course",
    };
    const rooms = Object.entries(ROOMS).filter(([name]) => hasTab[name as Room]);
    const take = (detail: NamedFile[]) =>
      this.dispatchEvent(new CustomEvent("raft-files", { detail }));
    const hear = ({ detail }: CustomEvent<Judged>) => {
      this.judged = { ...detail, address: RUN_REPORT };
    };
    return html`<nav ?hidden=${room === "workbench"} aria-label=${words.rooms}>
        ${rooms.map(
          ([name, [href, label]]) =>
            html`<a href=${(name === "report" && judged?.address) || href} aria-current=${name === room ? "page" : nothing}>${label}</a>`,
        )}
      </nav>
      <div aria-live="polite">${this.#busy()}</div>
      ${this.problem ? html`<p class="problem" role="alert">${this.problem}</p>` : nothing}
      <div class="room" tabindex="-1" ?hidden=${room !== "start"}>${start(take)}</div>
      ${
        this.#hasWorkbench
          ? html`<raft-workbench class="room" ?hidden=${room !== "workbench"} @raft-judged=${hear}></raft-workbench>`
          : nothing
      }
      ${
        this.#shown
          ? html`<raft-report
              class="room"
              ?hidden=${!isReport}
              .run=${this.#shown}
              @raft-seed=${this.#showSeed}
            >${this.#initial()}</raft-report>`
          : nothing
      }
      <div class="room" tabindex="-1" ?hidden=${room !== "course"}><slot></slot></div>`;
  }

  override updated(changed: Map<string, unknown>): void {
    // The focused element may have been hidden with the previous room.
    if (changed.get("room") !== undefined) {
      const room = this.renderRoot.querySelector<HTMLElement>(".room:not([hidden])");
      if (room) {
        focusRegion(room);
      }
      window.scrollTo(0, 0);
    }
  }

  #busy() {
    return this.busy
      ? html`<div class="busy row">
          <label><progress></progress>${this.busy}</label>
          <button @click=${() => this.#stop.abort()}>${words.stop}</button>
        </div>`
      : nothing;
  }

  #initial() {
    const { run, logs } = this.judged ?? {};
    if (!logs || !run?.operations.length) {
      return nothing;
    }
    const judge = (initial: string) =>
      this.#wait(say(words.reading, { name: run.source }), async (signal) => {
        this.judged = await read({ ...logs, initial }, signal);
      });
    // The key resets the field when other files are opened.
    return keyed(logs.files, initialField(logs.initial, judge));
  }

  #follow(): void {
    const { hash } = location;
    this.problem = undefined;
    // The workbench repeats its run after a reload. It has also taken the place of `#own.ring`.
    const isRun = hash === "#own.ring" || (hash === RUN_REPORT && !this.judged);
    if (isRun || /^#own\.(write|code|stage)/.test(hash)) {
      this.room = "workbench";
      void this.#workbench().then((workbench) => workbench?.follow(isRun ? undefined : hash));
    } else if (hash === ROOMS.report[0] || hash === RUN_REPORT) {
      this.room = this.judged ? "report" : "start";
      this.problem = this.judged ? undefined : words.report_gone;
    } else {
      this.room = hash === ROOMS.course[0] ? "course" : "start";
    }
  }

  /** Returns the workbench's element. Its code is large, so it is loaded on first use. */
  async #workbench() {
    try {
      const { RaftWorkbench } = await import("./workbench/raft-workbench.js");
      RaftWorkbench.define();
      await this.updateComplete;
      return this.renderRoot.querySelector("raft-workbench");
    } catch (error) {
      this.problem = say(words.editor_not_loaded, { reason: errorText(error) });
      return undefined;
    }
  }

  #showSeed(event: CustomEvent<number>): void {
    const { campaign, run: before } = this.judged ?? {};
    if (campaign && before) {
      event.preventDefault();
      void this.#wait(say(words.running_seed, { seed: event.detail }), async (signal) => {
        const plan = await campaign.planOf(event.detail, signal);
        // If the user pressed Stop, still show the run, although it is not shrunk.
        const { run } = await replayRun(
          campaign.code,
          plan,
          signal.aborted ? new AbortController().signal : signal,
        );
        if (signal === this.#stop.signal) {
          this.judged = {
            ...this.judged,
            run: { ...campaign.reportOf(run, plan), source: before.source },
          };
        }
      });
    }
  }

  /**
   * Aborts the work in progress, runs `work` while showing the text `busy`, and displays any error.
   */
  async #wait(busy: string, work: (signal: AbortSignal) => Promise<void>): Promise<void> {
    this.#stop.abort();
    const stop = new AbortController();
    [this.#stop, this.busy, this.problem] = [stop, busy, undefined];
    try {
      await work(stop.signal);
    } catch (error) {
      if (!stop.signal.aborted) {
        this.problem = errorText(error);
        window.scrollTo(0, 0);
      }
    }
    if (this.#stop === stop) {
      this.busy = undefined;
    }
  }
}

async function read(logs: ReadRequest, signal: AbortSignal): Promise<Judged> {
  return { run: withInitial(JSON.parse(await readLogs(logs, signal)), logs.initial), logs };
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-own": RaftOwn;
  }
  interface HTMLElementEventMap {
    "raft-files": CustomEvent<NamedFile[]>;
  }
}
