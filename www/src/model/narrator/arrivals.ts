/** Says what a delivered message has done to its receiver, and by which rule. */
import words from "../../../../src/text/en/by-hand.json" with { type: "json" };
import tour from "../../../../src/text/en/tour.json" with { type: "json" };
import type { MessageKind, Overwritten, ReceiverState } from "../../../pkg/raftarium.js";
import { decisionText, isBroken } from "../../base/text/events/decisions.js";
import { receiptText } from "../../base/text/events/happenings.js";
import { commandText } from "../../base/text/message-words.js";
import { assignmentText, replicaName, replicaNames, roleName } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { isMajority } from "../../base/wasm/membership.js";
import type { Arrival, MoveFact } from "./moves.js";
import { copiesText, factText, outcomeText, votesText } from "./sentences.js";

/** One effect of a message. In a round, the clauses of one topic become one sentence about all their subjects. */
export interface Clause {
  readonly topic: string;
  readonly subject: number;
  readonly weight: number;
  text(subjects: readonly number[]): string;
  /** The form for a round, if `text` is too long for it or has only one subject. */
  brief?(subjects: readonly number[]): string;
}

/** A round's sentence prefers the heavier outcomes, and mentions an `idle` one only if there is no other. */
const WEIGHT = { idle: 0, reply: 1, progress: 2, change: 3, result: 4 };

/** A message from one replica to another. */
interface Exchange extends Arrival {
  readonly from: number;
  readonly to: number;
  readonly before: ReceiverState;
  readonly after: ReceiverState;
}

export function clausesOf(arrival: Arrival, move: MoveFact): Clause[] {
  const { message, before, after, decisions } = arrival;
  const { from, to } = message;
  if ("client" in to) {
    return [replyClause(arrival, to.client, move)];
  }
  const id = to.replica;
  const main =
    "client" in from || !before || !after
      ? [requestClause(arrival, id)]
      : exchangeClauses({ ...arrival, before, after, from: from.replica, to: id });
  const broken = decisions.find(isBroken);
  const isAnswered = sends(arrival, "client_answer");
  return [
    ...main,
    ...(broken ? [fixed("broken", id, WEIGHT.result, decisionText(broken, undefined))] : []),
    ...(isAnswered ? [fixed("answer", id, WEIGHT.progress, words.answer_waits)] : []),
  ];
}

function exchangeClauses(it: Exchange): Clause[] {
  const { outcome, from, to, before, after, message } = it;
  const names = { replica: replicaName(to), from: replicaName(from) };
  if (typeof outcome === "object" && "older_term" in outcome) {
    const { current, rejected } = outcome.older_term;
    const sentence = rejected ? words.rejects_older : words.ignores_older;
    const values = { from: names.from, term: message.term, current };
    return [shared(sentence, values, to, rejected ? WEIGHT.reply : WEIGHT.idle)];
  }
  if (typeof outcome === "object" && "not_asked" in outcome) {
    const text = say(words.not_asked, { ...names, role: roleName(outcome.not_asked.role) });
    return [fixed("ignored", to, WEIGHT.idle, text)];
  }
  const clause = outcome === "taken" ? takenClause(it) : undefined;
  // A leader that has removed itself gives up its role in the same term, and to no rival.
  const hasRetired = before.role === "leader" && after.term === before.term;
  if (before.role === "follower" || after.role !== "follower" || hasRetired) {
    return [clause ?? otherClause(it, to)];
  }
  const stepsDown =
    after.term > before.term
      ? shared(words.steps_down, { from: names.from, term: after.term }, to, WEIGHT.change)
      : shared(words.concedes, { from: names.from }, to, WEIGHT.progress);
  return clause ? [stepsDown, clause] : [stepsDown];
}

function takenClause(it: Exchange): Clause | undefined {
  switch (it.message.kind) {
    case "request_vote":
      return ballotClause(it);
    case "vote_granted":
    case "vote_denied":
      return it.after.role === "follower" ? undefined : countClause(it);
    case "heartbeat":
    case "append_entries":
      return appendClause(it);
    case "append_accepted":
      return it.after.role === "leader" ? acknowledgementClause(it) : undefined;
    case "append_rejected": {
      const sentence = it.sent.length > 0 ? words.backs_up : words.knows_mismatch;
      return it.after.role === "leader"
        ? shared(sentence, { leader: replicaName(it.to) }, it.from, WEIGHT.reply)
        : undefined;
    }
    default:
      return undefined;
  }
}

function ballotClause({ decisions, from, to, votesByLength }: Exchange): Clause | undefined {
  const [vote] = decisions.flatMap((decision) => ("vote" in decision ? decision.vote : []));
  if (!vote) {
    return undefined;
  }
  const { term, decision: reason } = vote;
  const values = { candidate: replicaName(from), term };
  if (reason === "granted") {
    const clause = shared(words.vote_for, values, to, WEIGHT.change);
    // Under a changed rule, the usual reason may be false.
    const hasUsualReason = !votesByLength && !decisions.some(isBroken);
    const text = () => say(words.votes_because, { ...values, voter: replicaName(to) });
    return hasUsualReason ? { ...clause, brief: clause.text, text } : clause;
  }
  const sentence = "already_voted" in reason ? words.have_voted : words.refuse_log;
  const clause = shared(sentence, values, to, WEIGHT.progress);
  const text = () => factText({ kind: "refusal", voter: to, candidate: from, term, reason });
  return { ...clause, brief: clause.text, text };
}

/** Describes a candidate's count after a vote or a refusal. */
function countClause({ message, from, to, before, after, tallies }: Exchange): Clause {
  const topic = `votes ${to}`;
  const campaign = { candidate: to, term: after.term };
  if (after.role === "leader") {
    const text = (voters: number[]) => factText({ kind: "elected", ...campaign, voters });
    return { ...fixed(topic, from, WEIGHT.result, text([from])), brief: () => text([]) };
  }
  const values = {
    candidate: replicaName(to),
    voter: replicaName(from),
    votes: votesText(tallies),
  };
  const text =
    message.kind === "vote_denied"
      ? say(words.is_refused, values)
      : before.votes.includes(from)
        ? say(words.counts_once, values)
        : factText({ kind: "vote", ...campaign, voters: [from], tallies });
  return {
    ...fixed(topic, from, WEIGHT.progress, text),
    brief: () => say(words.has_votes, values),
  };
}

function appendClause(it: Exchange): Clause | undefined {
  const { decisions, overwritten, from, to, before, after } = it;
  const leader = replicaName(from);
  const [check] = decisions.flatMap((decision) => ("match" in decision ? decision.match : []));
  if (check && check.decision !== "matched") {
    const { decision } = check;
    const [sentence, { prev_log }] =
      "missing" in decision
        ? [words.lacks_entry, decision.missing]
        : [words.has_other_entry, decision.conflict];
    return shared(sentence, { leader, ...prev_log }, to, WEIGHT.progress);
  }
  if (overwritten) {
    return overwriteClause(overwritten, leader, to);
  }
  if (after.last_index > before.last_index) {
    return shared(words.stores, { leader, index: after.last_index }, to, WEIGHT.change);
  }
  if (after.commit_index > before.commit_index) {
    return shared(words.learn_commit, { leader, index: after.commit_index }, to, WEIGHT.change);
  }
  return sends(it, "append_accepted")
    ? shared(words.follows, { leader }, to, WEIGHT.reply)
    : undefined;
}

function overwriteClause(
  { entry, others, was_on_majority }: Overwritten,
  leader: string,
  to: number,
): Clause {
  const operation = entry.command?.operation;
  const command =
    operation && ("put" in operation ? assignmentText(operation.put) : commandText(operation));
  const name = command
    ? say(words.named_entry, { command, index: entry.index })
    : say(words.numbered_entry, { index: entry.index });
  const entries = others > 0 ? say(words.and_others, { entry: name, count: others }) : name;
  // Of several replicas in a round, only the first has deleted a majority's entry.
  const weight = WEIGHT.result + Number(was_on_majority);
  const clause = shared(words.overwrites, { entries, leader }, to, weight);
  const rule = was_on_majority && words.was_on_majority;
  return { ...clause, text: (subjects) => joined("sentences", [clause.text(subjects), rule]) };
}

function acknowledgementClause(it: Exchange): Clause {
  const { message, decisions, tallies, from, to, before, after } = it;
  const [leader, topic] = [replicaName(to), `copies ${to}`];
  if (after.commit_index > before.commit_index) {
    const sentence = decisions.some(isBroken) ? tour.commit_without_majority : tour.commit;
    return fixed(topic, to, WEIGHT.result, say(sentence, { leader, index: after.commit_index }));
  }
  const [commit] = decisions.flatMap((decision) => ("commit" in decision ? decision.commit : []));
  if (commit && "older_term" in commit.decision) {
    const text = say(words.too_old_to_commit, { leader, ...commit.decision.older_term });
    return fixed(topic, to, WEIGHT.change, text);
  }
  if (sends(it, "append_entries")) {
    return shared(words.sends_missing, { leader }, from, WEIGHT.progress);
  }
  const index = message.number;
  if (index > after.commit_index && !isMajority(tallies)) {
    const text = say(tour.lacks_copies, { leader, index, copies: copiesText(tallies) });
    return fixed(topic, to, WEIGHT.progress, text);
  }
  return shared(words.is_acknowledged, { leader }, from, WEIGHT.idle);
}

/** Says what a replica has done with a client's request, for which it records no decision. */
function requestClause(arrival: Arrival, id: number): Clause {
  const { before, after, sent } = arrival;
  const name = replicaName(id);
  if (before && after && after.last_index > before.last_index) {
    const appends = say(words.appends, { leader: name, index: after.last_index });
    const text = joined("sentences", [appends, sent.length === 0 && words.keeps_entry]);
    return { ...fixed(`request ${id}`, id, WEIGHT.change, text), brief: () => appends };
  }
  return after?.role !== "leader" && sends(arrival, "client_redirect")
    ? fixed(`request ${id}`, id, WEIGHT.progress, say(words.redirects, { replica: name }))
    : otherClause(arrival, id);
}

function replyClause(arrival: Arrival, client: number, move: MoveFact): Clause {
  const { message, sent } = arrival;
  const topic = `client ${client}`;
  const answer = move.notices.find(
    ({ what }) => "answered" in what && what.answered.client === client,
  );
  if (answer && message.kind === "client_answer") {
    return fixed(topic, client, WEIGHT.result, outcomeText(answer));
  }
  const again = sent[0]?.to;
  const next =
    again && "replica" in again
      ? say(words.asks_again, { replica: replicaName(again.replica) })
      : move.waiting.includes(client) && words.client_waits;
  const receipt =
    message.kind === "client_redirect" && "replica" in message.from
      ? say(words.is_redirected, { replica: replicaName(message.from.replica) })
      : receiptText(message, "taken");
  return fixed(topic, client, WEIGHT.reply, joined("sentences", [receipt, next]));
}

/** Describes a rarer message, such as a snapshot, in the words of the list of events. */
function otherClause({ message, outcome, decisions }: Arrival, id: number): Clause {
  const first = decisions.find((decision) => !isBroken(decision));
  const texts = [receiptText(message, outcome), first && decisionText(first, undefined)];
  return fixed(`${message.kind} ${id}`, id, WEIGHT.reply, joined("sentences", texts));
}

function sends({ sent }: Arrival, kind: MessageKind): boolean {
  return sent.some((message) => message.kind === kind);
}

function fixed(topic: string, subject: number, weight: number, text: string): Clause {
  return { topic, subject, weight, text: () => text };
}

/** Returns a clause whose sentence can name several `{replicas}`. */
function shared(
  sentence: { one: string; other: string },
  values: Record<string, string | number>,
  subject: number,
  weight: number,
): Clause {
  const text = (ids: readonly number[]) =>
    say(sentence, { ...values, count: ids.length, replicas: replicaNames(ids) });
  return { topic: JSON.stringify([sentence, values]), subject, weight, text };
}
