/**
 * The page's end of what runs its test files. A worker has one table and a core of its own:
 * whatever happens to it, the cluster on the stage goes on. Where the page's policy, a sandbox or a
 * missing file keeps workers from starting, the page runs the table itself, with the core that the
 * clusters have too.
 */
import words from "../../../src/text/en/course.json" with { type: "json" };
import { errorText } from "../wasm/errors.js";
import { coreLife, enterCore, loadCore } from "../wasm/load.js";
import { wasmSource } from "../wasm/wasm-source.js";
import type { FromRun, Heard, Order, ToRun, Where } from "./protocol.js";
import { TableRun } from "./table-run.js";
import { FileWorker } from "./worker-file.js";

/** Shorter than a frame, so that the cluster on the stage still moves. */
const PAGE_SLICE_MS = 8;

/** What runs a table. */
interface Runner {
  take(message: ToRun): void;
  close(): void;
}

/** A table that is being run, or was; what runs it lives until it is closed. */
export class CourseJob {
  readonly #hear: (message: FromRun) => void;
  /** What came before there was anybody to take it. */
  readonly #early: ToRun[] = [];
  #runner: Runner | undefined;
  #closed = false;

  /** `runsIn` is told as soon as it is known. */
  constructor(order: Order, hear: (message: FromRun) => void, runsIn: (where: Where) => void) {
    this.#hear = (message) => {
      if (!this.#closed) {
        hear(message);
      }
    };
    void this.#begin(order, runsIn);
  }

  async #begin(order: Order, runsIn: (where: Where) => void): Promise<void> {
    try {
      const [where, runner] = await this.#start();
      if (this.#closed) {
        runner.close();
        return;
      }
      runsIn(where);
      // A worker from a blob has no address that others could be found from.
      const address: URL | undefined = new URL("../../pkg/raftarium_bg.wasm", import.meta.url);
      const core = (await wasmSource()) ?? address?.href;
      runner.take({ kind: "begin", core, order });
      for (const message of this.#early) {
        runner.take(message);
      }
      this.#runner = runner;
    } catch (error) {
      this.#hear({ kind: "failed", message: errorText(error) });
    }
  }

  /** The first place in which anything can run. */
  async #start(): Promise<[Where, Runner]> {
    const beside = FileWorker && (await this.#worker(() => new FileWorker()));
    if (beside) {
      return ["worker", beside];
    }
    const { default: BlobWorker } = await import("./worker.js?worker&inline");
    const made = await this.#worker(() => new BlobWorker());
    return made ? ["blob", made] : ["page", this.#inPage()];
  }

  /** `undefined` if it can't start: that is thrown in some browsers, and an event in others. */
  #worker(make: () => Worker): Promise<Runner | undefined> {
    return new Promise((resolve) => {
      let started = false;
      try {
        const worker = make();
        worker.onmessage = ({ data }: MessageEvent<Heard>) => {
          if (data.kind === "started") {
            started = true;
            resolve({
              take: (message) => worker.postMessage(message),
              close: () => worker.terminate(),
            });
          } else {
            this.#hear(data);
          }
        };
        worker.onerror = (event) => {
          event.preventDefault();
          if (started) {
            this.#hear({ kind: "failed", message: event.message || words.the_worker_failed });
          }
          resolve(undefined);
        };
      } catch {
        resolve(undefined);
      }
    });
  }

  #inPage(): Runner {
    let life = coreLife();
    return new TableRun({
      sliceMs: PAGE_SLICE_MS,
      load: async () => {
        await loadCore();
        life = coreLife();
      },
      enter: (call) => {
        if (life !== coreLife()) {
          throw new Error(words.core_begun_anew);
        }
        return enterCore(call);
      },
      tell: this.#hear,
    });
  }

  close(): void {
    this.#closed = true;
    this.#runner?.close();
  }

  /** Passes a message on to what runs the table, as soon as that has started. */
  tell(message: ToRun): void {
    if (this.#runner) {
      this.#runner.take(message);
    } else {
      this.#early.push(message);
    }
  }
}
