/** Explains why a candidate got a vote, or did not (§5.2, §5.4.1). */
import words from "../../../../../src/text/en/reasons.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import { LOSSES } from "../model/descriptions.js";
import { arrival, type Band, type Lanes } from "../model/lanes.js";
import { logAt } from "../model/log.js";
import type { Message, State } from "../run.js";
import { type Answer, hindrances } from "./answer.js";

/**
 * Returns the replicas that have reported a vote for a candidate by the time `us`, including the
 * candidate itself.
 */
export function votersOf(lanes: Lanes, { node, term }: Band, us: number): number[] {
  return lanes.nodes.filter(
    (voter) => voter === node || votesIn(lanes, voter, term, us).some(({ vote }) => vote === node),
  );
}

/**
 * Explains the vote that a vote request or its response belongs to. Returns `undefined` for any
 * other message, including pre-votes and inferred messages, and if the request matches no reported
 * candidacy with a known term.
 */
export function whyThisVote(lanes: Lanes, message: Message): Answer | undefined {
  const request =
    partOf(message) === "answer"
      ? lanes
          .of(message.from)
          .received.findLast(
            (it) =>
              it.from === message.to && arrival(it) <= message.sent_us && partOf(it) === "request",
          )
      : message;
  const candidacy = request && lanes.of(request.from).bands.findLast((it) => asksFor(request, it));
  if (!request || !candidacy || candidacy.term === 0) {
    return undefined;
  }
  // If the request was lost, consider only the state up to the time it was sent, since a retry may
  // have a different outcome.
  const us = request.arrived_us === undefined ? request.sent_us : lanes.run.end_us;
  return whyVote(lanes, candidacy, request.to, us, [request]);
}

/** Explains why a replica voted for a candidate, or did not, as far as that is known at `us`. */
export function whyVote(
  lanes: Lanes,
  candidacy: Band,
  node: number,
  us: number,
  requests = lanes
    .of(candidacy.node)
    .sent.filter((it) => it.to === node && it.sent_us <= us && asksFor(it, candidacy)),
): Answer {
  const { term } = candidacy;
  const [candidate, voter] = [lanes.name(candidacy.node), lanes.name(node)];
  const request = requests.toSorted((a, b) => arrival(a) - arrival(b) || 0)[0];
  const given = votesIn(lanes, node, term, us).find(({ vote }) => vote === candidacy.node);
  if (given) {
    const against = objections(lanes, candidacy, node, given.at_us, given.at_us);
    const answer = lanes
      .of(node)
      .sent.find(
        (it) =>
          request &&
          it.to === candidacy.node &&
          it.sent_us >= arrival(request) &&
          partOf(it) === "answer",
      );
    return {
      question: say(words.why_vote, { voter, candidate, term }),
      reasons: [
        say(words.voted, { voter, time: lanes.time(given.at_us) }),
        ...(against.length > 0 ? [words.had_to_refuse, ...against] : [words.nothing_forbids]),
        ...(answer?.lost ? [say(words.answer_lost, { why: LOSSES[answer.lost] })] : []),
      ],
    };
  }
  const open = say(words.could_vote, { voter, candidate, term });
  const question = lanes.reports.votes ? say(words.why_no_vote, { voter, candidate, term }) : open;
  if (request && arrival(request) > us) {
    const fate = request.lost
      ? say(words.request_lost, { why: LOSSES[request.lost] })
      : words.request_under_way;
    return {
      question,
      reasons: [fate, ...hindrances(lanes, [node, candidacy.node], request.sent_us)],
    };
  }
  const askedUs = request?.arrived_us ?? candidacy.from_us;
  const time = lanes.time(askedUs);
  const against = objections(lanes, candidacy, node, askedUs, us);
  const unexplained = [
    words.nothing_forbids,
    lanes.reports.votes ? words.vote_untold : words.votes_untold,
    ...(lanes.reports.logs ? [] : [words.logs_untold]),
    ...hindrances(lanes, [node, candidacy.node], askedUs),
    words.may_ignore,
  ];
  const asked = request
    ? say(words.request_arrived, { time })
    : say(words.request_unseen, { candidate, time });
  // If no rule forbids the vote, the replica may have voted without reporting it.
  return against.length > 0
    ? { question, reasons: [asked, ...against] }
    : { question: open, reasons: [asked, ...unexplained] };
}

/** Returns the rules that forbid a vote requested at `askedUs`, as sentences. */
function objections(
  lanes: Lanes,
  candidacy: Band,
  node: number,
  askedUs: number,
  us: number,
): string[] {
  const { term } = candidacy;
  const [candidate, voter] = [lanes.name(candidacy.node), lanes.name(node)];
  const reasons: string[] = [];
  const own = lanes.stateAt(node, askedUs - 1)?.term ?? 0;
  if (own > term) {
    reasons.push(say(words.later_term, { voter, term: own }));
  }
  const ours = logAt(lanes, node, askedUs - 1);
  const theirs = logAt(lanes, candidacy.node, candidacy.from_us);
  if (theirs && ours?.isAheadOf(theirs)) {
    reasons.push(
      say(words.log_ahead, {
        voter,
        index: ours.last,
        term: ours.lastTerm ?? 0,
        candidate,
        other_index: theirs.last,
        other_term: theirs.lastTerm ?? 0,
      }),
    );
  }
  // A vote that the replica reports after its response cannot explain that response.
  const answeredUs = lanes
    .of(node)
    .sent.find(
      (it) => it.to === candidacy.node && it.sent_us >= askedUs && partOf(it) === "answer",
    )?.sent_us;
  const spent = votesIn(lanes, node, term, Math.min(us, answeredUs ?? us)).find(
    ({ vote }) => vote !== candidacy.node,
  );
  if (spent) {
    const other = (spent.vote ?? node) === node ? words.itself : lanes.name(spent.vote);
    reasons.push(say(words.vote_spent, { voter, other, term, time: lanes.time(spent.at_us) }));
  }
  return reasons;
}

/**
 * Returns the reported states in which a replica has voted in a term. A candidate has voted for
 * itself.
 */
function votesIn(lanes: Lanes, node: number, term: number, us: number): State[] {
  return lanes
    .of(node)
    .states.filter(
      (it) =>
        it.term === term && it.at_us <= us && (it.vote !== undefined || it.role === "candidate"),
    );
}

/**
 * Classifies a message as a vote request or a vote response. Implementations name these
 * differently, but nearly all names contain “vote”. Returns `undefined` for any other message,
 * including pre-votes and inferred messages.
 */
function partOf({ kind, guessed }: Message): "request" | "answer" | undefined {
  if (guessed || !/vote/i.test(kind) || /pre.?vote/i.test(kind)) {
    return undefined;
  }
  return /res|rep|ok|ack|answer|grant|den[iy]|reject|refuse|voted/i.test(kind)
    ? "answer"
    : "request";
}

function asksFor(message: Message, { role, term, from_us, to_us, guessed }: Band): boolean {
  if (role !== "candidate" || guessed || partOf(message) !== "request") {
    return false;
  }
  // Match by the term in the message's text if there is one. Timestamps are less reliable, because
  // messages and state reports come through two pipes that may be read out of order.
  const own = /(?<![\w-])term"?[\s:=]+(\d+)/i.exec(message.text)?.[1];
  return own ? Number(own) === term : message.sent_us >= from_us && message.sent_us < to_us;
}
