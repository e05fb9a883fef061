/**
 * The state of a judged run at one moment, converted to the form that the simulator's drawing code
 * takes. In this form, replicas are numbered from 1.
 */
import type { LinkView, LogsView } from "../../../pkg/raftarium.js";
import type { BackPicture } from "../../stage/paint/back.js";
import type { LogSource } from "../../stage/paint/logs/logs.js";
import type { Named } from "../../stage/paint/name.js";
import type { Fault } from "../run.js";
import { votersOf } from "../why/vote.js";
import type { Lanes } from "./lanes.js";
import { impliedAt, type Log, logAt } from "./log.js";

export interface Moment {
  readonly view: BackPicture["view"];
  readonly logs: Pick<LogSource, "overview" | "window" | "commands">;
}

/**
 * Defaults for the fields that external replicas do not report. Nothing is drawn for these values.
 */
const UNREPORTED = {
  voted_for: undefined,
  leader: undefined,
  standing: "voter",
  receiving: undefined,
  lease_until_us: undefined,
  handing_over_to: undefined,
  waiting_reads: 0,
  waiting_requests: 0,
  timer: undefined,
  clock_rate_ppm: 1_000_000,
  next_tick_us: undefined,
  stalled_until_us: undefined,
  last_applied: 0,
  writing: false,
  corrupt: false,
  forgetful: false,
  keys: 0,
} as const;

/**
 * The cell value of an entry whose term is unknown. A cell normally holds twice its entry's term,
 * and zero if it is empty.
 */
const NO_TERM = 0.5;

export function momentOf(lanes: Lanes, us: number): Moment {
  const faults = lanes.faultsAt(us);
  const implied = lanes.nodes.map((node) => impliedAt(lanes, node, us));
  const logs = implied.map(({ log }, node) => logAt(lanes, node, us) ?? log);
  const voters = lanes.nodes.map((node) => node + 1);
  const replicas = logs.map((log, node): Named => {
    const has = (kind: Fault["kind"]) =>
      faults.some((it) => it.kind === kind && it.nodes.includes(node));
    const [state, band] = [lanes.stateAt(node, us), lanes.bandAt(node, us)];
    const applied = implied[node]?.applied ?? 0;
    const hasVotes = band?.role === "candidate" && !band.guessed && lanes.reports.votes;
    const votes = hasVotes ? votersOf(lanes, band, us) : [];
    const term = lanes.roleAt(node, us)?.term ?? 0;
    return {
      ...UNREPORTED,
      id: node + 1,
      name: lanes.name(node),
      status: has("kill") ? "crashed" : has("pause") ? "paused" : "running",
      role: band?.role ?? "follower",
      term,
      // Term 0 is a real term only if the replica reported it to the judge. Otherwise it means
      // unknown.
      isTermUnknown: term === 0 && (band?.guessed !== false || lanes.run.seed === undefined),
      votes: votes.map((voter) => voter + 1),
      membership: { index: 0, voters, outgoing: [], learners: [], wish: undefined },
      snapshot_index: log.first - 1,
      log: {
        first_index: log.first,
        last_index: log.last,
        terms: log.entries.map(({ term }) => term),
        commands: undefined,
      },
      durable_index: log.last,
      commit_index: state?.commit ?? Math.min(applied, log.last),
    };
  });
  const cell = (log: Log, index: number) => {
    const entry = log.at(index);
    return entry ? 2 * entry.term || NO_TERM : index < log.first ? -1 : 0;
  };
  return {
    view: { now_us: us, leader: undefined, replicas, cuts: cutsOf(lanes, faults), clogs: [] },
    logs: {
      overview: overviewOf(logs),
      window: (first, length) =>
        Float64Array.from(
          logs.flatMap((log) => Array.from({ length }, (_, at) => cell(log, first + at))),
        ),
      commands: (id, first, cells) =>
        Array.from(cells, (_, at) => logs[id - 1]?.at(first + at)?.command ?? ""),
    },
  };
}

function cutsOf(lanes: Lanes, faults: readonly Fault[]): LinkView[] {
  const { nodes } = lanes;
  const isCut = (from: number, to: number) =>
    faults.some(({ kind, nodes, from_us, until_us }) => {
      const leaves = nodes.includes(from);
      if (kind === "other" && nodes.length === 2 && leaves && nodes.includes(to)) {
        // There is no fault kind for a single cut link, so infer the cut from the link's lost
        // messages.
        const sent = lanes
          .of(from)
          .sent.filter((it) => it.to === to && it.sent_us >= from_us && it.sent_us < until_us);
        return 2 * sent.filter(({ lost }) => lost === "cut").length > sent.length;
      }
      return (
        leaves !== nodes.includes(to) && (kind === "cut" || kind === (leaves ? "mute" : "deaf"))
      );
    });
  return nodes.flatMap((from) =>
    nodes.filter((to) => isCut(from, to)).map((to) => ({ from: from + 1, to: to + 1 })),
  );
}

function overviewOf(logs: readonly Log[]): LogsView {
  const newest = logs.reduce((a, b) => ((b.isAheadOf(a) ?? b.last > a.last) ? b : a));
  const runs: LogsView["runs"] = [];
  let differ: LogsView["differ"];
  for (const [at, { term }] of newest.entries.entries()) {
    const index = newest.first + at;
    if (runs.at(-1)?.term !== term) {
      runs.push({ first_index: index, term });
    }
    if (term > 0 && logs.some((log) => (log.at(index)?.term || term) !== term)) {
      differ = { first_index: differ?.first_index ?? index, last_index: index };
    }
  }
  return {
    newest: logs.indexOf(newest) + 1,
    first_index: Math.min(...logs.map(({ first }) => first)),
    last_index: Math.max(...logs.map(({ last }) => last)),
    differ,
    runs,
  };
}
