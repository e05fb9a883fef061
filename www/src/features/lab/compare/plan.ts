/** The user's plan for a comparison, and the ready-made comparisons. */
import type words from "../../../../../src/text/en/experiment.json";
import type {
  CompareOrder,
  Mishap,
  Protocol,
  Recording,
  Timers,
} from "../../../../pkg/raftarium.js";
import type { Delays } from "../../../base/text/timing.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import { delaysOf } from "../../../model/world/settings.js";

export const SIDES = [0, 1] as const;
export type Side = (typeof SIDES)[number];
export const SIDE_NAMES = ["A", "B"] as const;
export const SECONDS_MAX = 60;

export interface Tuning {
  readonly timing: Required<Timers>;
  readonly protocol: Protocol &
    Required<Pick<Protocol, "pre_vote" | "check_quorum" | "replication" | "reads">>;
}

export interface Plan {
  readonly situation: Mishap | "own";
  readonly sides: readonly [Tuning, Tuning];
  readonly seeds: number;
  /** The number of replicas and the maximum network latency, for the predefined situations. */
  readonly replicas: number;
  readonly latencyMs: number;
  /** The duration of a run of the user's own cluster, in seconds. */
  readonly seconds: number;
}

/**
 * The conditions in which both sides of a comparison run: the situation, the cluster's size, the
 * tick length and the delays.
 */
export interface Ground {
  readonly situation: CompareOrder["situation"];
  readonly replicas: number;
  readonly tickUs: number;
  readonly delays: Delays;
}

/** The user's own cluster, as plain data that outlives its world. */
export interface Own extends Omit<Ground, "situation"> {
  readonly recording: Recording;
  readonly tuning: Tuning;
  /** The suggested duration of a run, long enough to show the effect of the last action. */
  readonly seconds: number;
}

/** Returns the Raft paper's settings, in ticks of 10 ms, with the given overrides. */
function paper(timing: Timers = {}, protocol: Protocol = {}): Tuning {
  return {
    timing: { heartbeat_ticks: 5, retry_ticks: 0, ...timeouts(15, 30), ...timing },
    protocol: {
      pre_vote: false,
      check_quorum: false,
      replication: "eager",
      reads: { log: {} },
      ...protocol,
    },
  };
}

function timeouts(min: number, max: number) {
  return { election_timeout_ticks_min: min, election_timeout_ticks_max: max };
}

function against(situation: Mishap, b: Tuning, a = paper()): Plan {
  return { situation, sides: [a, b], seeds: 200, replicas: 5, latencyMs: 16, seconds: 5 };
}

export const READY_MADE: Record<keyof typeof words.questions, Plan> = {
  timeouts: against("leader_crashes", paper(timeouts(30, 60))),
  too_short: against("lossy", paper(timeouts(6, 9))),
  random: against("leader_crashes", paper(timeouts(15, 15))),
  heartbeats: against("lossy", paper({ heartbeat_ticks: 12 }), paper({ heartbeat_ticks: 3 })),
  pre_vote: against("follower_cut_off", paper({}, { pre_vote: true })),
  // Enable pre-vote on both sides. Otherwise the old leader, which can send but not receive, would
  // keep disrupting the new leader with elections.
  check_quorum: against(
    "leader_deaf",
    paper({}, { pre_vote: true, check_quorum: true }),
    paper({}, { pre_vote: true }),
  ),
  quorum_first: against("calm", paper({}, { replication: "quorum_first" })),
  lease: against(
    "calm",
    paper({}, { check_quorum: true, reads: { lease: { drift_ppm: 10_000 } } }),
    paper({}, { check_quorum: true, reads: { read_index: { followers: false } } }),
  ),
};

export function ownOf(run: RunningWorld): Own | undefined {
  return run.look((world) => {
    const view = world.view();
    const recording = world.recording();
    const actions = [...run.scenario.actions, ...(recording.interventions ?? [])];
    const lastUs = actions.reduce((last, { at_us }) => Math.max(last, at_us), 0);
    return {
      recording,
      tuning: paper(view.timing, view.protocol),
      seconds: Math.min(Math.ceil(lastUs / 1e6) + 2, SECONDS_MAX),
      replicas: run.scenario.replicas,
      tickUs: run.scenario.timing.tick_us,
      delays: delaysOf(run, view),
    };
  });
}

export function groundOf(plan: Plan, ownCluster: () => Own | undefined): Ground | undefined {
  const { situation, replicas } = plan;
  if (situation === "own") {
    const own = ownCluster();
    const for_us = Math.round(plan.seconds * 1e6);
    return own && { ...own, situation: { recorded: { recording: own.recording, for_us } } };
  }
  const max_us = Math.round(plan.latencyMs * 1000);
  return {
    situation: { standard: { mishap: situation, replicas, latency_us_max: max_us } },
    replicas,
    // A standard situation has the ticks and the disks of the default scenario.
    tickUs: 10_000,
    delays: {
      links: [{ uniform: { min_us: max_us / 2, max_us } }],
      write: { fixed: { us: 1000 } },
    },
  };
}
