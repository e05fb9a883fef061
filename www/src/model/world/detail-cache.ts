/**
 * Caches the details that the stage shows and that the `View` lacks. Each detail costs a call into
 * the core, so it is fetched again only when it may have changed.
 */

import type { ReplicaView, Simulation, View } from "../../../pkg/raftarium.js";
import { payloadOf } from "../../base/wasm/match.js";

/**
 * The number of key-value pairs that the stage gets from a store. The inspector fetches more by
 * itself.
 */
const STAGE_PAIRS = 32;
/**
 * The largest cluster for which followers' progress is marked in the logs. With more replicas, the
 * rows are not tall enough for the marks.
 */
export const TRACKED_MAX = 9;
/** The maximum size of the detail cache and of the command cache. A full cache is cleared. */
const KNOWN_MAX = 5000;
/** The number of entries at the end of a log that are searched for the newest value. */
const WRITES_BACK = 8;
/** The number of entries at the end of a log for which the stage fetches full details. */
const STAGE_ENTRIES = 16;

/** Calls `look` with the world and returns its result. */
type See = <T>(look: (world: Simulation) => T) => T;

export class DetailCache {
  readonly #see: See;
  /**
   * The cached details by name. Each has a stamp that changes whenever the detail may have changed.
   */
  readonly #known = new Map<string, { stamp: unknown; seen: unknown }>();
  /**
   * The commands by replica, index and term. Entries that agree in all three hold the same command.
   */
  readonly #commands = new Map<string, string>();

  constructor(see: See) {
    this.#see = see;
  }

  store({ id, status, last_applied }: ReplicaView) {
    const stamp = `${status} ${last_applied}`;
    return this.#detail(`store ${id}`, stamp, (world) => world.store(id, STAGE_PAIRS));
  }

  overview({ events }: View) {
    return this.#detail("logs", events, (world) => world.logs());
  }

  logWindow({ events }: View, first: number, count: number): Float64Array {
    // Log windows are large, so all of them are dropped at the next event.
    const windows = this.#detail("windows", events, () => new Map<string, Float64Array>());
    const key = `${first} ${count}`;
    const seen = windows.get(key) ?? this.#see((world) => world.logWindow(first, count));
    windows.set(key, seen);
    return seen;
  }

  commands(replica: number, first: number, cells: Float64Array): readonly string[] {
    if (this.#commands.size > KNOWN_MAX) {
      this.#commands.clear();
    }
    const keys = Array.from(cells, (cell, at) => `${replica} ${first + at} ${cell}`);
    const isNew = (key: string, at: number) => (cells[at] ?? 0) > 0 && !this.#commands.has(key);
    const from = keys.findIndex(isNew);
    if (from >= 0) {
      const count = keys.findLastIndex(isNew) + 1 - from;
      const texts = this.#see((world) => world.logCommands(replica, first + from, count));
      for (const [at, text] of texts.entries()) {
        this.#commands.set(keys[from + at] ?? "", text);
      }
    }
    return keys.map((key) => this.#commands.get(key) ?? "");
  }

  /** Returns a leader's record of each follower's progress. */
  followers({ replicas, events }: View, leader: number) {
    return replicas.length > TRACKED_MAX
      ? []
      : this.#detail(`followers ${leader}`, events, (world) => world.replica(leader, 0).followers);
  }

  commitAtCrash({ events }: View, id: number) {
    return this.#detail(`commit ${id}`, events, (world) => world.commitAtCrash(id));
  }

  message(id: number) {
    return this.#detail(`message ${id}`, id, (world) => world.message(id));
  }

  storyMessages({ events, now_us }: View) {
    return this.#detail("story", `${events} ${now_us}`, (world) => world.storyMessages());
  }

  /** Returns the index and the key of the last writes in a replica's log. */
  writes({ id, log }: ReplicaView) {
    return this.#detail(`writes ${id}`, `${log.terms.at(-1)} ${log.last_index}`, (world) =>
      world
        .replica(id, WRITES_BACK)
        .entries.flatMap(({ index, command }) =>
          command && !("get" in command.operation)
            ? [{ index, key: payloadOf(command.operation).key }]
            : [],
        ),
    );
  }

  /** Returns the result of `derive`, which is called once for each event. */
  derived<T>(name: string, view: View, derive: (world: Simulation, view: View) => T): T {
    return this.#detail(name, view.events, (world) => derive(world, view));
  }

  /** Returns the disk, the sessions and the last entries of a replica. */
  replica({ events }: View, id: number) {
    return this.#detail(`replica ${id}`, events, (world) => world.replica(id, STAGE_ENTRIES));
  }

  /** Returns the result of `make`, which is called again only when the stamp has changed. */
  kept<T>(name: string, stamp: string, make: (world: Simulation) => T): T {
    return this.#detail(name, stamp, make);
  }

  /**
   * Clears the cache after the world has moved to another moment, where equal stamps may mean
   * different data.
   */
  forget(): void {
    this.#known.clear();
    this.#commands.clear();
  }

  #detail<T>(name: string, stamp: string | number, look: (world: Simulation) => T): T {
    const known = this.#known.get(name);
    if (known?.stamp === stamp) {
      return known.seen as T;
    }
    if (this.#known.size >= KNOWN_MAX) {
      this.#known.clear();
    }
    const seen = this.#see(look);
    this.#known.set(name, { stamp, seen });
    return seen;
  }
}
