/** Describes the events of the event graph: what happened, where, and why. */
import words from "../../../../../src/text/en/happenings.json" with { type: "json" };
import messages from "../../../../../src/text/en/messages.json" with { type: "json" };
import notices from "../../../../../src/text/en/notices.json" with { type: "json" };
import type { Happening, MessageSummary, Outcome, Place, What } from "../../../../pkg/raftarium.js";
import { type Cases, match } from "../../wasm/match.js";
import { PERSON } from "../../wasm/person.js";
import { comparesLengths, type Rules } from "../../wasm/rules.js";
import { actionText } from "../actions.js";
import { messageName } from "../messages.js";
import {
  answerText,
  clientName,
  count,
  endpointName,
  labelled,
  operationText,
  remarked,
  roleName,
  sentence,
  sentenceCase,
} from "../names.js";
import { joined, say } from "../say.js";
import { decisionText } from "./decisions.js";
import { lossCauses, noticeText, redirectText } from "./notices.js";
import { refusalText } from "./refusals.js";

/**
 * Returns an event as a sentence that names where it occurred. The sentence of a decision or an
 * action depends on the `next` event of the graph.
 */
export function happeningText(
  { place, what, at_us, event }: Happening,
  rules?: Rules,
  next?: What,
): string {
  const byLength =
    typeof place === "object" && "replica" in place && comparesLengths(rules, place.replica);
  const text = match<What, string>(what, SENTENCES(place, { at_us, event }, next, byLength));
  return sentenceCase(text);
}

/**
 * Returns the name of the place where an event occurred: a replica, a client, the network or
 * outside.
 */
export function placeName(place: Place): string {
  if (typeof place !== "string") {
    return endpointName(place);
  }
  return place === "network" ? words.the_network : words.outside;
}

const SENTENCES = (
  place: Place,
  when: { at_us: number; event: number },
  next: What | undefined,
  byLength: boolean,
): Cases<What, string> => {
  const who = placeName(place);
  const client = typeof place === "object" && "client" in place ? place.client : undefined;
  const you = client === PERSON;
  const nextDecision = typeof next === "object" && "decided" in next ? next.decided : undefined;
  return {
    // --- messages ---
    sent: (summary) =>
      you
        ? say(words.you_sent, { message: summaryText(summary), to: endpointName(summary.to) })
        : say(words.sent, { who, message: summaryText(summary), to: endpointName(summary.to) }),
    received: ({ letter: summary, outcome }) => receiptText(summary, outcome),
    lost: ({ letter: summary, cause }) =>
      say(notices.message_lost, {
        message: summaryText(summary),
        from: endpointName(summary.from),
        to: endpointName(summary.to),
        cause: lossCauses()[cause],
      }),

    // --- a replica ---
    started: () => say(words.started, { who }),
    crashed: () => say(words.crashed, { who }),
    paused: () => say(words.paused, { who }),
    resumed: () => say(words.resumed, { who }),
    timed_out: ({ role }) =>
      role === "leader" ? say(words.heartbeat_due, { who }) : say(words.timed_out, { who }),
    decided: (decision) => labelled(who, decisionText(decision, nextDecision, byLength)),
    became: ({ role: kind, term, before }) => {
      if (kind === "leader") {
        return term === before
          ? say(words.is_leader, { who, term })
          : say(words.became_leader, { who, term });
      }
      const role = roleName(kind);
      return term === before
        ? say(words.is_role, { who, role, term })
        : say(words.became_role, { who, role, term });
    },
    appended: ({ first, last, term }) =>
      say(words.appended, { who, entries: range(first, last), term }),
    truncated: ({ last_index }) => say(words.truncated, { who, last_index: count(last_index) }),
    committed: ({ first, last }) =>
      say(words.committed, { who, entries: range(first, last), count: last - first + 1 }),
    wrote: ({ last_index, term, vote }) =>
      vote
        ? say(words.wrote_vote, { who, term, last_index: count(last_index) })
        : say(words.wrote, { who, last_index: count(last_index) }),
    applied: ({ index }) => say(words.applied, { who, index: count(index) }),
    restored: ({ index }) => say(words.restored, { who, index: count(index) }),
    snapshot_taken: ({ index }) => say(words.snapshot_taken, { who, index: count(index) }),
    read_served: ({ client, sequence, index }) =>
      client === PERSON
        ? say(words.your_read_served, { who, sequence, index: count(index) })
        : say(words.read_served, {
            who,
            client: clientName(client),
            sequence,
            index: count(index),
          }),

    // --- a client ---
    asked: ({ sequence, operation: asked }) => {
      const operation = operationText(asked);
      return you
        ? say(words.you_asked, { operation, sequence })
        : say(words.asked, { who, operation, sequence });
    },
    told: ({ sequence, operation: asked, answer: received }) => {
      const operation = operationText(asked);
      const answer = answerText(received);
      return you
        ? say(words.you_told, { operation, sequence, answer })
        : say(words.told, { who, operation, sequence, answer });
    },
    gave_up: (ending) => {
      const operation = operationText(ending.operation);
      const gaveUp = you
        ? say(words.you_gave_up, { operation })
        : say(words.gave_up, { who, operation });
      return (client !== undefined && redirectText({ ...ending, client })) || gaveUp;
    },
    session_renewed: ({ session }) =>
      you
        ? say(words.you_session_renewed, { session })
        : say(words.session_renewed, { who, session }),

    // --- outside ---
    done: (action) => actionText(action, undefined, messageIn(next)),
    noted: (event) => noticeText({ ...when, what: event }),
  };
};

/** Says that a message's receiver gets it, and whether that receiver ignores it. */
export function receiptText(summary: MessageSummary, outcome: Outcome): string {
  const { to } = summary;
  const [message, from] = [summaryText(summary), endpointName(summary.from)];
  const receipt =
    "client" in to && to.client === PERSON
      ? say(words.you_received, { message, from })
      : say(words.received, { who: endpointName(to), message, from });
  return sentenceCase(match(outcome, outcomes(receipt)));
}

/** Returns the message that an event receives or loses. */
function messageIn(what: What | undefined): MessageSummary | undefined {
  if (typeof what !== "object") {
    return undefined;
  }
  return "received" in what ? what.received.letter : "lost" in what ? what.lost.letter : undefined;
}

/** Describes a message, such as "AppendEntries (2 entries up to 7, term 3)". */
export function summaryText({ kind, term, number, entries, duplicate }: MessageSummary): string {
  const parts: string[] = [];
  if (entries > 0) {
    parts.push(range(number - entries + 1, number));
  } else if (number > 0) {
    const about = ABOUT[kind]?.(number);
    parts.push(...(about === undefined ? [] : [about]));
  }
  if (term > 0) {
    parts.push(say(messages.in_term, { term }));
  }
  if (duplicate) {
    parts.push(messages.second_copy);
  }
  return remarked(messageName(kind), joined("phrases", parts));
}

const numbered = (sequence: number) => `#${sequence}`;
const logUpTo = (index: number) => say(words.log_up_to, { index: count(index) });
const upTo = (index: number) => say(words.up_to, { index: count(index) });
const snapshotUpTo = (index: number) => say(words.snapshot_up_to, { index: count(index) });

/**
 * Formats the `number` field of a message without entries, whose meaning depends on the message's
 * kind.
 */
const ABOUT: { readonly [Kind in MessageSummary["kind"]]?: (number: number) => string } = {
  request_vote: logUpTo,
  request_pre_vote: logUpTo,
  heartbeat: logUpTo,
  append_accepted: upTo,
  append_rejected: (index) => say(words.at, { index: count(index) }),
  client_request: numbered,
  client_answer: numbered,
  client_redirect: numbered,
  read_index_answer: upTo,
  install_snapshot: snapshotUpTo,
  snapshot_received: snapshotUpTo,
};

const outcomes = (receipt: string): Cases<Outcome, string> => ({
  taken: () => sentence(receipt),
  refused: (refusal) => say(words.received_refused, { receipt, refusal: refusalText(refusal) }),
  older_term: ({ current, rejected }) =>
    say(rejected ? words.rejected_older_term : words.received_older_term, { receipt, current }),
  not_asked: ({ role }) => say(words.received_not_asked, { receipt, role: roleName(role) }),
  nothing_new: () => say(words.received_nothing_new, { receipt }),
});

function range(first: number, last: number): string {
  return first === last
    ? say(words.entry, { index: count(last) })
    : say(words.entries, { first: count(first), last: count(last) });
}
