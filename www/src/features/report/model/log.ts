/** A replica's log at a moment, rebuilt from the changes that the replica reported. */
import type { Entry, State } from "../run.js";
import type { Lanes } from "./lanes.js";

export class Log {
  /**
   * The index of the first known entry. Earlier entries are in a snapshot, or were not reported.
   */
  first = 1;
  readonly entries: Entry[] = [];

  get last(): number {
    return this.first + this.entries.length - 1;
  }

  /** The term of the last entry: 0 for an empty log, or `undefined` if it is unknown. */
  get lastTerm(): number | undefined {
    return this.last === 0 ? 0 : this.entries.at(-1)?.term || undefined;
  }

  at(index: number): Entry | undefined {
    return this.entries[index - this.first];
  }

  /**
   * True if this log is more up-to-date than `other` (§5.4.1), or `undefined` if that is unknown.
   */
  isAheadOf(other: Log | undefined): boolean | undefined {
    const [ours, theirs] = [this.lastTerm, other?.lastTerm];
    if (!other || ours === undefined || theirs === undefined) {
      return undefined;
    }
    return ours === theirs ? this.last > other.last : ours > theirs;
  }
}

/**
 * Returns a replica's log at a moment, or `undefined` if the replica never reports its log or has
 * reported no state yet.
 */
export function logAt(lanes: Lanes, node: number, us: number): Log | undefined {
  const { states } = lanes.of(node);
  // A log that stays empty has no change. The judge's replicas run one program, so all report alike.
  const isReported = lanes.isJudged ? lanes.reports.logs : states.some(({ log }) => log);
  if (!lanes.stateAt(node, us) || !isReported) {
    return undefined;
  }
  return replay(states, us);
}

/** Returns a peer's log as the RPCs of MIT's lab imply it, and the last index that it has applied. */
export function impliedAt(lanes: Lanes, node: number, us: number): { log: Log; applied: number } {
  const { implied } = lanes.of(node);
  const applied = implied.findLast(({ at_us }) => at_us <= us)?.applied ?? 0;
  return { log: replay(implied, us), applied };
}

/** Returns the log that these changes have made by a moment. */
function replay(states: readonly Pick<State, "at_us" | "log">[], us: number): Log {
  const log = new Log();
  for (const { at_us, log: change } of states) {
    if (at_us > us) {
      break;
    }
    if (change) {
      if (change.snapshot || change.from < log.first || change.from > log.last + 1) {
        log.first = change.from;
      }
      // Most changes only append, and setting an array's length is slow.
      if (change.from <= log.last) {
        log.entries.length = change.from - log.first;
      }
      for (const entry of change.entries) {
        log.entries.push(entry);
      }
    }
  }
  return log;
}
