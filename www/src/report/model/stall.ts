/** A store that has stopped gives no wrong answer, and has not passed either. */
import type { Operation } from "../run.js";

/** Fewer may just have been under way when the run ended. */
const UNSERVED_LEAST = 10;
/** Of the time in which clients asked. A shorter end may be an election. */
const SHARE_LEAST = 0.25;

/** If clients went on asking in vain: the place of the last operation carried out, and how many followed it. */
export function stallOf(operations: readonly Operation[]) {
  const last = operations.findLastIndex(({ outcome }) => outcome === "ok");
  const unserved = operations.length - 1 - last;
  const askedSince = (at: number) =>
    (operations.at(-1)?.called_us ?? 0) - (operations[at]?.called_us ?? 0);
  const isLong = askedSince(last + 1) > SHARE_LEAST * askedSince(0);
  return last >= 0 && unserved >= UNSERVED_LEAST && isLong ? { last, unserved } : undefined;
}
