/**
 * `<raft-course>` runs test files of the networks course, and shows their results in a table. If
 * the user has changed the settings, the table also has the results for the default settings. To
 * show a row on a stage, listen for `raft-watch-test`, whose detail is the scenario of that row's graded run.
 */
import { html, LitElement, nothing } from "lit";
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../src/text/en/course.json" with { type: "json" };
import type { Choice, Progress, Row, Scenario } from "../../../pkg/raftarium.js";
import { isAbort } from "../../base/jobs/job-worker.js";
import type { Place } from "../../base/jobs/start.js";
import { count } from "../../base/text/names.js";
import { counted, say } from "../../base/text/say.js";
import { errorText } from "../../base/wasm/errors.js";
import { courseFiles, type DeepRequired, defaultChoice, loadCore } from "../../base/wasm/load.js";
import { anyDocument } from "../../cluster/ui/any-document.js";
import { choiceField, numberField } from "../../cluster/ui/fields.js";
import { download } from "../../cluster/ui/files/download.js";
import { closeIcon, fileIcon, playIcon } from "../../cluster/ui/icons.js";
import { panel } from "../../cluster/ui/styles/panel.css.js";
import { palette, shared } from "../../cluster/ui/styles/shared.css.js";
import { layout, tiers } from "./course.css.js";
import { readFiles } from "./files.js";
import type { CourseInput, TableRequest } from "./protocol.js";
import { rowsTable } from "./rows.js";
import { TableRun, tableErrorText } from "./table-run.js";

/** The minimum time between two announcements of progress to a screen reader. */
const ANNOUNCE_MS = 5_000;
const RUNS_MAX = 100;
/** The replicas round their times down to ticks of this length: `TICK_MS` in `src/runs/test_file/settings.rs`. */
const TICK_MS = 10;

const REPLICATION = { quorum_first: words.quorum_first, eager: words.eager };
const WHERE: Record<Place, string> = {
  worker: words.in_a_worker,
  blob: words.in_a_blob_worker,
  page: words.in_the_page,
};
const READS = { lease: words.by_lease, read_index: words.by_read_index, log: words.by_the_log };

/**
 * The event that asks for a run to be shown on a stage. Its detail has everything needed to replay
 * the run.
 */
export type WatchEvent = CustomEvent<Scenario>;

export class RaftCourse extends anyDocument(LitElement) {
  static override properties = {
    theme: { reflect: true },
    choice: { state: true },
    runs: { state: true },
    files: { state: true },
    rows: { state: true },
    progress: { state: true },
    problem: { state: true },
    announced: { state: true },
    watched: { state: true },
    running: { state: true },
    where: { state: true },
  };
  declare theme: "light" | "dark" | undefined;
  declare private choice: DeepRequired<Choice> | undefined;
  /** The number of runs of each file. */
  declare private runs: number;
  declare private files: readonly CourseInput[];
  declare private rows: readonly Row[];
  declare private progress: Progress | undefined;
  declare private problem: string | undefined;
  declare private announced: string;
  /** The index of the row that is shown on the stage. */
  declare private watched: number | undefined;
  declare private running: boolean;
  declare private where: Place | undefined;

  #table: TableRun | undefined;
  #exports: { csv: string; markdown: string } | undefined;
  #announcedMs = 0;

  static override styles = [shared, palette, panel, tiers, layout];

  static define(): void {
    if (!customElements.get("raft-course")) {
      customElements.define("raft-course", RaftCourse);
    }
  }

  constructor() {
    super();
    this.runs = 1;
    this.files = [];
    this.rows = [];
    this.announced = "";
    this.running = false;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    loadCore().then(
      () => {
        this.choice ??= defaultChoice() as DeepRequired<Choice>;
      },
      // The cluster element reports a failure to load the core.
      () => undefined,
    );
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#close();
  }

  /** Runs these files, replacing the current ones. */
  run(files: readonly CourseInput[]): void {
    // A number field applies its value on blur, and may still have the focus when the user drops
    // files.
    const box = this.shadowRoot?.activeElement;
    if (box instanceof HTMLInputElement) {
      box.blur();
    }
    const { choice } = this;
    if (files.length === 0 || !choice) {
      return;
    }
    this.#close();
    this.files = files;
    this.rows = [];
    this.problem = undefined;
    this.watched = undefined;
    this.progress = undefined;
    this.#exports = undefined;
    this.running = true;
    this.#announce(say(words.running, { files: counted(counts.files, files.length) }));
    const ours = defaultChoice();
    const choices = sameChoice(choice, ours) ? [choice] : [choice, ours];
    const seeds = this.runs > 1 ? this.runs : undefined;
    this.where = undefined;
    void this.#runTable({ files, choices, seeds });
  }

  /** Reads files, and runs them. */
  async open(files: Iterable<File>): Promise<void> {
    this.run(await readFiles(files));
  }

  override render() {
    if (!this.choice) {
      return nothing;
    }
    return html`
      ${builtInTests()}
      ${this.#settings(this.choice)} ${this.#buttons()}
      ${this.problem === undefined ? nothing : html`<p class="problem" role="alert">${this.problem}</p>`}
      ${this.#progress()}
      ${rowsTable(this.rows, this.watched, (row) => this.#watch(row))}
      ${this.#exported()}
      ${this.where === undefined ? nothing : html`<p class="muted">${WHERE[this.where]}</p>`}
      <p class="unseen" role="status">${this.announced}</p>
    `;
  }

  #settings(choice: DeepRequired<Choice>) {
    const set = (change: Partial<Choice>) => {
      this.choice = { ...choice, ...change } as DeepRequired<Choice>;
    };
    const number = (
      label: string,
      name: "retry_ms" | "batch" | "window" | "hop_us",
      min: number,
      max: number,
    ) => numberField(label, choice[name], { min, max }, (value) => set({ [name]: value }));
    // The heartbeat must stay a tick below the election timeout, so the field that was not typed in gives way.
    const setHeartbeat = (heartbeat_ms: number) =>
      set({ heartbeat_ms, election_ms: Math.max(choice.election_ms, heartbeat_ms + TICK_MS) });
    const setElection = (election_ms: number) =>
      set({ election_ms, heartbeat_ms: Math.min(choice.heartbeat_ms, election_ms - TICK_MS) });
    return html`<div class="fields" role="group" aria-label=${words.settings_of_the_replicas}>
      ${choiceField(words.replication, choice.replication, REPLICATION, (replication) => set({ replication }))}
      ${choiceField(words.reads, choice.reads, READS, (reads) => set({ reads }))}
      ${numberField(words.heartbeat_ms, choice.heartbeat_ms, { min: 10, max: 5_000 - TICK_MS }, setHeartbeat)}
      ${number(words.ask_again_ms, "retry_ms", 0, 5_000)}
      ${numberField(words.election_after_ms, choice.election_ms, { min: 20, max: 5_000 }, setElection)}
      ${number(words.entries_a_message, "batch", 1, 65_536)}
      ${number(words.window_messages, "window", 1, 1_024)}
      ${number(words.a_hop_takes, "hop_us", 0, 10_000_000)}
      ${numberField(words.runs_of_each_file, this.runs, { min: 1, max: RUNS_MAX }, (runs) => {
        this.runs = runs;
      })}
    </div>`;
  }

  #buttons() {
    const { choice, files, running } = this;
    const ours = choice === undefined || sameChoice(choice, defaultChoice());
    return html`<div class="buttons">
      <button title=${words.choose_files_about} @click=${this.#pick}>
        ${fileIcon}${words.choose_files}
      </button>
      <input class="unseen" type="file" multiple accept=".json,application/json" tabindex="-1"
        aria-label=${words.test_files} @change=${this.#picked} />
      <button @click=${() => this.run(courseFiles())}>${words.run_the_files_that_ship}</button>
      <button class="primary" ?disabled=${files.length === 0} @click=${() => this.run(files)}>
        ${playIcon}${words.run_again}
      </button>
      <button ?disabled=${!running} @click=${() => this.#table?.stop()}>${closeIcon}${words.stop}</button>
      <button
        ?disabled=${ours}
        title=${words.our_settings_about}
        @click=${() => {
          this.choice = defaultChoice() as DeepRequired<Choice>;
        }}
      >
        ${words.our_settings}
      </button>
    </div>`;
  }

  #progress() {
    const { progress, running } = this;
    if (!running || !progress) {
      return nothing;
    }
    const { runs, runs_done, now_us, length_us, file } = progress;
    const done = runs_done + (length_us > 0 ? now_us / length_us : 0);
    return html`<div class="progress">
      <progress aria-label=${words.runs} max=${Math.max(runs, 1)} .value=${done}></progress>
      <span>${say(words.runs_done, { done: count(runs_done), runs: counted(counts.runs, runs) })}${file ? html`: ${file}` : nothing}</span>
    </div>`;
  }

  #exported() {
    const exports = this.running ? undefined : this.#exports;
    if (!exports) {
      return nothing;
    }
    const save = (name: string, type: string, text: string) => () =>
      this.#announce(download(name, type, text));
    return html`<div class="buttons" role="group" aria-label=${words.save_the_table}>
      <button @click=${save("raftarium-course.csv", "text/csv", exports.csv)}>${words.save_as_csv}</button>
      <button @click=${save("raftarium-course.md", "text/markdown", exports.markdown)}>
        ${words.save_as_markdown}
      </button>
    </div>`;
  }

  async #runTable(request: TableRequest): Promise<void> {
    const table = new TableRun();
    this.#table = table;
    try {
      const result = await table.run(request, ({ progress, rows }) => {
        this.where = table.place;
        this.progress = progress;
        this.rows = rows ?? this.rows;
        this.#announceProgress(progress);
      });
      this.rows = result.rows;
      this.#exports = result;
      this.running = false;
      this.#announce(summary(result.rows, result.isStopped));
    } catch (error) {
      this.#fail(error);
    }
  }

  async #watch(row: number): Promise<void> {
    const scenario = await this.#table?.watch(row).catch((error) => this.#fail(error));
    if (scenario) {
      this.watched = row;
      const { title = "", seed = 1 } = scenario;
      this.#announce(say(words.on_the_stage, { title, seed }));
      const event: WatchEvent = new CustomEvent("raft-watch-test", {
        detail: scenario,
        bubbles: true,
        composed: true,
      });
      this.dispatchEvent(event);
    }
  }

  /** Shows the error and discards the table, unless the call was only aborted. */
  #fail(error: unknown): undefined {
    if (!isAbort(error)) {
      this.#close();
      this.problem = tableErrorText(error);
    }
  }

  #announceProgress({ runs_done, runs }: Progress): void {
    if (runs_done > 0 && performance.now() - this.#announcedMs > ANNOUNCE_MS) {
      this.#announce(
        say(words.runs_are_done, { done: count(runs_done), runs: counted(counts.runs, runs) }),
      );
    }
  }

  #announce(text: string): void {
    this.announced = text;
    this.#announcedMs = performance.now();
  }

  #pick() {
    this.renderRoot.querySelector<HTMLInputElement>("input[type=file]")?.click();
  }

  #picked(event: Event) {
    const input = event.target as HTMLInputElement;
    const files = [...(input.files ?? [])];
    // Reset the input, so that the same files can be chosen again after editing.
    input.value = "";
    this.open(files).catch((error: unknown) => {
      this.problem = errorText(error);
    });
  }

  #close(): void {
    this.#table?.close();
    this.#table = undefined;
    this.running = false;
  }
}

/** Renders a link to the graded run of each built-in test. */
function builtInTests() {
  const link = ({ name }: { name: string }) => html`<li><a href="#course.${name}">${name}</a></li>`;
  return html`<nav aria-labelledby="built-in">
    <h3 id="built-in">${words.built_in}</h3>
    <ul>${courseFiles().map(link)}</ul>
  </nav>`;
}

function sameChoice(a: Choice, b: Choice): boolean {
  return (Object.keys(b) as (keyof Choice)[]).every((name) => a[name] === b[name]);
}

/** Returns a sentence that summarises the results of a table. */
function summary(rows: readonly Row[], stopped: boolean): string {
  const standingAs = (standing: Row["standing"]) =>
    rows.filter((row) => row.standing === standing).length;
  const parts = [
    say(words.count_passed, { count: count(standingAs("passed")) }),
    say(words.count_failed, { count: count(standingAs("failed")) }),
  ];
  const malformed = standingAs("malformed");
  if (malformed > 0) {
    parts.push(say(words.count_malformed, { count: count(malformed) }));
  }
  return `${stopped ? words.stopped : words.done}: ${parts.join(", ")}.`;
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-course": RaftCourse;
  }
  interface HTMLElementEventMap {
    "raft-watch-test": WatchEvent;
  }
}
