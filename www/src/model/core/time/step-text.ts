/** Makes the status line's text for a step by events: the event or its decision, and the variables that changed. */
import language from "../../../../../src/text/en/language.json" with { type: "json" };
import words from "../../../../../src/text/en/status.json" with { type: "json" };
import type { Decision, Notice, ReplicaDetail, TraceEvent } from "../../../../pkg/raftarium.js";
import { decisionText, isBroken } from "../../../base/text/events/decisions.js";
import { withNotices } from "../../../base/text/events/journal.js";
import { noticeText, noticeWeight } from "../../../base/text/events/notices.js";
import { labelled, replicaName } from "../../../base/text/names.js";
import { counted, joined, say } from "../../../base/text/say.js";
import { type Variable, variableName, variablesOf } from "../../../base/text/variables.js";
import { type Tag, tagOf } from "../../../base/wasm/match.js";
import { comparesLengths } from "../../../base/wasm/rules.js";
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

/** The sentence for the event that was scheduled, and the notices of the event that occurred. */
export interface SteppedEvent {
  readonly due: string;
  readonly notices: readonly Notice[];
}

/** Returns the state of every replica, for a comparison after the step. */
export function readReplicas(run: RunningWorld): ReplicaDetail[] {
  return run.enter((world) => world.view().replicas.map(({ id }) => world.replica(id, 0)));
}

/** Describes an event and its first notable effect. */
export function eventText(run: RunningWorld, event: SteppedEvent): string {
  const effect = effectsOf(event)[0];
  return joined("sentences", [actionOf(run, event) ?? event.due, effect && noticeText(effect)]);
}

/** Describes the step that has just ended with `event`. The replicas were as in `before` when it began. */
export function stepText(
  run: RunningWorld,
  event: SteppedEvent,
  before: readonly ReplicaDetail[],
): string {
  const { now_us: nowUs, rules } = run.call("view");
  const replicas = readReplicas(run).map((replica, at) => ({
    id: replica.view.id,
    decisions: decisionsAt(replica, nowUs).slice(decisionsAt(before[at], nowUs).length),
    changes: variablesOf(replica, before[at]).filter(({ old }) => old !== undefined),
  }));
  const decider = replicas.find(({ decisions }) => decisions.length > 0);
  const { id = 0, decisions = [] } = decider ?? {};

  // A step may settle many reads at once, so only the first decision is given, and the first broken rule.
  const first = decisions.find((decision) => !isBroken(decision));
  const reasons = decisions.flatMap((decision, at) =>
    decision === first || decision === decisions.find(isBroken)
      ? decisionText(decision, decisions[at + 1], comparesLengths(rules, id))
      : [],
  );
  const reason = decider && labelled(replicaName(id), joined("sentences", reasons));
  // No decision says what the user or the scenario has done.
  const cause = actionOf(run, event) ?? (first ? undefined : event.due);
  // The length of `log[]` does not show that entries were deleted.
  const effects = effectsOf(event)
    .filter(({ what }, at) => at === 0 || "log_truncated" in what)
    .filter(({ what }) => !first || REPEATS[tagOf(what)] !== tagOf(first));

  // A step over ticks may have changed several replicas.
  const changed = decider ? [decider, ...replicas.filter((it) => it !== decider)] : replicas;
  const changes = changesText(changed, effects.length === 0 ? decider?.id : undefined);
  return joined("sentences", [cause, reason, ...effects.map(noticeText), changes]);
}

/** Returns the sentence for an action, which was not scheduled if it came from outside. */
function actionOf(run: RunningWorld, { notices }: SteppedEvent): string | undefined {
  const done = notices.filter(({ what }) => "done" in what);
  return withNotices([], done, run.scenario.timing?.tick_us)[0]?.text;
}

function effectsOf({ notices }: SteppedEvent): Notice[] {
  return notices.filter((notice) => !("done" in notice.what) && noticeWeight(notice) > 0);
}

function decisionsAt(replica: ReplicaDetail | undefined, us: number): Decision[] {
  return (replica?.decisions ?? []).flatMap(({ at_us, decision }) =>
    at_us === us ? [decision] : [],
  );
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
