/** The state that a picture must agree with. It is read from the simulator, not from a scene. */
import type { EntryView, Simulation } from "../../pkg/raftarium.js";
import type { Entry, Link } from "../../src/picture/scene/scene.js";
import { commitBeforeCrash } from "./moments.js";

export interface ClusterState {
  readonly replicas: readonly ReplicaState[];
  readonly cuts: readonly Link[];
  /** The number of requests that wait in the user's client. */
  readonly queued: number;
}

export interface ReplicaState {
  readonly id: number;
  readonly name: string;
  readonly isCrashed: boolean;
  readonly leads: boolean;
  readonly term: number | undefined;
  readonly last: number;
  readonly commit: number;
  readonly store: ReadonlyMap<string, string>;
  /** Returns `undefined` if a snapshot has replaced the entry. */
  entry(index: number): Entry | undefined;
}

export function stateOf(world: Simulation): ClusterState {
  const { replicas, cuts, clients } = world.view();
  return {
    cuts,
    queued: clients[0]?.queued ?? 0,
    replicas: replicas.map(({ id, status, role, term, log, commit_index, keys }) => {
      const isCrashed = status === "crashed";
      const entries: (Entry | undefined)[] = [];
      return {
        id,
        name: `R${id}`,
        isCrashed,
        leads: role === "leader" && !isCrashed,
        term,
        last: log.last_index,
        commit: isCrashed ? commitBeforeCrash(world, id) : commit_index,
        store: new Map(world.store(id, keys).map(({ key, value }) => [key, value])),
        entry: (index) => (entries[index] ??= entryOf(world.entry(id, index))),
      };
    }),
  };
}

function entryOf(entry: EntryView | undefined): Entry | undefined {
  const operation = entry?.command?.operation;
  const put = operation && "put" in operation ? operation.put : undefined;
  return entry && { term: entry.term, command: put && `${put.key}=${put.value}` };
}
