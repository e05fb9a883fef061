/** Compares the replicas' stores key by key. */
import type { EntryView, ReplicaView, Simulation, View } from "../../../pkg/raftarium.js";
import { payloadOf } from "../../base/wasm/match.js";
import { configurationOf, standingIn } from "../../base/wasm/membership.js";
import { clamp } from "../../picture/paint/layout.js";
import { CALM_MS } from "../../picture/paint/logs/window.js";
import type { KeyRow, StoresSummary, Version } from "../../picture/scene/stores.js";
import type { DetailCache } from "../world/detail-cache.js";
import { lastAsked } from "../world/details.js";
import { isBroken } from "./find-harm.js";
import { writesOf } from "./key-writes.js";
import type { SceneOptions } from "./options.js";

/** The most keys that are read from a store, because a frame waits for them. */
const COMPARED_MAX = 1000;
/** No stage has room for more rows. */
const ROWS_MAX = 32;
/** The number of applied entries that are searched for recent keys, and after a bug for the past values. */
const ENTRIES_BACK = { usual: 32, broken: 200 };
/** The most entries that are read to get past the unapplied end of a log. */
const UNAPPLIED_MAX = 200;

/** Replicas that are known to have equal stores. */
interface Group {
  readonly ids: number[];
  readonly applied: number;
  readonly pairs: ReadonlyMap<string, string>;
  readonly isComplete: boolean;
}

export function comparedStores(
  view: View,
  details: DetailCache,
  { isPlaying, isFast, speed = 0, nowMs = 0 }: SceneOptions,
): StoresSummary | undefined {
  const { replicas, workload } = view;
  if (replicas.every(({ keys }) => keys === 0)) {
    return undefined;
  }
  const asked = askedKey(view);
  // Rows that changed with each request of a busy workload could not be read.
  const isBusy = isPlaying && (workload.operations_per_second ?? 0) * speed * CALM_MS > 1000;
  const stamp = JSON.stringify([
    isFast || isBusy ? Math.floor(nowMs / CALM_MS) : replicas.map((each) => each.last_applied),
    replicas.map(({ status, membership }) => [status, membership.index]),
    isBroken(view),
    asked,
  ]);
  return details.kept("compared stores", stamp, (world) => compare(world, view, asked));
}

/** Returns the key of the user's latest request. A get may leave no entry in the log. */
function askedKey(view: View): string | undefined {
  const { current, latest } = lastAsked(view) ?? {};
  const what = latest?.ending?.what;
  const request = current ?? (what && "answered" in what ? what.answered : undefined);
  return request && payloadOf(request.operation).key;
}

function compare(
  world: Simulation,
  view: View,
  asked: string | undefined,
): StoresSummary | undefined {
  const configuration = configurationOf(view);
  // A removed replica counts while it still has a store.
  const members = view.replicas.filter(
    ({ id, log, status }) =>
      (log.last_index > 0 && status !== "crashed") || standingIn(configuration, id) !== "outsider",
  );
  const leads = ({ id }: ReplicaView) => Number(id === view.leader);
  const running = members
    .filter(({ status }) => status !== "crashed")
    .sort((a, b) => b.last_applied - a.last_applied || leads(b) - leads(a));
  const [newest] = running;
  if (!newest) {
    return undefined;
  }
  const groups = groupsOf(world, running, isBroken(view));
  const entries = lastApplied(world, newest, ENTRIES_BACK[isBroken(view) ? "broken" : "usual"]);
  // A store that was read only in part may have the key in its other part.
  const rows = [...new Set(groups.flatMap(({ pairs }) => [...pairs.keys()]))]
    .filter((key) => groups.every(({ pairs, isComplete }) => isComplete || pairs.has(key)))
    .map((key) => ({ key, versions: versionsOf(key, groups, entries, view) }));
  const used = entries.map(({ command }) => command && payloadOf(command.operation).key);
  return {
    rows: byImportance(rows, [...used, asked]).slice(0, ROWS_MAX),
    keys: Math.max(rows.length, ...running.map(({ keys }) => keys)),
    differing: rows.filter(({ versions }) => versions.length > 1).length,
    compared: groups.every(({ isComplete }) => isComplete) ? undefined : COMPARED_MAX,
    newest: newest.id,
    down: members.filter(({ status }) => status === "crashed").map(({ id }) => id),
    total: members.length,
  };
}

/** Reads one store for each applied index. The checkers report a run in which that is not enough. */
function groupsOf(world: Simulation, sorted: readonly ReplicaView[], readsAll: boolean): Group[] {
  const groups: Group[] = [];
  for (const { id, keys, last_applied: applied } of sorted) {
    const last = groups.at(-1);
    if (last?.applied === applied && !readsAll) {
      last.ids.push(id);
    } else {
      const pairs = new Map(world.store(id, COMPARED_MAX).map(({ key, value }) => [key, value]));
      groups.push({ ids: [id], applied, pairs, isComplete: keys <= COMPARED_MAX });
    }
  }
  return groups;
}

function lastApplied(world: Simulation, replica: ReplicaView, most: number): EntryView[] {
  const { id, log, last_applied: applied } = replica;
  const count = most + clamp(0, log.last_index - applied, UNAPPLIED_MAX);
  return world.replica(id, count).entries.filter(({ index }) => index <= applied);
}

/** `entries` are the last ones that the first group has applied. */
function versionsOf(
  key: string,
  groups: readonly Group[],
  entries: readonly EntryView[],
  view: View,
): Version[] {
  const [newest] = groups;
  const stateOf = (value: string | undefined, applied: number): Version["state"] => {
    if (value === newest?.pairs.get(key)) {
      return "newest";
    }
    if (!isBroken(view)) {
      return "behind";
    }
    // A replica that is merely behind has the value that the newest store had at its index.
    const writes = writesOf(key, entries, view);
    const then = writes.findLast(({ index }) => index <= applied);
    if (applied === newest?.applied || (then?.isCertain && then.value !== value)) {
      return "diverged";
    }
    return then && then.value === value ? "behind" : "unexplained";
  };
  const versions: (Version & { holders: number[] })[] = [];
  for (const { ids, applied, pairs } of groups) {
    const value = pairs.get(key);
    const state = stateOf(value, applied);
    const same = versions.find((version) => version.value === value && version.state === state);
    if (same) {
      same.holders.push(...ids);
    } else {
      versions.push({ value, state, holders: [...ids] });
    }
  }
  return versions;
}

/** `used` lists keys in the order of their use. */
function byImportance(rows: readonly KeyRow[], used: readonly (string | undefined)[]): KeyRow[] {
  const turns = new Map(used.map((key, turn) => [key, turn]));
  const turnOf = ({ key }: KeyRow) => turns.get(key) ?? -1;
  const recent = rows.toSorted((a, b) => turnOf(b) - turnOf(a));
  const having = (test: (version: Version) => boolean) =>
    recent.filter(({ versions }) => versions.slice(1).some(test));
  return [
    ...new Set([
      ...recent.slice(0, 1),
      ...having(({ state }) => state === "diverged"),
      ...having(({ value }) => value !== undefined),
      ...having(() => true),
      ...recent,
    ]),
  ];
}
