/**
 * Describes actions in sentences, and rates their importance. A new action is a compile error until
 * it has a sentence.
 */
import words from "../../../../src/text/en/actions.json" with { type: "json" };
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import type {
  Action,
  Latency,
  LinkQuality,
  MessageSummary,
  Protocol,
  Ratio,
  ReplicaView,
  Target,
  Timers,
} from "../../../pkg/raftarium.js";
import { type Cases, match } from "../wasm/match.js";
import { PERSON } from "../wasm/person.js";
import { percentOf } from "../wasm/ratio.js";
import { flawTitle, NO_OPENING_NO_OP } from "./flaws.js";
import { messageName } from "./messages.js";
import {
  clientName,
  duration,
  endpointName,
  listed,
  membershipText,
  operationText,
  rateText,
  readsText,
  replicaName,
  sentenceCase,
} from "./names.js";
import { counted, joined, say } from "./say.js";
import { rangeOf } from "./timing.js";

/**
 * The importance of an event: 2 is listed and rare, 1 is listed but frequent, and 0
 * is listed only if the user asks for all events.
 */
export type Weight = 0 | 1 | 2;

const sentences = (message: string): Cases<Action, string> => ({
  // --- to a replica ---
  restart: ({ replica }) => say(words.restart, { replica: targetName(replica) }),
  corrupt: ({ replica }) => say(words.corrupt, { replica: targetName(replica) }),
  format: ({ replica }) => say(words.format, { replica: targetName(replica) }),
  crash: ({ replica, write }) =>
    say(write === "torn" ? words.crash_torn : write === "kept" ? words.crash_kept : words.crash, {
      replica: targetName(replica),
    }),
  pause: ({ replica }) => say(words.pause, { replica: targetName(replica) }),
  resume: ({ replica }) => say(words.resume, { replica: targetName(replica) }),
  forget_vote: ({ replica }) => say(words.forget_vote, { replica: targetName(replica) }),
  lose_entries: ({ replica, count }) =>
    say(words.lose_entries, { replica: targetName(replica), count }),
  time_out: ({ replica }) => say(words.time_out, { replica: targetName(replica) }),
  heartbeat: ({ replica }) => say(words.heartbeat, { replica: targetName(replica) }),
  take_snapshot: ({ replica }) => say(words.take_snapshot, { replica: targetName(replica) }),
  jump_clock: ({ replica, ticks }) =>
    say(words.jump_clock, { replica: targetName(replica), ticks: counted(counts.ticks, ticks) }),
  stall_clock: ({ replica, for_us }) =>
    say(words.stall_clock, { replica: targetName(replica), time: duration(for_us) }),
  set_clock: ({ replica, rate_ppm }) =>
    say(words.set_clock, { replica: targetName(replica), rate: rateText(rate_ppm) }),
  tick: ({ replica }) => say(words.tick, { replica: targetName(replica) }),
  persist: ({ replica }) => say(words.persist, { replica: targetName(replica) }),

  // --- to the membership and the leadership ---
  transfer_leadership: ({ to }) =>
    to === undefined ? words.hand_over : say(words.hand_over_to, { to: targetName(to) }),
  change_membership: ({ voters, learners = [] }) =>
    say(words.change_membership, {
      membership: membershipText({ voters, learners, outgoing: [] }),
    }),

  // --- to the network ---
  isolate: ({ replica }) => say(words.isolate, { replica: targetName(replica) }),
  rejoin: ({ replica }) => say(words.rejoin, { replica: targetName(replica) }),
  partition: ({ groups }) => {
    const names = groups.map((group) => listed(group.map(targetName)));
    const [group = ""] = names;
    return names.length > 1
      ? say(words.partition_many, { groups: joined("clauses", names) })
      : say(words.partition_one_group, { group });
  },
  cut: ({ from, to, both }) =>
    say(both ? words.cut_both : words.cut, { from: targetName(from), to: targetName(to) }),
  heal: ({ from, to, both }) =>
    say(both ? words.heal_both : words.heal, { from: targetName(from), to: targetName(to) }),
  heal_all: () => words.heal_all,
  clog: ({ from, to, both }) =>
    say(both ? words.clog_both : words.clog, { from: targetName(from), to: targetName(to) }),
  unclog: ({ from, to, both }) =>
    say(both ? words.unclog_both : words.unclog, { from: targetName(from), to: targetName(to) }),
  set_network: ({ quality }) => qualityText(words.set_network, quality),
  set_link: ({ from, to, quality }) => {
    const link = { from: targetName(from), to: targetName(to) };
    return quality ? qualityText(say(words.set_link, link), quality) : say(words.reset_link, link);
  },
  set_client_network: ({ quality }) => qualityText(words.set_client_network, quality),

  // --- to a message ---
  drop: () => say(words.drop, { message }),
  deliver_all: () => words.deliver_all,
  drop_all: () => words.drop_all,
  duplicate: () => say(words.duplicate, { message }),
  deliver: () => say(words.deliver, { message }),
  hold: () => say(words.hold, { message }),
  release: () => say(words.release, { message }),

  hold_next: ({ from, to, for_us }) =>
    say(words.hold_next, { from: targetName(from), to: targetName(to), time: duration(for_us) }),

  // --- to a client ---
  request: ({ client, operation, reads, to, new_client }) => {
    const request = joined("phrases", [operationText(operation), reads && readsText(reads)]);
    const replica = to && targetName(to);
    if (!new_client && (client ?? PERSON) === PERSON) {
      return replica
        ? say(words.you_request_at, { replica, request })
        : say(words.you_request, { request });
    }
    const sender = client ? clientName(client) : words.further_client;
    return replica
      ? say(words.request_at, { client: sender, replica, request })
      : say(words.request, { client: sender, request });
  },
  leave: ({ client }) =>
    client === PERSON ? words.you_leave : say(words.leave, { client: clientName(client) }),
  return: ({ client }) =>
    client === PERSON ? words.you_return : say(words.return, { client: clientName(client) }),
  mislead: ({ client, replica }) =>
    say(words.mislead, { client: clientName(client), replica: targetName(replica) }),
  wake: ({ client }) =>
    client === PERSON ? words.you_wake : say(words.wake, { client: clientName(client) }),
  offer: () => words.offer,

  // --- to the settings ---
  set_disk: ({ replica, disk: { write_latency = { fixed: { us: 0 } } } }) =>
    replica === undefined
      ? say(words.set_disks_latency, { latency: latencyText(write_latency) })
      : say(words.set_disk_latency, {
          replica: targetName(replica),
          latency: latencyText(write_latency),
        }),
  set_protocol: ({ replica, protocol }) =>
    replica === undefined
      ? say(words.set_protocols, { protocol: protocolText(protocol) })
      : say(words.set_protocol, {
          replica: replicaName(replica),
          protocol: protocolText(protocol),
        }),
  set_timing: (change) => timingText(change, undefined),
  set_snapshots: ({ snapshots: { every_entries = 0 } }) =>
    every_entries === 0
      ? words.set_no_snapshots
      : say(words.set_snapshots, { entries: counted(counts.entries, every_entries) }),
  set_workload: ({ workload: { operations_per_second } }) =>
    operations_per_second
      ? say(words.set_workload, { requests: counted(counts.requests, operations_per_second) })
      : words.set_no_workload,
  break_rule: ({ flaw }) => say(words.break_rule, { flaw: flawTitle(flaw) }),
  mend_rule: ({ flaw }) =>
    flaw === NO_OPENING_NO_OP
      ? words.no_ops_begin
      : say(words.mend_rule, { flaw: flawTitle(flaw) }),
  set_stopped_by: ({ stopped_by: names }) => {
    if (!names) {
      return words.stop_at_any;
    }
    return names.length === 0 ? words.stop_at_none : say(words.stop_at, { names: listed(names) });
  },
  reseed: ({ seed }) => say(words.reseed, { seed: String(seed) }),
});

/**
 * Returns an action as a sentence. Timeouts are in milliseconds if the length of a tick is given, else in ticks.
 * `named` is the message to which the action applies, if it is known.
 */
export function actionText(action: Action, tickUs?: number, named?: MessageSummary): string {
  const message = named
    ? say(words.named_message, {
        message: messageName(named.kind),
        from: endpointName(named.from),
        to: endpointName(named.to),
      })
    : words.some_message;
  return sentenceCase(
    "set_timing" in action
      ? timingText(action.set_timing, tickUs)
      : match(action, sentences(message)),
  );
}

/** Returns the importance of an action. */
export function actionWeight(action: Action): Weight {
  if ("mislead" in action && action.mislead.client !== PERSON) {
    return 0;
  }
  return "request" in action ? 1 : 2;
}

/**
 * True if the action is a client request, misleads a client or sets the workload. Such actions are
 * not notable steps of a recording.
 */
export function isRoutine(action: Action): boolean {
  return "request" in action || "mislead" in action || "set_workload" in action;
}

function targetName(target: Target): string {
  return typeof target === "number"
    ? replicaName(target)
    : words[target === "any" ? "some_replica" : (`some_${target}` as const)];
}

function protocolText({ pre_vote, check_quorum, replication, reads }: Protocol): string {
  const parts = [
    pre_vote ? words.with_pre_vote : words.without_pre_vote,
    check_quorum ? words.with_check_quorum : words.without_check_quorum,
    replication === "quorum_first" ? words.quorum_first : words.all_at_once,
    say(words.with_reads, { reads: readsText(reads ?? { log: {} }) }),
  ];
  return listed(parts);
}

function timingText(
  { replica, timing }: { replica?: number | undefined; timing: Timers },
  tickUs: number | undefined,
): string {
  const {
    heartbeat_ticks: heartbeat = 1,
    election_timeout_ticks_min: min = 0,
    election_timeout_ticks_max: max = 0,
  } = timing;
  const length = (ticks: number) =>
    tickUs === undefined ? counted(counts.ticks, ticks) : duration(ticks * tickUs);
  const timers = say(min === max ? words.timers_fixed : words.timers_random, {
    min: length(min),
    max: length(max),
    heartbeat: length(heartbeat),
  });
  return replica === undefined
    ? say(words.set_timings, { timing: timers })
    : say(words.set_timing, { replica: replicaName(replica), timing: timers });
}

/**
 * Returns a sentence that describes a network's latency, loss, duplication and reordering.
 * `messages` is the sentence's subject, which names the affected messages.
 */
function qualityText(messages: string, quality: LinkQuality): string {
  const { latency, loss = 0, duplication = 0, reordering = 0 } = quality;
  if (percentOf(loss) === 100) {
    return say(words.all_lost, { messages });
  }
  const share = (text: string, ratio: Ratio) =>
    percentOf(ratio) > 0 ? [say(text, { percent: percentOf(ratio) })] : [];
  const effects = [
    ...(percentOf(loss) > 0 ? share(words.some_lost, loss) : [words.none_lost]),
    ...share(words.some_duplicated, duplication),
    ...share(words.some_reordered, reordering),
  ];
  return latency
    ? say(words.quality, { messages, latency: latencyText(latency), effects: listed(effects) })
    : say(words.quality_without_latency, { messages, effects: listed(effects) });
}

function latencyText(latency: Latency): string {
  const { minUs, maxUs } = rangeOf(latency);
  return minUs === maxUs
    ? duration(minUs)
    : say(words.latency_range, { min: duration(minUs), max: duration(maxUs) });
}

/** Says what a replica's snapshot covers, and why its log may still show those entries. */
export function snapshotText({ snapshot_index: index, log }: ReplicaView): string {
  const keeps = log.first_index <= index && words.snapshot_keeps;
  return joined("sentences", [say(words.snapshot_covers, { index }), keeps]);
}
