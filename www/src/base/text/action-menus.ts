/** Builds the ordered menu items for the actions on a replica, a link, a message or a client. */
import words from "../../../../src/text/en/actions.json" with { type: "json" };
import byHand from "../../../../src/text/en/by-hand.json" with { type: "json" };
import type { Action, ClientView, LinkView, ReplicaView, View } from "../../../pkg/raftarium.js";
import type { InFlight } from "../wasm/in-flight.js";
import {
  configurationOf,
  type Place,
  placed,
  placeIn,
  targetMembersOf,
} from "../wasm/membership.js";
import { duration, replicaName, replicaNames } from "./names.js";
import { say } from "./say.js";

/** A menu item that applies an action to the world. */
export interface ActionItem {
  label: string;
  /** A short text that is displayed instead of the label. Screen readers still get the label. */
  short?: string;
  /** The verb alone, for a link's menu, which shows the direction separately. */
  verb?: string;
  /** The receiving end, if the action affects only one direction of a link. */
  towards?: number | undefined;
  action: Action;
  /** The same action for a link's other direction, if no single action covers both. */
  reverse?: Action | undefined;
  /** The heading under which the item is listed. */
  group: string;
  /** A sentence that describes the action's effect. */
  what: string;
}

type Line = Omit<ActionItem, "group">;

/** The size of a clock jump and the length of a clock stall that the menu applies. */
const JUMP_TICKS = 10;
const STALL_US = 1_000_000;
/** The time for which the menu's action holds the next message on a link. */
const HOLD_US = 200_000;

/** The labels of the items that ask the leader to change a replica's membership status. */
const PLACES: readonly Place[] = ["voter", "learner", "outsider"];

export function replicaActions(
  replica: ReplicaView,
  view: View,
  selected: readonly number[],
): ActionItem[] {
  const { id, status, role, corrupt, writing, voted_for, log, snapshot_index } = replica;
  const it = { replica: id };
  const running = status === "running";
  const crashed = status === "crashed";
  const { clocks, links } = view.offers;
  const cuts = view.cuts.filter(({ from, to }) => from === id || to === id).length;
  const isolated = cuts >= 2 * (view.replicas.length - 1);
  const jump = say(words.jump_clock_line, { ticks: JUMP_TICKS });
  const stall = say(words.stall_clock_line, { time: duration(STALL_US) });
  return [
    ...under(words.group_machine, [
      crashed && !corrupt && line(words.restart_line, words.restart_what, { restart: it }),
      crashed && !corrupt && line(words.corrupt_line, words.corrupt_what, { corrupt: it }),
      crashed && line(words.format_line, words.format_what, { format: it }),
      !crashed && line(words.crash_line, words.crash_what, { crash: it }),
      !crashed &&
        writing &&
        line(words.power_cut_line, words.crash_what, { crash: { ...it, write: "torn" } }),
      running && line(words.pause_line, words.pause_what, { pause: it }),
      status === "paused" && line(words.resume_line, words.resume_what, { resume: it }),
      voted_for !== undefined &&
        !corrupt &&
        line(words.forget_vote_line, words.forget_vote_what, { forget_vote: it }),
      log.last_index > snapshot_index &&
        !corrupt &&
        line(words.lose_entries_line, words.lose_entries_what, {
          lose_entries: { ...it, count: 1 },
        }),
    ]),
    ...under(words.group_clock, [
      running &&
        role !== "leader" &&
        line(words.time_out_line, words.time_out_what, { time_out: it }),
      running &&
        role === "leader" &&
        !clocks &&
        line(byHand.heartbeat, words.heartbeat_what, { heartbeat: it }),
      running &&
        clocks &&
        line(jump, words.jump_clock_what, { jump_clock: { ...it, ticks: JUMP_TICKS } }),
      running &&
        clocks &&
        line(stall, words.stall_clock_what, { stall_clock: { ...it, for_us: STALL_US } }),
    ]),
    ...under(words.group_network, [
      !isolated && links && line(words.isolate_line, words.isolate_what, { isolate: it }),
      cuts > 0 && line(words.rejoin_line, words.rejoin_what, { rejoin: it }),
      links &&
        selected.includes(id) &&
        selected.length < view.replicas.length &&
        partitionItem(selected),
    ]),
    ...under(words.group_cluster, requestsToLeader(id, view)),
    ...under(words.group_log, [
      running && line(words.take_snapshot_line, words.take_snapshot_what, { take_snapshot: it }),
    ]),
  ];
}

/** Returns the menu items for a link: for both directions at once, and for each of them. */
export function linkActions({ from, to }: LinkView, view: View): ActionItem[] {
  const there = { from, to };
  const back = { from: to, to: from };
  return [...wayActions(view, there, back), ...wayActions(view, there), ...wayActions(view, back)];
}

/** Returns the menu items for one direction of a link, or with `back` for both. */
function wayActions({ cuts, clogs }: View, there: LinkView, back?: LinkView): ActionItem[] {
  const ways = back ? [there, back] : [there];
  const countIn = (links: readonly LinkView[]) =>
    ways.filter((way) => links.some((link) => link.from === way.from && link.to === way.to)).length;
  const [cut, clogged] = [countIn(cuts), countIn(clogs)];
  const link = { ...there, both: back !== undefined };
  const way = back
    ? words.both_directions
    : `${replicaName(there.from)} → ${replicaName(there.to)}`;
  const item = (name: "cut" | "heal" | "clog" | "unclog" | "hold_next", action: Action) => ({
    ...line(say(words[`${name}_line`], { way }), words[`${name}_what`], action),
    verb: words[`${name}_verb`],
    towards: back ? undefined : there.to,
  });
  const hold = (held: LinkView) => ({ hold_next: { ...held, for_us: HOLD_US } });
  return under(words.group_network, [
    cut < ways.length && item("cut", { cut: link }),
    cut > 0 && item("heal", { heal: link }),
    clogged < ways.length && item("clog", { clog: link }),
    clogged > 0 && item("unclog", { unclog: link }),
    { ...item("hold_next", hold(there)), reverse: back && hold(back) },
  ]);
}

export function messageActions({ id: message, held }: InFlight, view: View): ActionItem[] {
  const deliver = line(words.deliver_line, words.deliver_what, { deliver: { message } });
  // A message that only waits is usually delivered, and one that travels arrives by itself.
  return under(words.group_message, [
    !view.offers.links && deliver,
    line(words.drop_line, words.drop_what, { drop: { message } }),
    line(words.duplicate_line, words.duplicate_what, { duplicate: { message } }),
    view.offers.links && deliver,
    !held && view.offers.links && line(words.hold_line, words.hold_what, { hold: { message } }),
    held && line(words.release_line, words.release_what, { release: { message } }),
  ]);
}

export function clientActions({ id: client, away, current }: ClientView, view: View): ActionItem[] {
  const mislead = ({ id }: ReplicaView) => ({
    label: say(words.mislead_line, { replica: replicaName(id) }),
    short: replicaName(id),
    what: words.mislead_what,
    action: { mislead: { client, replica: id } },
  });
  return [
    ...under(words.group_client, [
      Boolean(!view.offers.clocks && current) &&
        !away &&
        line(byHand.time_out, words.wake_what, { wake: { client } }),
      !away && line(words.leave_line, words.leave_what, { leave: { client } }),
      away && line(words.return_line, words.return_what, { return: { client } }),
    ]),
    ...under(words.group_next_request, view.replicas.map(mislead)),
  ];
}

/** Returns the menu item that partitions the selected replicas from the others. */
export function partitionItem(selected: readonly number[]): Line {
  const label = say(words.partition_line, { replicas: replicaNames(selected) });
  return line(label, words.partition_what, { partition: { groups: [[...selected]] } });
}

/**
 * Returns the menu items that transfer leadership or change the membership. There are none without
 * a leader.
 */
function requestsToLeader(id: number, view: View): (Line | false)[] {
  const membership = configurationOf(view);
  if (view.leader === undefined || !membership) {
    return [];
  }
  const target = targetMembersOf(membership);
  const handOver = (label: string, to?: number) =>
    line(label, words.transfer_leadership_what, { transfer_leadership: { to } });
  const moveTo = (place: Place) =>
    line(words[`make_${place}_line`], words.change_membership_what, {
      change_membership: placed(target, id, place),
    });
  return [
    id === view.leader
      ? handOver(words.hand_over_line)
      : membership.voters.includes(id) && handOver(words.hand_over_to_line, id),
    ...PLACES.filter((place) => place !== placeIn(target, id)).map(moveTo),
  ];
}

function line(label: string, what: string, action: Action): Line {
  return { label, what, action };
}

/** Returns the applicable items under one heading, and drops the `false` values. */
function under(group: string, lines: readonly (Line | false)[]): ActionItem[] {
  return lines.flatMap((it) => (it ? { ...it, group } : []));
}
