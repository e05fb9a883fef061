/** The replicas' stores, compared key by key. */

export interface StoresSummary {
  /** The keys that matter most, in that order: the one last used, those that differ, and other recent ones. */
  readonly rows: readonly KeyRow[];
  /** The number of all keys. */
  readonly keys: number;
  /** The number of keys on which the replicas differ, whether or not they are in `rows`. */
  readonly differing: number;
  /** The number of keys that were read from each store, if a store has more. */
  readonly compared: number | undefined;
  /** The replica that has applied most, with which the others are compared. */
  readonly newest: number;
  /** The crashed replicas, which have no store. */
  readonly down: readonly number[];
  /** The number of replicas, without the spares that have not joined. */
  readonly total: number;
}

export interface KeyRow {
  readonly key: string;
  /** The key's values, the newest first. Each replica that has a store holds exactly one. */
  readonly versions: readonly Version[];
}

export interface Version {
  /** The value, or `undefined` if the holders lack the key. */
  readonly value: string | undefined;
  readonly holders: readonly number[];
  /**
   * A replica is `behind` if it has applied fewer entries, and has `diverged` if a bug made it apply
   * something else. A difference is `unexplained` if the logs no longer show which of the two it is.
   */
  readonly state: "newest" | "behind" | "diverged" | "unexplained";
}
