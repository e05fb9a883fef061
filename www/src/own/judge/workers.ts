/** The judge's workers, as the page sees them: an order goes to one that is idle, or to a new one. */
import { answerOf, moduleOf, start } from "../../workers.js";
import { JudgeWorker } from "../../workers-source.js";
import type { Done, Order, ToWorker } from "./protocol.js";

/** They have both modules, and the browser has optimised those by now. */
const idle: Worker[] = [];

/** Carries an order out. The signal ends it at once, with its worker. */
export async function ask(order: Order, signal: AbortSignal): Promise<Done> {
  const runs = order.kind === "run";
  const [judge, interpreter] = await Promise.all([
    moduleOf("workers"),
    runs ? moduleOf("interpreter") : undefined,
  ]);
  signal.throwIfAborted();
  const used = runs ? idle.pop() : undefined;
  const worker = used ?? start(JudgeWorker);
  try {
    const message: ToWorker = used ? { order } : { order, judge, interpreter };
    const done = await answerOf<Done>(worker, message, signal);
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
