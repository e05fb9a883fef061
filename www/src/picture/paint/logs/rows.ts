/**
 * Decides which replicas share a row of the log table. In a small cluster each replica has its own
 * row. In a large cluster only leaders and the inspected replica do. The others are grouped by
 * state: those that keep up with the newest log, those that lag behind it, those that have
 * conflicting entries, and those that are not running. Replicas that lack a majority keep to themselves.
 *
 * Under load, no two logs are equal in every frame. So two logs share a row if one is a prefix of
 * the other, and the row shows how many replicas have each entry. A replica that has left its group
 * rejoins only after a delay, so that rows do not flicker between frames.
 */

import type { Sharing } from "../../../base/text/entries.js";
import { lastTermOf } from "../../scene/logs.js";
import type { LogsSummary, Replica } from "../../scene/scene.js";

export interface SharedRow {
  readonly sharing: Sharing;
  /** The IDs of the row's replicas in ascending order. There is at least one. */
  readonly ids: readonly number[];
  /** The replica with the longest log in the row. */
  readonly head: number;
}

/** The inputs from which the shared rows are computed. */
export interface Crowd {
  readonly replicas: readonly Replica[];
  readonly newest: Pick<LogsSummary, "newest" | "runs">;
  /** The replica that the user is inspecting. */
  readonly watched: number | undefined;
  /** The wall time while the cluster plays. A still picture has none, and forgets earlier groups. */
  readonly nowMs: number | undefined;
  /** The number of rows that fit. */
  readonly room: number;
  /** The number of rows after the first that are scrolled out of view, if not all rows fit. */
  readonly row: number;
}

/**
 * A replica counts as lagging if it lacks more than `BEHIND_MIN + BEHIND_TIMES * gap` entries of
 * the newest log. Here `gap` is the median number of entries that the running replicas lack.
 */
const BEHIND_MIN = 8;
const BEHIND_TIMES = 4;
const REJOIN_MS = 1000;

/** The order of the rows. */
const ORDER: readonly Sharing[] = [
  "alone",
  "level",
  "behind",
  "apart",
  "paused",
  "crashed",
  "mixed",
];

/**
 * The group to which a replica is assigned, and the last time at which its state matched
 * that group.
 */
interface Place {
  readonly sharing: Sharing;
  /**
   * The term that distinguishes groups: a leader's current term, the term of a conflicting log's
   * last entry, and otherwise 0. If two logs end with the same term, one is a prefix of the other
   * (§5.3).
   */
  readonly term: number;
  readonly atMs: number;
}

export class RowSharing {
  #places = new Map<number, Place>();
  /** The number of rows that did not fit. */
  away = 0;

  rows(crowd: Crowd): SharedRow[] {
    const { replicas, newest, watched, nowMs, room, row: scrolled } = crowd;
    if (nowMs === undefined) {
      this.#places.clear();
    }
    const last = replicas.find(({ id }) => id === newest.newest)?.log?.last ?? 0;
    const most = BEHIND_MIN + BEHIND_TIMES * usualGap(replicas, last);
    const rows = new Map<string, { sharing: Sharing; term: number; all: Replica[] }>();
    for (const replica of replicas) {
      const { id } = replica;
      const now = { ...placeOf(replica, newest.runs, last, most), atMs: nowMs ?? 0 };
      const place = this.#settle(id, now);
      const own = place.sharing === "alone" || id === watched;
      const key = own ? `alone ${id}` : `${place.sharing} ${place.term} ${replica.shortfall}`;
      const row = rows.get(key);
      if (row) {
        row.all.push(replica);
      } else {
        const sharing = own ? "alone" : place.sharing;
        // Leaders come first.
        const term = own && replica.role !== "leader" ? 0 : place.term;
        rows.set(key, { sharing, term, all: [replica] });
      }
    }
    const sorted = [...rows.values()].sort(
      (a, b) => ORDER.indexOf(a.sharing) - ORDER.indexOf(b.sharing) || b.term - a.term,
    );
    // The first row is always shown, because the others are compared with it. The last row collects
    // the replicas of the hidden rows.
    const between = Math.max(0, room - 2);
    this.away = sorted.length > room ? sorted.length - 1 - between : 0;
    const from = 1 + Math.min(scrolled, this.away);
    const shown =
      this.away > 0 ? [...sorted.slice(0, 1), ...sorted.slice(from, from + between)] : sorted;
    const rest = sorted.filter((row) => !shown.includes(row)).flatMap(({ all }) => all);
    return [
      ...shown.map(({ sharing, all }) => rowOf(sharing, all)),
      ...(rest.length > 0 ? [rowOf("mixed", rest)] : []),
    ];
  }

  /**
   * Returns the group in which to show a replica. A replica that has caught up, or has stopped
   * leading, joins the up-to-date group only after one second of wall time. Other changes of group
   * apply at once.
   */
  #settle(id: number, now: Place): Place {
    const before = this.#places.get(id);
    const lingers =
      now.sharing === "level" &&
      before !== undefined &&
      ["alone", "behind", "apart"].includes(before.sharing) &&
      now.atMs - before.atMs < REJOIN_MS;
    if (!lingers) {
      this.#places.set(id, now);
    }
    return lingers ? before : now;
  }
}

function rowOf(sharing: Sharing, all: readonly Replica[]): SharedRow {
  const head = all.reduce((a, b) => ((b.log?.last ?? 0) > (a.log?.last ?? 0) ? b : a));
  return { sharing, ids: all.map(({ id }) => id), head: head.id };
}

/**
 * Returns the group whose row a replica belongs in: leader, up to date, lagging, conflicting,
 * paused or crashed. `last` is the last index of the newest log. A replica that lacks more than
 * `most` of its entries is lagging.
 */
function placeOf(
  replica: Replica,
  runs: LogsSummary["runs"],
  last: number,
  most: number,
): Omit<Place, "atMs"> {
  const { status, role, log = { last: 0 }, term = 0 } = replica;
  if (status !== "running") {
    return { sharing: status, term: 0 };
  }
  if (role === "leader") {
    return { sharing: "alone", term };
  }
  const own = lastTermOf(replica);
  // No conflict is known at an index that the newest log has only in its snapshot.
  const there = runs.findLast(({ first }) => first <= log.last)?.term ?? own;
  if (own !== undefined && (log.last > last || own !== there)) {
    return { sharing: "apart", term: own };
  }
  return { sharing: last - log.last > most ? "behind" : "level", term: 0 };
}

/**
 * Returns the median number of entries that the running replicas lack. Under load, every log lacks
 * some.
 */
function usualGap(replicas: readonly Replica[], last: number): number {
  const gaps = replicas
    .filter(({ status }) => status === "running")
    .map(({ log }) => last - (log?.last ?? 0))
    .sort((a, b) => a - b);
  return Math.max(0, gaps[Math.floor(gaps.length / 2)] ?? 0);
}
