/** The judge's workers, as the page sees them: an order goes to one that is idle, or to a new one. */
import words from "../../../../src/text/en/own.json" with { type: "json" };
import { errorText } from "../../core/world/errors.js";
import { say } from "../../text/say.js";
import { JudgeWorker, moduleBytes } from "./judge-source.js";
import type { Done, FromWorker, Order, ToWorker } from "./protocol.js";

/** They have both modules, and the browser has optimised those by now. */
const idle: Worker[] = [];
const modules = new Map<string, Promise<ArrayBuffer>>();

/** Carries an order out. The signal ends it at once, with its worker. */
export async function ask(order: Order, signal: AbortSignal): Promise<Done> {
  const runs = order.kind === "run";
  const [judge, interpreter] = await Promise.all([
    load("judge"),
    runs ? load("interpreter") : undefined,
  ]);
  signal.throwIfAborted();
  const used = runs ? idle.pop() : undefined;
  const worker = used ?? start();
  try {
    const done = await answerOf(worker, used ? { order } : { order, judge, interpreter }, signal);
    if (runs) {
      idle.push(worker);
    } else {
      // A module never gives back the memory that a long log took.
      worker.terminate();
    }
    return done;
  } catch (error) {
    worker.terminate();
    throw error;
  }
}

function load(name: "judge" | "interpreter"): Promise<ArrayBuffer> {
  const bytes =
    modules.get(name) ??
    moduleBytes(name).catch((error: unknown) => {
      modules.delete(name);
      throw new Error(say(words.judge_not_loaded, { reason: errorText(error) }));
    });
  modules.set(name, bytes);
  return bytes;
}

/** That none may start is thrown in some browsers, and an event in others. */
function start(): Worker {
  try {
    return new JudgeWorker();
  } catch (error) {
    throw new Error(`${words.no_worker} ${errorText(error)}`);
  }
}

function answerOf(worker: Worker, message: ToWorker, signal: AbortSignal): Promise<Done> {
  const over = new AbortController();
  return new Promise<Done>((resolve, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason), { signal: over.signal });
    worker.onmessage = ({ data }: MessageEvent<FromWorker>) =>
      "error" in data ? reject(new Error(data.error)) : resolve(data);
    worker.onerror = (event) => {
      event.preventDefault();
      reject(new Error(event.message || words.no_worker));
    };
    worker.postMessage(message);
  }).finally(() => over.abort());
}
