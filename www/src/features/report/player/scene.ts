/**
 * Turns a moment of a judged run into a scene, for the report and the workbench. A run counts its
 * replicas from 0, and a scene from 1.
 */

import { PERSON } from "../../../base/wasm/person.js";
import type { Entry, Link, Log, Message, Replica, Scene } from "../../../picture/scene/scene.js";
import { Spotlight } from "../../../picture/scene/spotlight.js";
import { cuts } from "../model/cuts.js";
import type { Lane, Lanes } from "../model/lanes.js";
import { impliedAt, logAt } from "../model/log.js";
import { countUntil } from "../model/sorted.js";
import type { Fault } from "../run.js";
import type { Flying, Playback } from "./playback.js";

const LABEL_LENGTH_MAX = 20;

/** The last log of each lane, and the state that it belongs to. A long log is slow to rebuild. */
const lastLogs = new WeakMap<Lane, { readonly state: object | undefined; readonly log: Log }>();

/** Returns the scene at `us`. While paused, the messages that leave or arrive just then stand halfway. */
export function sceneAt(playback: Playback, us: number, isPlaying = false): Scene {
  const { lanes } = playback;
  const faults = lanes.faultsAt(us);
  return {
    replicas: lanes.nodes.map((node) => replicaAt(lanes, node, us, faults)),
    clients: [],
    messages: isPlaying
      ? playback.drawnAt(us).map((flying) => messageOf(lanes, flying, false))
      : stillMessagesAt(playback, us),
    cuts: cutsOf(lanes, faults),
  };
}

/** Returns a spotlight on the messages that leave or arrive at `us`. */
export function spotlightAt(playback: Playback, us: number): Spotlight {
  const party = (lane: number) =>
    lane < playback.lanes.nodes.length ? lane + 1 : ("client" as const);
  const lit = playback.drawnAt(us).filter((flying) => isOfMoment(flying, us));
  return new Spotlight(
    lit.map(({ from, to }) => ({ message: { from: party(from), to: party(to) } })),
    1,
  );
}

/** Returns a short name for a message's type. */
export function labelOf(kind: string): string {
  return kind.length > LABEL_LENGTH_MAX ? `${kind.slice(0, LABEL_LENGTH_MAX)}…` : kind || "{…}";
}

/** In a still picture, the equal messages on a link are drawn as one, with their number. */
function stillMessagesAt(playback: Playback, us: number): Message[] {
  const { lanes } = playback;
  const groups = Map.groupBy(playback.drawnAt(us), ({ from, to, kind, isHeld, sent_us }) =>
    JSON.stringify([from, to, kind, isHeld, lanes.roleAt(from, sent_us)?.term]),
  );
  return [...groups.values()].map((equal) => {
    const flying = equal.findLast((flying) => isOfMoment(flying, us)) ?? (equal[0] as Flying);
    const message = messageOf(lanes, flying, isOfMoment(flying, us));
    return equal.length > 1
      ? { ...message, label: [`${labelOf(flying.kind)} ×${equal.length}`] }
      : message;
  });
}

function isOfMoment({ sent_us, arrived_us }: Flying, us: number): boolean {
  return sent_us === us || arrived_us === us;
}

function replicaAt(lanes: Lanes, node: number, us: number, faults: readonly Fault[]): Replica {
  const own = faults.filter(({ nodes }) => nodes.includes(node));
  const has = (kind: Fault["kind"]) => own.some((fault) => fault.kind === kind);
  const band = lanes.bandAt(node, us);
  const term = lanes.roleAt(node, us)?.term;
  // Term 0 is a real term only if the replica reported it to the judge.
  const isTermKnown = term !== 0 || (lanes.isJudged && band?.guessed === false);
  return {
    id: node + 1,
    name: lanes.name(node),
    status: has("kill") ? "crashed" : has("pause") ? "paused" : "running",
    role: band?.role,
    term: isTermKnown ? term : undefined,
    isGuessed: band?.guessed || own.some(({ guessed }) => guessed),
    votedFor: band?.role === "follower" && !band.guessed ? openVoteAt(lanes, node, us) : undefined,
    log: sceneLogAt(lanes, node, us),
  };
}

/** Returns the name of the candidate that a replica has voted for, until the term has a leader. */
function openVoteAt(lanes: Lanes, node: number, us: number): string | undefined {
  const { vote, term } = lanes.stateAt(node, us) ?? {};
  const isDecided = lanes.reigns.some((reign) => reign.term === term && reign.from_us <= us);
  return vote === undefined || vote === node || isDecided ? undefined : lanes.name(vote);
}

/** Returns the log that a replica has reported, or else the one that its messages imply. */
function sceneLogAt(lanes: Lanes, node: number, us: number): Log | undefined {
  const lane = lanes.of(node);
  const isImplied = !lanes.reports.logs && lanes.run.implied_logs !== undefined;
  const reported = lanes.stateAt(node, us);
  const state = isImplied
    ? lane.implied[countUntil(lane.implied, us, ({ at_us }) => at_us) - 1]
    : reported;
  const kept = lastLogs.get(lane);
  if (kept && kept.state === state) {
    return kept.log;
  }
  const implied = isImplied ? impliedAt(lanes, node, us) : undefined;
  const known = implied?.log ?? logAt(lanes, node, us);
  if (!known) {
    return undefined;
  }
  const log = {
    last: known.last,
    // A run gives term 0 to an entry whose term is unknown.
    entries: known.entries.map((entry): Entry => (entry.term ? entry : { command: entry.command })),
    commit: implied ? Math.min(implied.applied, known.last) : reported?.commit,
    snapshot: known.first - 1,
  };
  lastLogs.set(lane, { state, log });
  return log;
}

function messageOf(lanes: Lanes, flying: Flying, isHalfway: boolean): Message {
  const { id, from, to, kind, sent_us, share, isHeld } = flying;
  const sender = lanes.roleAt(from, sent_us);
  // All clients share one card.
  const end = (lane: number) => (lane < lanes.nodes.length ? lane + 1 : -PERSON);
  return {
    id,
    from: end(from),
    to: end(to),
    share: isHalfway ? 0.5 : share,
    term: sender?.term || undefined,
    label: kind ? [labelOf(kind)] : undefined,
    isReply: sender?.role === "follower",
    isHeld,
  };
}

function cutsOf(lanes: Lanes, faults: readonly Fault[]): Link[] {
  return lanes.nodes.flatMap((from) =>
    lanes.nodes
      .filter((to) => faults.some((fault) => cuts(lanes, fault, from, to)))
      .map((to) => ({ from: from + 1, to: to + 1 })),
  );
}
