/**
 * Detects a store that has stopped serving requests. Such a store gives no wrong answer, but has
 * not passed either.
 */
import type { Operation } from "../run.js";

/**
 * The minimum number of unserved operations for a stall. Fewer may simply have been in flight when
 * the run ended.
 */
const UNSERVED_LEAST = 10;
/**
 * The minimum length of a stall, as a fraction of the time in which clients sent requests. A
 * shorter one may be an election.
 */
const SHARE_LEAST = 0.25;

/**
 * If the run ends in a stall, returns the index of the last successful operation and the number of
 * operations called after it. Returns `undefined` otherwise, and also if no operation ever
 * succeeded.
 */
export function stallOf(operations: readonly Operation[]) {
  const last = operations.findLastIndex(({ outcome }) => outcome === "ok");
  const unserved = operations.length - 1 - last;
  const askedSince = (at: number) =>
    (operations.at(-1)?.called_us ?? 0) - (operations[at]?.called_us ?? 0);
  const isLong = askedSince(last + 1) > SHARE_LEAST * askedSince(0);
  return last >= 0 && unserved >= UNSERVED_LEAST && isLong ? { last, unserved } : undefined;
}
