/** Describes a run's messages, operations, faults and roles in words. */

import laneWords from "../../../../../src/text/en/lanes.json" with { type: "json" };
import words from "../../../../../src/text/en/report.json" with { type: "json" };
import { duration, labelled, listed, roleName } from "../../../base/text/names.js";
import { count, joined, say } from "../../../base/text/say.js";
import type { Fault, Message, Operation, Run, State, Unanswered } from "../run.js";
import { type Lanes, lateness } from "./lanes.js";
import type { Thing } from "./things.js";

export const LOSSES = {
  cut: words.lost_cut,
  dropped: words.lost_dropped,
  down: words.lost_down,
  unknown: words.lost_unknown,
};

/** Appends a note that the text is a guess, if `guessed` is true. */
export function marked(text: string, guessed: boolean | undefined): string {
  return guessed ? say(words.guessed, { text }) : text;
}

/**
 * Prefixes a text with “≈” if it is a guess. This suits a canvas, where the end of a text may be
 * cut off.
 */
export function signed(text: string, guessed: boolean | undefined): string {
  return guessed ? `≈ ${text}` : text;
}

/** Describes a fault and the replicas it affects, such as "n0 and n1: cut off from n2". */
export function faultText(lanes: Lanes, fault: Fault): string {
  const what = faultWords(lanes, fault);
  return fault.nodes.length > 0 ? labelled(lanes.names(fault.nodes), what) : what;
}

/** Describes a fault without naming the affected replicas, for use on their own lanes. */
export function faultWords(lanes: Lanes, fault: Fault): string {
  return marked(faultEffect(lanes, fault), fault.guessed);
}

function faultEffect(lanes: Lanes, { kind, nodes, text }: Fault): string {
  if (text && (nodes.length === 0 || kind === "other")) {
    return text;
  }
  const rest = lanes.nodes.filter((node) => !nodes.includes(node));
  const isNamed = nodes.length > 0 && rest.length > 0 && rest.length <= 3;
  const others = isNamed ? lanes.names(rest) : laneWords.the_others;
  return {
    cut: say(laneWords.fault_cut, { others }),
    mute: say(laneWords.fault_mute, { others }),
    deaf: say(laneWords.fault_deaf, { others }),
    loss: laneWords.fault_loss,
    pause: laneWords.fault_pause,
    kill: laneWords.fault_kill,
    hold: laneWords.fault_hold,
    other: laneWords.fault,
  }[kind];
}

/** Describes a series of elections without an answer, as a sentence. */
export function unansweredText(run: Run, { node, elections, unreachable }: Unanswered): string {
  const values = { name: run.nodes[node] ?? "", count: count(elections) };
  return unreachable
    ? say(words.votes_failed, { ...values, others: listed(unreachable) })
    : say(words.votes_unanswered, values);
}

/** Describes an operation, such as "x: read → 4". */
export function operationText({ key, asked, answer }: Operation): string {
  return `${key ? `${keyName(key)}: ` : ""}${asked} → ${answer}`;
}

export function keyName(key: string): string {
  return /^\d+$/.test(key) ? say(laneWords.key, { key }) : key;
}

/**
 * Describes when an operation was called and answered, its outcome, and its position in the
 * linearization.
 */
export function operationDetails(lanes: Lanes, operation: Operation, at: number): string {
  const { node, answered_by, called_us, ended_us, outcome, key } = operation;
  const [time, end] = [lanes.time(called_us), lanes.time(ended_us ?? 0)];
  const number = lanes.order.numberOf(at, key);
  const ended =
    answered_by === undefined
      ? say(laneWords.ended_at, { time: end })
      : say(laneWords.answered_by, { name: lanes.name(answered_by), time: end });
  return joined("sentences", [
    node === undefined
      ? say(laneWords.asked_at, { time })
      : say(laneWords.asked_whom, { name: lanes.name(node), time }),
    ...repeatsOf(lanes, operation).map(({ to, sent_us }) =>
      say(words.asked_again, { name: lanes.name(to), time: lanes.time(sent_us) }),
    ),
    ended_us === undefined ? "" : ended,
    { ok: laneWords.outcome_ok, fail: laneWords.outcome_fail, info: laneWords.outcome_info }[
      outcome
    ],
    number > 0 ? say(laneWords.in_order, { number: count(number) }) : "",
  ]);
}

/**
 * Returns the retransmissions of an operation's request. Clients retransmit only in runs of the
 * staged exercise.
 */
function repeatsOf(lanes: Lanes, { client, called_us }: Operation): Message[] {
  const sent = lanes.run.stage ? lanes.of(client).sent : [];
  const idOf = ({ text }: Message) => Number(/"msg_id":(\d+)/.exec(text)?.[1]);
  // A copy of an older request may leave at the same moment, and has a lower id.
  const id = Math.max(...sent.filter(({ sent_us }) => sent_us === called_us).map(idOf));
  return sent.filter((message) => idOf(message) === id).slice(1);
}

export function fateText(lanes: Lanes, message: Message): string {
  return marked(fate(lanes, message), message.guessed);
}

function fate(lanes: Lanes, message: Message): string {
  const { arrived_us, lost } = message;
  if (lost) {
    return say(words.lost_because, { why: LOSSES[lost] });
  }
  if (arrived_us === undefined) {
    return words.fate_unknown;
  }
  const [time, lateUs] = [lanes.time(arrived_us), lateness(lanes.run, message)];
  return lateUs
    ? say(words.arrived_late, { time, duration: duration(lateUs) })
    : say(words.arrived, { time });
}

export function roleText({ role, term }: Pick<State, "role" | "term">): string {
  if (role === "unknown") {
    return laneWords.unknown_role;
  }
  return term > 0 ? say(laneWords.role_in, { role: roleName(role), term }) : roleName(role);
}

/** Describes a thing in one line. */
export function thingText(lanes: Lanes, { kind, at }: Thing, us: number): string {
  const { messages, operations, lines, faults } = lanes.run;
  const [message, operation, line, fault] = [messages[at], operations[at], lines[at], faults[at]];
  if (kind === "message" && message) {
    const kind = message.label ? `${message.kind} (${message.label})` : message.kind;
    return `${lanes.name(message.from)} → ${lanes.name(message.to)}: ${kind}, ${fateText(lanes, message)}`;
  }
  if (kind === "operation" && operation) {
    return joined("phrases", [lanes.name(operation.client), operationText(operation)]);
  }
  if (kind === "line" && line) {
    return `${lanes.name(line.lane)}: ${line.text}`;
  }
  if (kind === "fault" && fault) {
    return faultText(lanes, fault);
  }
  const band = lanes.bandAt(at, us);
  return band ? `${lanes.name(at)}: ${marked(roleText(band), band.guessed)}` : lanes.name(at);
}

/**
 * Returns a sentence that lists which kinds of data in the run were inferred (roles, messages,
 * faults), and how they are drawn. Returns an empty string if nothing was inferred.
 */
export function guessesText({ guesses }: Lanes): string {
  const kinds = [
    guesses.roles && words.guessed_roles,
    guesses.messages && words.guessed_messages,
    guesses.faults && words.guessed_faults,
  ].filter((kind) => kind !== false);
  return kinds.length > 0 ? say(words.guesses, { kinds: listed(kinds) }) : "";
}

/**
 * Indents JSON, with a line for each field of its upper levels. The text is not parsed, so numbers
 * keep all their digits.
 */
export function indented(text: string): string {
  if (!/^\{\s*"/.test(text)) {
    return text;
  }
  const LEVELS = 3;
  let depth = 0;
  const gap = () => `\n${"  ".repeat(Math.max(0, depth))}`;
  return text.replaceAll(/"(?:[^"\\]|\\.)*"?|\[\]|\{\}|[{}[\],:]|\s+/g, (token) => {
    switch (token) {
      case "{":
      case "[":
        depth += 1;
        return depth <= LEVELS ? token + gap() : token;
      case "}":
      case "]":
        depth -= 1;
        return depth < LEVELS ? gap() + token : token;
      case ",":
        return depth <= LEVELS ? token + gap() : ", ";
      case ":":
        return ": ";
      default:
        return token.trimStart();
    }
  });
}
