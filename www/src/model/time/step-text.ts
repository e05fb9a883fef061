/** Makes the status line's text for a step by events: the event or its decision, and the variables that changed. */
import language from "../../../../src/text/en/language.json" with { type: "json" };
import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Decision, Notice, ReplicaDetail, TraceEvent } from "../../../pkg/raftarium.js";
import { decisionText, earlyStartText, isBroken } from "../../base/text/events/decisions.js";
import { actionIn, withNotices } from "../../base/text/events/journal.js";
import { arrivalText } from "../../base/text/events/next-event.js";
import { noticeText, noticeWeight } from "../../base/text/events/notices.js";
import { messageText } from "../../base/text/messages.js";
import { labelled, listed, replicaName } from "../../base/text/names.js";
import { counted, joined, say } from "../../base/text/say.js";
import { type Variable, variableName, variablesOf } from "../../base/text/variables.js";
import { findMessage, readMessages } from "../../base/wasm/in-flight.js";
import { type Tag, tagOf } from "../../base/wasm/match.js";
import { comparesLengths, type Rules } from "../../base/wasm/rules.js";
import type { RunningWorld } from "../world/running-world.js";

/** A step names this many changes, and counts the others. */
const NAMED_MAX = 3;

/** The notices that only repeat a kind of decision. */
const REPEATS: Partial<Record<Tag<TraceEvent>, Tag<Decision>>> = {
  election_started: "election",
  pre_vote_started: "election",
  committed: "commit",
  quorum_lost: "quorum",
  transfer: "transfer",
  log_kept: "keep",
  membership_asked: "change",
};

/** The variables that Figure 2 calls volatile, on all servers and on leaders. */
const VOLATILE = ["commitIndex", "lastApplied"];
const VOLATILE_ON_LEADERS = ["nextIndex[]", "matchIndex[]"];

/** The sentence for the event that was scheduled, and the notices of the event that occurred. */
export interface SteppedEvent {
  readonly due: string;
  readonly notices: readonly Notice[];
}

/** The replicas, and the messages in flight, before an event. */
export interface Before {
  readonly replicas: readonly ReplicaDetail[];
  readonly messages: Float64Array;
}

/** The new decisions of one replica, and its changed variables. */
interface Difference {
  readonly id: number;
  readonly decisions: readonly Decision[];
  readonly changes: readonly Variable[];
}

/** Returns the state of every replica, for a comparison after the step. */
export function readReplicas(run: RunningWorld): ReplicaDetail[] {
  return run.enter((world) => world.view().replicas.map(({ id }) => world.replica(id, 0)));
}

/** Describes an event and its first notable effect. */
export function eventText(run: RunningWorld, { due, notices }: SteppedEvent): string {
  const effect = effectsIn(notices)[0];
  return joined("sentences", [actionsText(run, notices) || due, effect && noticeText(effect)]);
}

/** Describes the event that has just ended a step, or the actions that the user has just applied. */
export function stepText(
  run: RunningWorld,
  { due, notices }: SteppedEvent,
  before: Before,
): string {
  const view = run.call("view");
  const replicas = differences(before.replicas, readReplicas(run), view.now_us);
  const { decider, first, reason, effects } = explanation(replicas, notices, view.rules);

  // A message that is delivered by hand passes any cut or clog. A direct put is told as one action.
  const [action, ...further] = notices.flatMap((notice) => actionIn(notice) ?? []);
  const isDelivery = action && "deliver" in action && further.length === 0;
  const delivered =
    isDelivery && !notices.some((notice) => "put" in notice)
      ? findMessage(before.messages, action.deliver.message)
      : undefined;
  // No decision says what the user or the scenario has done.
  const actions = !delivered && actionsText(run, notices);
  const event = delivered ? arrivalText(delivered, view) : due;
  // A decision on an older term does not say what kind of message has arrived.
  const cause = actions || ((!first || "older_term" in first) && event);

  const crashed = action && "crash" in action ? action.crash.replica : undefined;
  const wiped = before.replicas.find((replica) => replica.view.id === crashed);
  const changed = (decider ? [decider, ...replicas.filter((it) => it !== decider)] : replicas).map(
    ({ id, changes }) => ({
      id,
      changes: id === wiped?.view.id ? changes.filter(({ isGone }) => !isGone) : changes,
    }),
  );
  const changes = changesText(changed, effects.length === 0 && !wiped ? decider?.id : undefined);
  const outcome = joined("sentences", [reason, ...effects, wiped && lossText(wiped), changes]);
  return joined("sentences", [cause, outcome || sentText(before.messages, run.call("messages"))]);
}

/** Returns the replica that has decided something, its reason, and the effects that the reason does not repeat. */
function explanation(
  replicas: readonly Difference[],
  notices: readonly Notice[],
  rules: Rules | undefined,
) {
  const decider = replicas.find(({ decisions }) => decisions.length > 0);
  const first = decider?.decisions.find((decision) => !isBroken(decision));
  const action = notices.map(actionIn).find(Boolean);
  const isEarly = action && "time_out" in action;
  const reason = decider && ((isEarly && earlyElectionText(decider)) || reasonText(decider, rules));
  // The length of `log[]` does not show that entries were deleted.
  const effects = effectsIn(notices)
    .filter(({ what }, at) => at === 0 || "log_truncated" in what)
    .filter(({ what }) => !first || REPEATS[tagOf(what)] !== tagOf(first))
    .map(noticeText);
  return { decider, first, reason, effects };
}

/**
 * Describes the clock ticks that a step has passed since `sinceUs`, if they have done more than routine work.
 * Their changes are told apart from the step's last event, which has not caused them.
 */
export function ticksText(
  before: readonly ReplicaDetail[],
  after: readonly ReplicaDetail[],
  sinceUs: number,
): string {
  const isRoutine = (it: Decision) => "quorum" in it && it.quorum.decision === "kept";
  const replicas = differences(before, after, sinceUs).map((replica) => ({
    ...replica,
    decisions: replica.decisions.filter((decision) => !isRoutine(decision)),
  }));
  const deciders = replicas.filter(({ decisions }) => decisions.length > 0).slice(0, NAMED_MAX);
  const others = replicas.filter((replica) => !deciders.includes(replica));
  const changes = changesText([...deciders, ...others], deciders.at(-1)?.id);
  const reasons = joined(
    "sentences",
    deciders.map((decider) => reasonText(decider)),
  );
  return joined("sentences", [reasons || (changes && words.clocks_tick), changes]);
}

function differences(
  before: readonly ReplicaDetail[],
  after: readonly ReplicaDetail[],
  sinceUs: number,
): Difference[] {
  const recent = (replica: ReplicaDetail | undefined) =>
    (replica?.decisions ?? []).flatMap(({ at_us, decision }) =>
      at_us >= sinceUs ? [decision] : [],
    );
  return after.map((replica, at) => ({
    id: replica.view.id,
    decisions: recent(replica).slice(recent(before[at]).length),
    changes: variablesOf(replica, before[at]).filter(({ old }) => old !== undefined),
  }));
}

/**
 * Gives only a replica's first decision, and the first broken rule, because a step may settle many reads at once.
 * If a changed rule lets an old message through, the decision on that message counts too.
 */
function reasonText({ id, decisions }: Difference, rules?: Rules): string {
  const [first, second] = decisions.filter((decision) => !isBroken(decision));
  const isTaken = first && "older_term" in first && first.older_term.decision === "taken";
  const given = [first, isTaken && second, decisions.find(isBroken)];
  const reasons = decisions.flatMap((decision, at) =>
    given.includes(decision)
      ? decisionText(decision, decisions[at + 1], comparesLengths(rules, id))
      : [],
  );
  return labelled(replicaName(id), joined("sentences", reasons));
}

/** Describes an election that an action has started. The usual sentence would say that the timer ran out. */
function earlyElectionText({ id, decisions: [first] }: Difference): string | undefined {
  const text = first && earlyStartText(first);
  return text && labelled(replicaName(id), text);
}

/** Returns the sentences for the actions that came from outside, and were not scheduled. */
function actionsText(run: RunningWorld, notices: readonly Notice[]): string {
  const lines = withNotices([], notices.filter(actionIn), run.scenario.timing?.tick_us);
  return joined(
    "sentences",
    lines.map(({ text }) => text),
  );
}

/** Returns the notable notices, except those that an action's own sentence repeats. */
function effectsIn(notices: readonly Notice[]): Notice[] {
  const isDropped = ({ what }: Notice) =>
    "message_lost" in what && what.message_lost.cause === "hand";
  return notices.filter((it) => !actionIn(it) && !isDropped(it) && noticeWeight(it) > 0);
}

/** Names the variables that a crash has taken from a replica. */
function lossText({ view, followers }: ReplicaDetail): string {
  const names = followers.length > 0 ? [...VOLATILE, ...VOLATILE_ON_LEADERS] : VOLATILE;
  return say(words.variables_lost, { replica: replicaName(view.id), names: listed(names) });
}

/** Names the first message that has been sent, and counts all. The network's duplicates are left out. */
function sentText(before: Float64Array, after: Float64Array): string | undefined {
  const known = new Set(readMessages(before, Infinity).map(({ id }) => id));
  const sent = readMessages(after, Infinity).filter((it) => !known.has(it.id) && !it.duplicate);
  const sentence = sent.length > 1 ? words.messages_leave : words.message_leaves;
  return sent[0] && say(sentence, { count: sent.length, message: messageText(sent[0]) });
}

/** Lists the changes of each replica after its name, unless the previous sentence has `named` that replica. */
function changesText(
  replicas: readonly { id: number; changes: readonly Variable[] }[],
  named: number | undefined,
): string | undefined {
  // The index `lastApplied` only follows `commitIndex`, so it is the first to go unnamed.
  const rank = ({ name }: Variable) => Number(name === "lastApplied");
  const all = replicas.flatMap(({ id, changes }) =>
    changes.toSorted((one, other) => rank(one) - rank(other)).map((change) => ({ id, change })),
  );
  if (all.length === 0) {
    return undefined;
  }
  const texts = all.slice(0, NAMED_MAX).map(({ id, change }, at) => {
    const { old = "", value } = change;
    const text = say(words.variable_changed, { name: variableName(change), old, value });
    return id === (all[at - 1]?.id ?? named) ? text : labelled(replicaName(id), text);
  });
  const more = all.length > NAMED_MAX && counted(words.more_changes, all.length - NAMED_MAX);
  return say(language.full_stop, { sentence: joined("phrases", [...texts, more]) });
}
