/** What the judge's workers and the laboratory's have in common, as the page sees them. */
import words from "../../src/text/en/own.json" with { type: "json" };
import { say } from "./text/say.js";
import { errorText } from "./wasm/errors.js";
import { moduleBytes } from "./workers-source.js";

const modules = new Map<string, Promise<ArrayBuffer>>();

/** The bytes of a module, fetched once. A failure may be tried again. */
export function moduleOf(name: "workers" | "interpreter"): Promise<ArrayBuffer> {
  const bytes =
    modules.get(name) ??
    moduleBytes(name).catch((error: unknown) => {
      modules.delete(name);
      throw new Error(say(words.judge_not_loaded, { reason: errorText(error) }));
    });
  modules.set(name, bytes);
  return bytes;
}

/** Where no worker may start, some browsers throw here; the others send an error event later. */
export function start(Kind: new () => Worker): Worker {
  try {
    return new Kind();
  } catch (error) {
    throw new Error(`${words.no_worker} ${errorText(error)}`);
  }
}

/** Sends a message, and waits for the first one back that is neither `{ progress }` nor `{ error }`. */
export function answerOf<Answer, Progress = never>(
  worker: Worker,
  message: unknown,
  signal: AbortSignal,
  onProgress?: (progress: Progress) => void,
): Promise<Answer> {
  const over = new AbortController();
  return new Promise<Answer>((resolve, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason), { signal: over.signal });
    worker.onmessage = ({ data }) => {
      if ("error" in data) {
        reject(new Error(data.error));
      } else if (!("progress" in data)) {
        resolve(data);
      } else if (!signal.aborted) {
        onProgress?.(data.progress);
      }
    };
    worker.onerror = (event) => {
      event.preventDefault();
      reject(new Error(event.message || words.no_worker));
    };
    worker.postMessage(message);
  }).finally(() => over.abort());
}
