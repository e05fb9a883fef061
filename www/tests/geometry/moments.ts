/** Moments of real runs that are hard to draw. The simulator runs in Node. */
import { readFileSync } from "node:fs";
import {
  initSync,
  type Scenario,
  Simulation,
  type View,
  type Workload,
} from "../../pkg/raftarium.js";

export { sceneNow } from "../../src/model/describe/simulated.js";

/** Matches the texts with a key or a value that may be too long for its place: ours, and the workload's. */
export const OVERLONG = /WWW|k\d+ ?= ?v\d/;

const SECOND_US = 1_000_000;
const BUSY: Workload = { clients: 3, operations_per_second: 200, reads: 0, keys: 3 };

/** Each function runs a cluster of the given size up to its moment. The caller frees the world. */
export const MOMENTS = {
  "the start": (replicas) => started({ replicas }),
  "an election": (replicas) => {
    const world = started({ replicas });
    runUntil(world, (view) => view.replicas.some(({ role }) => role === "candidate"));
    return runFor(world, 4000);
  },
  "a write on its way": (replicas) => {
    const world = withValues({ replicas });
    const { id, log } = leaderOf(world);
    put(world, "x", "7");
    runUntil(world, (view) => view.replicas[id - 1]?.durable_index === log.last_index + 1);
    return runFor(world, 4000);
  },
  "a write that only the leader has committed": (replicas) => {
    const world = withValues({ replicas });
    const { commit_index: before } = leaderOf(world);
    put(world, "x", "7");
    runUntil(world, (view) => view.replicas.some(({ commit_index }) => commit_index > before));
    return runFor(world, 2000);
  },
  "a crashed leader": (replicas) => {
    const world = withValues({ replicas });
    crash(world, leaderOf(world).id);
    put(world, "y", "9");
    return runFor(world, 2 * SECOND_US);
  },
  "a partition": (replicas) => {
    const world = withValues({ replicas });
    const others = followersOf(world);
    const minority = [leaderOf(world).id, ...others.splice(0, (replicas - 3) / 2)];
    world.apply({ partition: { groups: [minority, others] } });
    put(world, "x", "8");
    return runFor(world, 2 * SECOND_US);
  },
  "a cut link and a paused replica": (replicas) => {
    const world = withValues({ replicas });
    const [first = 0, second = 0] = followersOf(world);
    world.apply({ cut: { from: "leader", to: first, both: true } });
    world.apply({ pause: { replica: second } });
    put(world, "x", "8");
    return runFor(world, 60_000);
  },
  "queued requests": (replicas) => {
    const world = withValues({ replicas });
    for (const replica of followersOf(world).slice(0, (replicas + 1) / 2)) {
      crash(world, replica);
    }
    for (const value of ["4", "5", "6"]) {
      put(world, "x", value);
    }
    return runFor(world, 60_000);
  },
  "long logs, one of them far behind": (replicas) => {
    const world = runFor(started({ replicas, workload: BUSY }), SECOND_US);
    crash(world, followersOf(world)[0] ?? 0);
    return runFor(world, 20 * SECOND_US);
  },
  "many keys and clients": (replicas) =>
    runFor(started({ replicas, workload: { ...BUSY, clients: 8, keys: 200 } }), 2 * SECOND_US),
  "overlong values": (replicas) => {
    const world = withValues({ replicas });
    put(world, "x", "W".repeat(80));
    put(world, "W".repeat(40), "1");
    runFor(world, SECOND_US);
    put(world, "y", "W".repeat(80));
    return runFor(world, 15_000);
  },
  "a snapshot on its way": (replicas) => {
    const world = withValues({
      replicas,
      snapshots: { every_entries: 4, retain_entries: 1, chunk_bytes: 16 },
    });
    const [replica = 0] = followersOf(world);
    crash(world, replica);
    for (const key of "abcdefghi") {
      put(world, key, "1");
    }
    runFor(world, 2 * SECOND_US).apply({ restart: { replica } });
    runUntil(world, (view) => view.replicas.some(({ receiving }) => receiving));
    return runFor(world, 4000);
  },
  "a joint configuration": (replicas) => {
    const world = withValues({ replicas: replicas - 1, spares: 1 });
    world.apply({ change_membership: { voters: followersOf(world) } });
    runUntil(world, (view) =>
      view.replicas.some(({ membership }) => membership.outgoing.length > 0),
    );
    return runFor(world, 4000);
  },
} satisfies Record<string, (replicas: number) => Simulation>;

const beforeCrash = new WeakMap<Simulation, Map<number, number>>();

/** Returns the commit index with which a crashed replica was last seen. */
export function commitBeforeCrash(world: Simulation, replica: number): number {
  return beforeCrash.get(world)?.get(replica) ?? 0;
}

function crash(world: Simulation, replica: number): void {
  const { commit_index } = world.replica(replica, 0).view;
  beforeCrash.set(world, new Map(beforeCrash.get(world)).set(replica, commit_index));
  world.apply({ crash: { replica } });
}

export function loadCore(): void {
  initSync({ module: readFileSync(new URL("../../pkg/raftarium_bg.wasm", import.meta.url)) });
}

export function started(scenario: Scenario): Simulation {
  loadCore();
  return new Simulation(scenario, 1);
}

/** Returns a cluster in which every replica has applied three writes. */
export function withValues(scenario: Scenario): Simulation {
  const world = started(scenario);
  put(world, "x", "1");
  put(world, "y", "2");
  put(world, "x", "3");
  return runFor(world, 2 * SECOND_US);
}

function put(world: Simulation, key: string, value: string): void {
  world.apply({ request: { operation: { put: { key, value } } } });
}

export function runFor(world: Simulation, us: number): Simulation {
  const untilUs = world.nowUs + us;
  while (world.proceedUntil(untilUs, 100_000) > 0) {
    // One call runs a limited number of events.
  }
  world.advance(untilUs);
  return world;
}

function runUntil(world: Simulation, isThere: (view: View) => boolean): void {
  const limitUs = world.nowUs + 5 * SECOND_US;
  while (!isThere(world.view())) {
    if (runFor(world, 1000).nowUs > limitUs) {
      throw new Error(`The run never reached ${isThere}`);
    }
  }
}

export function leaderOf(world: Simulation) {
  const { leader = 0 } = world.view();
  return world.replica(leader, 0).view;
}

export function followersOf(world: Simulation): number[] {
  const { leader, replicas } = world.view();
  return replicas.map(({ id }) => id).filter((id) => id !== leader);
}
