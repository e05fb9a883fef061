/**
 * One record for each kind of action: how it is told, how much it matters, and where it is
 * in a menu. A new action is a compile error until it has one; its place here is its
 * place in the menus.
 */
import words from "../../../src/text/en/actions.json" with { type: "json" };
import counts from "../../../src/text/en/counts.json" with { type: "json" };
import type {
  Action,
  ClientView,
  Protocol,
  ReplicaView,
  Target,
  Timers,
  UnfinishedWrite,
  View,
} from "../../pkg/raftarium.js";
import type { InFlight } from "../core/in-flight.js";
import { type Payload, payloadOf, type Tag, tagOf } from "../core/match.js";
import { configurationOf, type Place, placed, placeIn, wishOf } from "../core/membership.js";
import { PERSON } from "../core/person.js";
import {
  clientName,
  count,
  duration,
  listed,
  membershipText,
  operationText,
  rateText,
  readsText,
  replicaName,
  replicaNames,
  sentenceCase,
} from "./names.js";
import { counted, say } from "./say.js";

/**
 * How much something matters: 2 is announced at once, 1 is listed, 0 is background noise,
 * listed only for those who ask for everything.
 */
export type Weight = 0 | 1 | 2;

/** A line of a menu that does something to the world. */
export interface ActionItem {
  label: string;
  /** What is shown of the label; all of it unless given. */
  short?: string;
  action: Action;
  group: MenuGroup;
  /** What comes of it, in a sentence. */
  what: string;
}

/** The groups of a menu's lines, by what they are done to; in this order. */
export type MenuGroup = string;
const GROUPS: readonly MenuGroup[] = [
  words.group_machine,
  words.group_clock,
  words.group_network,
  words.group_cluster,
  words.group_log,
  words.group_message,
  words.group_client,
  words.group_next_request,
];

/** A line as its record has it. */
type Line = Pick<ActionItem, "label" | "short" | "action">;

/** The subjects of menus, with the data that their lines may depend on. */
interface Subjects {
  replica: { replica: ReplicaView; view: View; selected: readonly number[] };
  message: InFlight;
  /** One link, in both directions; `isCut` and `isClogged` tell the state of one. */
  link: { ways: readonly Way[]; isCut(way: Way): boolean; isClogged(way: Way): boolean };
  client: { client: ClientView; view: View };
}

interface Way {
  from: number;
  to: number;
}

interface ActionRecord<Data> {
  /** The sentence for it; it may lack its capital. */
  told(data: Data): string;
  /** 2 unless given. */
  weight?(data: Data): Weight;
  /** It goes on all the time, and is no part of the plot of a recording. */
  routine?: true;
  /** Its lines in the menu of a subject. */
  menu?: { readonly [Kind in keyof Subjects]?: (on: Subjects[Kind]) => Line[] } & {
    readonly group: MenuGroup;
    readonly what: string;
  };
}

/** How far a clock jumps from the menu, and how long it stalls. */
const JUMP_TICKS = 10;
const STALL_US = 1_000_000;
/** How long the next message on a link is held from the menu. */
const HOLD_US = 200_000;

/** The fate of the write under way. */
const CRASHES: Record<UnfinishedWrite, string> = {
  lost: "",
  torn: words.crash_torn,
  kept: words.crash_kept,
};

const PARTITION = words.partition_what;

const TARGETS: Record<Exclude<Target, number>, string> = {
  leader: words.some_leader,
  follower: words.some_follower,
  candidate: words.some_candidate,
  crashed: words.some_crashed,
  paused: words.some_paused,
  any: words.some_replica,
};

/** The requests to the leader to change the place of a replica. */
const PLACES: Record<Place, string> = {
  voter: words.make_voter_line,
  learner: words.make_learner_line,
  outsider: words.make_outsider_line,
};

const ACTIONS: { readonly [Kind in Tag<Action>]: ActionRecord<Payload<Action, Kind>> } = {
  // --- to a replica ---
  restart: {
    told: ({ replica }) => say(words.restart, { replica: targetName(replica) }),
    menu: {
      group: words.group_machine,
      what: words.restart_what,
      replica: ({ replica: { id, status, corrupt } }) =>
        only(status === "crashed" && !corrupt, words.restart_line, { restart: { replica: id } }),
    },
  },
  corrupt: {
    told: ({ replica }) => say(words.corrupt, { replica: targetName(replica) }),
    menu: {
      group: words.group_machine,
      what: words.corrupt_what,
      replica: ({ replica: { id, status, corrupt } }) =>
        only(status === "crashed" && !corrupt, words.corrupt_line, { corrupt: { replica: id } }),
    },
  },
  format: {
    told: ({ replica }) => say(words.format, { replica: targetName(replica) }),
    menu: {
      group: words.group_machine,
      what: words.format_what,
      replica: ({ replica: { id, status } }) =>
        only(status === "crashed", words.format_line, { format: { replica: id } }),
    },
  },
  crash: {
    told: ({ replica, write }) =>
      say(words.crash, { replica: targetName(replica), write: CRASHES[write ?? "lost"] }),
    menu: {
      group: words.group_machine,
      what: words.crash_what,
      replica: ({ replica: { id, status, writing } }) => [
        ...only(status !== "crashed", words.crash_line, { crash: { replica: id } }),
        ...only(status !== "crashed" && writing, words.power_cut_line, {
          crash: { replica: id, write: "torn" },
        }),
      ],
    },
  },
  pause: {
    told: ({ replica }) => say(words.pause, { replica: targetName(replica) }),
    menu: {
      group: words.group_machine,
      what: words.pause_what,
      replica: ({ replica: { id, status } }) =>
        only(status === "running", words.pause_line, { pause: { replica: id } }),
    },
  },
  resume: {
    told: ({ replica }) => say(words.resume, { replica: targetName(replica) }),
    menu: {
      group: words.group_machine,
      what: words.resume_what,
      replica: ({ replica: { id, status } }) =>
        only(status === "paused", words.resume_line, { resume: { replica: id } }),
    },
  },
  forget_vote: {
    told: ({ replica }) => say(words.forget_vote, { replica: targetName(replica) }),
    menu: {
      group: words.group_machine,
      what: words.forget_vote_what,
      replica: ({ replica: { id, voted_for, corrupt } }) =>
        only(voted_for !== undefined && !corrupt, words.forget_vote_line, {
          forget_vote: { replica: id },
        }),
    },
  },
  lose_entries: {
    told: ({ replica, count }) => say(words.lose_entries, { replica: targetName(replica), count }),
    menu: {
      group: words.group_machine,
      what: words.lose_entries_what,
      replica: ({ replica: { id, log, snapshot_index, corrupt } }) =>
        only(log.last_index > snapshot_index && !corrupt, words.lose_entries_line, {
          lose_entries: { replica: id, count: 1 },
        }),
    },
  },
  time_out: {
    told: ({ replica }) => say(words.time_out, { replica: targetName(replica) }),
    menu: {
      group: words.group_clock,
      what: words.time_out_what,
      replica: ({ replica: { id, status, role } }) =>
        only(status === "running" && role !== "leader", words.time_out_line, {
          time_out: { replica: id },
        }),
    },
  },
  take_snapshot: {
    told: ({ replica }) => say(words.take_snapshot, { replica: targetName(replica) }),
    menu: {
      group: words.group_log,
      what: words.take_snapshot_what,
      replica: ({ replica: { id, status } }) =>
        only(status === "running", words.take_snapshot_line, { take_snapshot: { replica: id } }),
    },
  },
  jump_clock: {
    told: ({ replica, ticks }) =>
      say(words.jump_clock, { replica: targetName(replica), ticks: counted(counts.ticks, ticks) }),
    menu: {
      group: words.group_clock,
      what: words.jump_clock_what,
      replica: ({ replica: { id, status } }) =>
        only(status === "running", say(words.jump_clock_line, { ticks: JUMP_TICKS }), {
          jump_clock: { replica: id, ticks: JUMP_TICKS },
        }),
    },
  },
  stall_clock: {
    told: ({ replica, for_us }) =>
      say(words.stall_clock, { replica: targetName(replica), time: duration(for_us) }),
    menu: {
      group: words.group_clock,
      what: words.stall_clock_what,
      replica: ({ replica: { id, status } }) =>
        only(status === "running", say(words.stall_clock_line, { time: duration(STALL_US) }), {
          stall_clock: { replica: id, for_us: STALL_US },
        }),
    },
  },
  set_clock: {
    told: ({ replica, rate_ppm }) =>
      say(words.set_clock, { replica: targetName(replica), rate: rateText(rate_ppm) }),
  },
  tick: { told: ({ replica }) => say(words.tick, { replica: targetName(replica) }) },
  persist: { told: ({ replica }) => say(words.persist, { replica: targetName(replica) }) },

  // --- to the membership and the leadership ---
  transfer_leadership: {
    told: ({ to }) =>
      to === undefined ? words.hand_over : say(words.hand_over_to, { to: targetName(to) }),
    menu: {
      group: words.group_cluster,
      what: words.transfer_leadership_what,
      replica: ({ replica: { id }, view }) => {
        if (id === view.leader) {
          const action = { transfer_leadership: { to: undefined } };
          return [{ label: words.hand_over_line, action }];
        }
        const votes = configurationOf(view)?.voters.includes(id) ?? false;
        return only(view.leader !== undefined && votes, words.hand_over_to_line, {
          transfer_leadership: { to: id },
        });
      },
    },
  },
  change_membership: {
    told: ({ voters, learners }) =>
      say(words.change_membership, { membership: membersText(voters, learners ?? []) }),
    menu: {
      group: words.group_cluster,
      what: words.change_membership_what,
      replica: ({ replica: { id }, view }) => {
        const membership = configurationOf(view);
        if (view.leader === undefined || !membership) {
          return [];
        }
        const wish = wishOf(membership);
        return (Object.keys(PLACES) as Place[])
          .filter((place) => place !== placeIn(wish, id))
          .map((place) => ({
            label: PLACES[place],
            action: { change_membership: placed(wish, id, place) },
          }));
      },
    },
  },

  // --- to the network ---
  isolate: {
    told: ({ replica }) => say(words.isolate, { replica: targetName(replica) }),
    menu: {
      group: words.group_network,
      what: words.isolate_what,
      replica: ({ replica: { id }, view }) =>
        only(cutsOf(id, view) < 2 * (view.replicas.length - 1), words.isolate_line, {
          isolate: { replica: id },
        }),
    },
  },
  rejoin: {
    told: ({ replica }) => say(words.rejoin, { replica: targetName(replica) }),
    menu: {
      group: words.group_network,
      what: words.rejoin_what,
      replica: ({ replica: { id }, view }) =>
        only(cutsOf(id, view) > 0, words.rejoin_line, { rejoin: { replica: id } }),
    },
  },
  partition: {
    told: ({ groups }) => {
      const names = groups.map((group) => listed(group.map(targetName)));
      return say(words.partition, {
        groups: names.join(" | "),
        rest: groups.length === 1 ? words.partition_rest : "",
      });
    },
    menu: {
      group: words.group_network,
      what: PARTITION,
      replica: ({ replica: { id }, view, selected }) =>
        selected.includes(id) && selected.length < view.replicas.length
          ? [partitionItem(selected)]
          : [],
    },
  },
  cut: {
    told: ({ from, to, both }) =>
      say(words.cut, { from: targetName(from), to: targetName(to), both: bothWays(both) }),
    menu: {
      group: words.group_network,
      what: words.cut_what,
      link: ({ ways, isCut }) => [
        ...ways
          .filter((way) => !isCut(way))
          .map((way) => ({
            label: say(words.cut_line, { way: arrow(way) }),
            action: { cut: { ...way, both: false } },
          })),
        ...bothItem(words.cut_both_line, ways, !ways.every(isCut), (way) => ({
          cut: { ...way, both: true },
        })),
      ],
    },
  },
  heal: {
    told: ({ from, to, both }) =>
      say(words.heal, { from: targetName(from), to: targetName(to), both: bothWays(both) }),
    menu: {
      group: words.group_network,
      what: words.heal_what,
      link: ({ ways, isCut }) => [
        ...ways.filter(isCut).map((way) => ({
          label: say(words.heal_line, { way: arrow(way) }),
          action: { heal: { ...way, both: false } },
        })),
        ...bothItem(words.heal_both_line, ways, ways.some(isCut), (way) => ({
          heal: { ...way, both: true },
        })),
      ],
    },
  },
  heal_all: { told: () => words.heal_all },
  clog: {
    told: ({ from, to, both }) =>
      say(words.clog, { from: targetName(from), to: targetName(to), both: bothWays(both) }),
    menu: {
      group: words.group_network,
      what: words.clog_what,
      link: ({ ways, isClogged }) =>
        ways
          .filter((way) => !isClogged(way))
          .map((way) => ({
            label: say(words.clog_line, { way: arrow(way) }),
            action: { clog: { ...way, both: false } },
          })),
    },
  },
  unclog: {
    told: ({ from, to, both }) =>
      say(words.unclog, { from: targetName(from), to: targetName(to), both: bothWays(both) }),
    menu: {
      group: words.group_network,
      what: words.unclog_what,
      link: ({ ways, isClogged }) =>
        ways.filter(isClogged).map((way) => ({
          label: say(words.unclog_line, { way: arrow(way) }),
          action: { unclog: { ...way, both: false } },
        })),
    },
  },
  set_network: {
    told: () => words.set_network,
  },
  set_link: {
    told: ({ from, to }) => say(words.set_link, { from: targetName(from), to: targetName(to) }),
  },
  set_client_network: {
    told: () => words.set_client_network,
  },

  // --- to a message ---
  drop: {
    told: ({ message }) => say(words.drop, { message: count(message) }),
    menu: {
      group: words.group_message,
      what: words.drop_what,
      message: ({ id }) => [{ label: words.drop_line, action: { drop: { message: id } } }],
    },
  },
  duplicate: {
    told: ({ message }) => say(words.duplicate, { message: count(message) }),
    menu: {
      group: words.group_message,
      what: words.duplicate_what,
      message: ({ id }) => [
        { label: words.duplicate_line, action: { duplicate: { message: id } } },
      ],
    },
  },
  deliver: {
    told: ({ message }) => say(words.deliver, { message: count(message) }),
    menu: {
      group: words.group_message,
      what: words.deliver_what,
      message: ({ id }) => [{ label: words.deliver_line, action: { deliver: { message: id } } }],
    },
  },
  hold: {
    told: ({ message }) => say(words.hold, { message: count(message) }),
    menu: {
      group: words.group_message,
      what: words.hold_what,
      message: ({ id, held }) => only(!held, words.hold_line, { hold: { message: id } }),
    },
  },
  release: {
    told: ({ message }) => say(words.release, { message: count(message) }),
    menu: {
      group: words.group_message,
      what: words.release_what,
      message: ({ id, held }) => only(held, words.release_line, { release: { message: id } }),
    },
  },

  hold_next: {
    told: ({ from, to, for_us }) =>
      say(words.hold_next, { from: targetName(from), to: targetName(to), time: duration(for_us) }),
    menu: {
      group: words.group_message,
      what: words.hold_next_what,
      link: ({ ways }) =>
        ways.map((way) => ({
          label: say(words.hold_next_line, { way: arrow(way) }),
          action: { hold_next: { ...way, for_us: HOLD_US } },
        })),
    },
  },

  // --- to a client ---
  request: {
    told: ({ client = PERSON, operation, reads }) => {
      const way = reads === undefined ? "" : `, ${readsText(reads)}`;
      return client === PERSON
        ? say(words.you_request, { operation: operationText(operation), reads: way })
        : say(words.request, {
            client: clientName(client),
            operation: operationText(operation),
            reads: way,
          });
    },
    weight: () => 1,
    routine: true,
  },
  leave: {
    told: ({ client }) =>
      client === PERSON ? words.you_leave : say(words.leave, { client: clientName(client) }),
    menu: {
      group: words.group_client,
      what: words.leave_what,
      client: ({ client: { id, away } }) =>
        only(!away, words.leave_line, { leave: { client: id } }),
    },
  },
  return: {
    told: ({ client }) =>
      client === PERSON ? words.you_return : say(words.return, { client: clientName(client) }),
    menu: {
      group: words.group_client,
      what: words.return_what,
      client: ({ client: { id, away } }) =>
        only(away, words.return_line, { return: { client: id } }),
    },
  },
  mislead: {
    told: ({ client, replica }) =>
      say(words.mislead, { client: clientName(client), replica: targetName(replica) }),
    weight: ({ client }) => (client === PERSON ? 2 : 0),
    routine: true,
    menu: {
      group: words.group_next_request,
      what: words.mislead_what,
      client: ({ client: { id }, view }) =>
        view.replicas.map((replica) => ({
          label: say(words.mislead_line, { replica: replicaName(replica.id) }),
          short: replicaName(replica.id),
          action: { mislead: { client: id, replica: replica.id } },
        })),
    },
  },
  wake: {
    told: ({ client }) =>
      client === PERSON ? words.you_wake : say(words.wake, { client: clientName(client) }),
  },
  offer: { told: () => words.offer },

  // --- to the settings ---
  set_disk: {
    told: ({ replica }) =>
      replica === undefined
        ? words.set_disks
        : say(words.set_disk, { replica: targetName(replica) }),
  },
  set_protocol: {
    told: ({ replica, protocol }) =>
      replica === undefined
        ? say(words.set_protocols, { protocol: protocolText(protocol) })
        : say(words.set_protocol, {
            replica: replicaName(replica),
            protocol: protocolText(protocol),
          }),
  },
  set_timing: {
    told: ({ replica, timing }) =>
      replica === undefined
        ? say(words.set_timings, { timing: timersText(timing) })
        : say(words.set_timing, { replica: replicaName(replica), timing: timersText(timing) }),
  },
  set_snapshots: {
    told: ({ snapshots: { every_entries = 0 } }) =>
      every_entries === 0
        ? words.set_no_snapshots
        : say(words.set_snapshots, { entries: counted(counts.entries, every_entries) }),
  },
  set_workload: {
    told: ({ workload: { operations_per_second } }) =>
      say(words.set_workload, { requests: counted(counts.requests, operations_per_second ?? 0) }),
    routine: true,
  },
  reseed: { told: ({ seed }) => say(words.reseed, { seed: String(seed) }) },
};

/** An action as a sentence. */
export function actionText(action: Action): string {
  return sentenceCase(recordOf(action).told(payloadOf(action)));
}

/** How much it matters that an action is done. */
export function actionWeight(action: Action): Weight {
  return recordOf(action).weight?.(payloadOf(action)) ?? 2;
}

/** Whether an action goes on all the time, and is no part of the plot of a recording. */
export function isRoutine(action: Action): boolean {
  return recordOf(action).routine ?? false;
}

/** All that can be done to a subject, as the lines of its menu. */
export function actionItems<Kind extends keyof Subjects>(
  kind: Kind,
  on: Subjects[Kind],
): ActionItem[] {
  const records: readonly ActionRecord<unknown>[] = Object.values(ACTIONS);
  return records
    .flatMap(({ menu }) =>
      ((menu?.[kind] as ((on: Subjects[Kind]) => Line[]) | undefined)?.(on) ?? []).map((line) => ({
        ...line,
        group: menu?.group ?? words.group_machine,
        what: menu?.what ?? "",
      })),
    )
    .sort((a, b) => GROUPS.indexOf(a.group) - GROUPS.indexOf(b.group));
}

/** The selected replicas in one group, the rest in another. */
export function partitionItem(selected: readonly number[]): ActionItem {
  return {
    label: say(words.partition_line, { replicas: replicaNames(selected) }),
    action: { partition: { groups: [[...selected]] } },
    group: words.group_network,
    what: PARTITION,
  };
}

function recordOf(action: Action): ActionRecord<unknown> {
  return ACTIONS[tagOf(action)];
}

/** A line of a menu under a condition. */
function only(condition: boolean, label: string, action: Action): Line[] {
  return condition ? [{ label, action }] : [];
}

/** A line about both directions of a link under a condition. */
function bothItem(
  label: string,
  [way]: readonly Way[],
  condition: boolean,
  action: (way: Way) => Action,
): Line[] {
  return way ? only(condition, label, action(way)) : [];
}

/** How many ways to and from a replica are cut. */
function cutsOf(id: number, { cuts }: View): number {
  return cuts.filter(({ from, to }) => from === id || to === id).length;
}

function targetName(target: Target): string {
  return typeof target === "number" ? replicaName(target) : TARGETS[target];
}

function arrow({ from, to }: Way): string {
  return `${replicaName(from)} → ${replicaName(to)}`;
}

function bothWays(both: boolean | undefined): string {
  return both ? words.both_ways : "";
}

function membersText(voters: readonly number[], learners: readonly number[]): string {
  return membershipText({
    index: 0,
    voters: [...voters],
    outgoing: [],
    learners: [...learners],
    wish: undefined,
  });
}

function protocolText({ pre_vote, check_quorum, replication, reads }: Protocol): string {
  const parts = [
    pre_vote ? words.with_pre_vote : words.without_pre_vote,
    check_quorum ? words.with_check_quorum : words.without_check_quorum,
    replication === "quorum_first" ? words.quorum_first : words.all_at_once,
    say(words.with_reads, { reads: readsText(reads ?? { log: {} }) }),
  ];
  return parts.join(", ");
}

function timersText({
  heartbeat_ticks = 1,
  election_timeout_ticks_min: min = 0,
  election_timeout_ticks_max: max = 0,
}: Timers): string {
  return say(words.timers, { min, max, ticks: counted(counts.ticks, heartbeat_ticks) });
}
