/**
 * A table of test files that is run in slices, wherever that is: in a worker, or between the frames
 * of a page in which none may start.
 */
import words from "../../../src/text/en/course.json" with { type: "json" };
import { CourseTable } from "../../pkg/raftarium.js";
import { say } from "../text/say.js";
import { CoreError, errorText, isTrap } from "../wasm/errors.js";
import type { FromRun, Order, ToRun } from "./protocol.js";

/** This many events are run before the clock is read again: a few milliseconds. */
const EVENTS = 2_000;

/** What is different from place to place. */
export interface TableHost {
  /** How long a slice is, after which others have their turn. */
  readonly sliceMs: number;
  /** Makes the core ready, before the first call into it. */
  load(core: string | BufferSource): Promise<unknown>;
  /** Calls into the core; throws whatever the call throws, or a `CoreError`. */
  enter<T>(call: () => T): T;
  tell(message: FromRun): void;
}

export class TableRun {
  readonly #place: TableHost;
  #table: CourseTable | undefined;
  #stopped = false;

  constructor(place: TableHost) {
    this.#place = place;
  }

  take(message: ToRun): void {
    switch (message.kind) {
      case "begin":
        void this.#begin(message.core, message.order);
        break;
      case "stop":
        this.#stopped = true;
        break;
      case "watch":
        this.#guard(() => {
          const recording = this.#table?.recording(message.row);
          this.#place.tell({ kind: "recording", row: message.row, recording });
        });
    }
  }

  /** Gives the table's memory back. */
  close(): void {
    const table = this.#table;
    this.#table = undefined;
    try {
      this.#place.enter(() => table?.free());
    } catch {
      // It went with the core that it was in.
    }
  }

  async #begin(core: string | BufferSource, { files, choices, seeds }: Order): Promise<void> {
    try {
      await this.#place.load(core);
    } catch (error) {
      this.#failed(error);
      return;
    }
    this.#guard(() => {
      const table = new CourseTable([...choices], seeds);
      for (const file of files) {
        if ("text" in file) {
          table.add(file.name, file.text);
        } else {
          table.refuse(file.name, file.fault);
        }
      }
      this.#table = table;
      this.#place.tell({ kind: "progress", progress: table.progress(), rows: table.rows() });
    });
    this.#later(-1);
  }

  #later(told: number): void {
    setTimeout(() => {
      // Closed, or failed, meanwhile.
      if (this.#table) {
        this.#guard(() => this.#slice(told));
      }
    });
  }

  /** Goes on for a while, and then lets the page speak. */
  #slice(told: number): void {
    const table = this.#table;
    if (!table) {
      return;
    }
    const endMs = performance.now() + this.#place.sliceMs;
    let more = !this.#stopped;
    while (more && performance.now() < endMs) {
      more = table.advance(EVENTS);
    }
    if (!more) {
      const [rows, csv, markdown] = [table.rows(), table.csv(), table.markdown()];
      this.#place.tell({ kind: "end", stopped: this.#stopped, rows, csv, markdown });
      return;
    }
    const progress = table.progress();
    const rows = progress.runs_done === told ? undefined : table.rows();
    this.#place.tell({ kind: "progress", progress, rows });
    this.#later(progress.runs_done);
  }

  #guard(work: () => void): void {
    try {
      this.#place.enter(work);
    } catch (error) {
      this.#failed(error);
    }
  }

  #failed(error: unknown): void {
    const message = errorText(error);
    if (!isTrap(error) && !(error instanceof CoreError)) {
      this.#place.tell({ kind: "failed", message });
      return;
    }
    // Nothing of a core that failed may be used any more.
    this.#table = undefined;
    const what = error instanceof CoreError ? message : say(words.the_core_failed, { message });
    this.#place.tell({
      kind: "failed",
      message: say(words.fault_of_program, { failure: what }),
    });
  }
}
