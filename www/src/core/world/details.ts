/**
 * The data that the stage shows in addition to the `View`. The running world supplies it, and an
 * external run may too.
 */
import type {
  DiskView,
  FollowerView,
  LogsView,
  MessageDetail,
  Notice,
  PairView,
  ReplicaView,
  View,
} from "../../../pkg/raftarium.js";

export interface Details {
  /**
   * Returns the key-value store of a replica. The array is the same object until the store changes.
   */
  store(replica: ReplicaView): readonly PairView[];
  /** Returns an overview of all logs. */
  overview(view: View): LogsView;
  /** Returns a range of entries from all logs. See `Simulation.logWindow`. */
  logWindow(view: View, first: number, count: number): Float64Array;
  /**
   * Returns short texts for the commands in a replica's entries. `cells` is that replica's part of
   * a log window that starts at index `first`.
   */
  commands(replica: number, first: number, cells: Float64Array): readonly string[];
  /** Returns the leader's record of each follower's progress. */
  followers(view: View): readonly FollowerView[];
  /**
   * Returns the fraction of the snapshot, from 0 to 1, that will have been transferred when this
   * chunk arrives.
   */
  chunk(message: number): number | undefined;
  /** The content of a message in flight. */
  message(id: number): MessageDetail | undefined;
  /** The notice with which the user's latest request ended: its answer, or that the client gave up. */
  ending(view: View): Notice | undefined;
  held(replica: ReplicaView): Held;
  /**
   * A counter that increases whenever the world jumps to another moment, for example during a seek.
   */
  readonly jumps: number;
}

/** Returns the latest notice with which a request of the client ended. */
export function endingIn(notices: readonly Notice[], client: number): Notice | undefined {
  return notices.findLast(
    ({ what }) =>
      ("answered" in what && what.answered.client === client) ||
      ("gave_up" in what && what.gave_up.client === client),
  );
}

/** The values that a lesson shows in a replica, each in the form “x=7”. A crashed replica has none. */
export interface Held {
  /** The applied values of at most two keys. If the store has more, these are the last ones written. */
  readonly applied: readonly string[];
  /** The newest write that is in the log, and is not applied yet. */
  readonly pending: string | undefined;
}

export interface DiskState {
  readonly stored: DiskView;
  /** True if the replica is down, and is known to have lost an entry that it had not written yet. */
  readonly lostWrite: boolean;
}
