/**
 * Finds the statement that made the offending change, in the step that the judge blames. If the
 * trace does not single one out, no line is marked. The statement itself may be correct.
 */
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { logAt } from "../../../report/model/log.js";
import type { Blame } from "../../judge/plan.js";
import type { Change, Stack, Trace } from "../../trace/protocol.js";
import type { Recording, Step } from "./recording.js";

export interface OffendingLine {
  readonly stack: Stack;
  /** The text beside the line. The default describes the line's changes. */
  readonly note?: string;
  /** True if the handler's decision to make the call is in question, and not the helper that it calls. */
  readonly isOfHandler?: boolean;
}

export function offendingLineOf(
  recording: Recording,
  step: Step,
  trace: Trace,
): OffendingLine | undefined {
  const { blame } = recording.replay;
  const changes = trace.isPartial ? [] : trace.changes;
  if (blame?.clue?.index && step === recording.blamed) {
    return changeOf(changes, { ...blame, field: "log", index: blame.clue.index, harm: null });
  }
  if (blame?.clue?.focus === "timer" && step === recording.blamed) {
    const isSurplus = recording.run.failure?.causes?.[0] === "TimerNotCancelled";
    const note = isSurplus ? words.timer_here : words.timeout_here;
    return trace.lastTimer && { stack: trace.lastTimer, note };
  }
  if (blame?.clue?.focus === "sends" && step === recording.blamed) {
    const send = trace.sends.findLast(({ to }) => recording.run.nodes.includes(to));
    return send && { stack: send.stack, note: words.sends_here, isOfHandler: true };
  }
  if (!blame || blame.offence === "stall" || step !== recording.offending) {
    return undefined;
  }
  if (blame.offence === "answer" || blame.offence === "message") {
    // The code is right to answer once the entry counts as committed.
    const index = blame.harm === "no_majority" ? earlyCommitOf(recording, step) : undefined;
    return index === undefined
      ? sendOf(recording, step, trace, blame)
      : changeOf(changes, { ...blame, field: "commit", index });
  }
  const change = changeOf(changes, blame);
  if (blame.offence !== "forgot") {
    return change;
  }
  const { lastSave } = trace;
  const save = lastSave && { stack: lastSave.stack, note: words.saved_here };
  switch (recording.loss?.place) {
    case "save":
      return save;
    case "change":
      return change && changes.indexOf(change) < (lastSave?.changeCount ?? 0) ? save : change;
    default:
      return undefined;
  }
}

/** Returns the first index that a step has committed although no majority has its entry. */
function earlyCommitOf({ lanes }: Recording, { node, us }: Step): number | undefined {
  const [before = 0, after = 0] = [us - 1, us].map((at) => lanes.stateAt(node, at)?.commit);
  const logs = lanes.nodes.map((holder) => logAt(lanes, holder, us));
  const own = logs[node];
  for (let index = before + 1; own && index <= after; index++) {
    const term = own.at(index)?.term;
    const holders = logs.filter(
      (log) => log && index <= log.last && (log.at(index)?.term ?? term) === term,
    );
    if (2 * holders.length <= logs.length) {
      return index;
    }
  }
  return undefined;
}

function sendOf(
  { run, lanes }: Recording,
  step: Step,
  { sends }: Trace,
  { receiver, message, offence }: Blame,
): OffendingLine | undefined {
  const sent = sends.filter(({ to }) => to === receiver);
  const recorded = lanes
    .of(step.node)
    .sent.filter(({ to, sent_us }) => sent_us === step.us && lanes.name(to) === receiver);
  // The order identifies the message, unless the network has added a copy.
  const quoted = recorded.length === sent.length ? run.messages[message ?? -1] : undefined;
  const send = quoted ? sent[recorded.indexOf(quoted)] : ofOneStatement(sent);
  return (
    send && {
      stack: send.stack,
      note: offence === "answer" ? words.answered_here : words.sent_here,
    }
  );
}

function changeOf(changes: readonly Change[], { field, index, harm }: Blame): Change | undefined {
  const own = changes.filter((change) => change.field === field);
  if (field === "log") {
    const at = (index: number) =>
      own.filter(({ entries }) => entries && entries[0] <= index && index <= entries[1]);
    // An entry is removed before another takes its place. An old entry can be wrong after a new one.
    const exact =
      index === null
        ? undefined
        : harm === "entry_lost"
          ? at(index)[0]
          : (at(index).at(-1) ?? at(index - 1).at(-1));
    return exact ?? ofOneStatement(own);
  }
  if (field === "vote" || field === "role") {
    // A new term can make an unchanged vote or role wrong.
    return own.at(-1) ?? changes.findLast((change) => change.field === "term");
  }
  // The other fields are numbers. A later line may have moved one that was already wrong.
  const initial = Number(own[0]?.from);
  if (Number(own.at(-1)?.to) < initial) {
    return own.findLast(({ from, to }) => Number(from) >= initial && Number(to) < initial);
  }
  return index === null
    ? own.at(-1)
    : own.findLast(({ from, to }) => Number(from) < index && index <= Number(to));
}

/** Returns the last of these events, if one statement has made them all. */
function ofOneStatement<Event extends { stack: Stack }>(
  events: readonly Event[],
): Event | undefined {
  return new Set(events.map(({ stack }) => stack[0])).size === 1 ? events.at(-1) : undefined;
}
