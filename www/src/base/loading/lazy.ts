/** Code that is downloaded when it is first needed, once for all elements of a page. */
import { refreshEntry } from "./entry.js";

const failed = new Set<Lazy<unknown>>();

export class Lazy<T> {
  /** The result, once it has arrived. A build that contains the code may set it at the start. */
  value: T | undefined;
  readonly #fetch: () => Promise<T>;
  #attempt: Promise<T> | undefined;
  readonly #waiting: (() => void)[] = [];

  constructor(fetch: () => Promise<T>) {
    this.#fetch = fetch;
  }

  get isLoading(): boolean {
    return this.#attempt !== undefined && this.value === undefined;
  }

  /** Starts the download, unless it has started already. After a failure, the next call tries again. */
  load(): Promise<T> {
    this.#attempt ??= this.#fetch().then(
      (value) => {
        this.value = value;
        failed.delete(this);
        for (const resume of this.#waiting.splice(0)) {
          resume();
        }
        return value;
      },
      async (error: unknown) => {
        await refreshEntry();
        this.#attempt = undefined;
        failed.add(this);
        throw error;
      },
    );
    return this.#attempt;
  }

  /** Starts the download early. The code that needs the result reports a failure. */
  prefetch(): void {
    this.load().catch(() => undefined);
  }

  /** Calls `resume` when an attempt succeeds, whichever element has started it. */
  afterRetry(resume: () => void): void {
    this.#waiting.push(resume);
  }

  /** Loads the code. If that fails, calls `report` and waits for a retry. Never rejects. */
  loadOrReport(report: (error: unknown) => void): Promise<T> {
    return this.load().catch((error: unknown) => {
      report(error);
      return new Promise((resolve) => this.afterRetry(() => resolve(this.load())));
    });
  }
}

/** Repeats every download that has failed, so that one press is enough for all figures of the page. */
export async function retryDownloads(): Promise<void> {
  await Promise.allSettled([...failed].map((lazy) => lazy.load()));
}
