/** Determines which of the legend's symbols are on the stage at a moment. */
import type { ReplicaView } from "../../../pkg/raftarium.js";
import { readMessages } from "../../base/wasm/in-flight.js";
import { isJoint } from "../../base/wasm/membership.js";
import type { Line } from "../../model/narrator/line.js";
import { flashKind } from "../../model/world/flash-kinds.js";
import type { Frame } from "../../model/world/frame.js";
import type { LegendKind, OtherKind } from "../../picture/paint/marks/legend-shapes.js";

/**
 * The maximum number of messages examined, which is assumed to include every kind that is in
 * flight.
 */
const MESSAGES_MAX = 200;

/**
 * Returns the symbols on the stage. `watched` is the inspected replica, which has extra marks below
 * its log. `line` is the narrator's, whose names are marked.
 */
export function kindsOnStage(
  frame: Frame,
  watched: number | undefined,
  line: Line | undefined,
): Set<LegendKind> {
  const { view, recent } = frame;
  const messages = readMessages(frame.messages, MESSAGES_MAX);
  const running = view.replicas.filter(({ status }) => status === "running");
  const some = (is: (replica: ReplicaView) => unknown) => running.some((it) => Boolean(is(it)));
  const isWatched = ({ id }: ReplicaView) => id === watched;
  const isCut = ({ from, to }: { from: number; to: number }) =>
    view.cuts.some((other) => other.from === to && other.to === from);
  const isLeader = watched !== undefined && watched === view.leader;
  const there: Record<OtherKind, boolean> = {
    leader: some(({ role }) => role === "leader"),
    candidate: some(({ role }) => role === "candidate"),
    pre_candidate: some(({ role }) => role === "pre_candidate"),
    follower: some(({ role, standing }) => role === "follower" && standing === "voter"),
    learner: some(({ standing }) => standing === "learner"),
    outsider: some(({ standing }) => standing === "outsider"),
    joint: some(({ membership }) => isJoint(membership)),
    paused: view.replicas.some(({ status }) => status === "paused"),
    clock_stalled: some((it) => it.stalled_until_us !== undefined),
    clock_rate: some((it) => it.clock_rate_ppm !== 1_000_000),
    crashed: view.replicas.some(({ status }) => status === "crashed"),
    votes: some(({ role }) => role === "candidate" || role === "pre_candidate"),
    lease: some((it) => it.lease_until_us !== undefined),
    handover: some((it) => it.handing_over_to !== undefined),
    waiting: some((it) => it.waiting_reads + it.waiting_requests > 0),
    receiving: some((it) => it.receiving),
    disk_corrupt: view.replicas.some(({ corrupt }) => corrupt),
    election_timer: some(({ role }) => role !== "leader"),
    named: Boolean(line?.caption || line?.names?.length),
    entry_committed: some((it) => it.commit_index > 0),
    entry_uncommitted: some((it) => it.log.last_index > it.commit_index),
    entry_not_durable: some((it) => it.log.last_index > it.durable_index),
    entry_noop: some((it) => it.log.terms.length > 0),
    entry_configuration: some((it) => it.membership.index >= it.log.first_index),
    compacted: some((it) => it.snapshot_index > 0),
    covered: some((it) => isWatched(it) && it.snapshot_index > 0),
    applied: some(isWatched),
    match_index: isLeader,
    next_index: isLeader,
    message_held: messages.some(({ held }) => held),
    message_duplicate: messages.some(({ duplicate }) => duplicate),
    message_lost: recent.some(({ what }) => flashKind(what) === "lost"),
    link_cut: view.cuts.some(isCut),
    link_cut_one_way: !view.cuts.every(isCut),
    link_clogged: view.clogs.length > 0,
  };
  const others = (Object.keys(there) as OtherKind[]).filter((kind) => there[kind]);
  return new Set([...messages.map(({ kind }) => kind), ...others]);
}
