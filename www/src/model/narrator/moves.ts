/**
 * Describes the latest move of a run by hand. The text depends only on the shown moment, so it is the same after a
 * press, a seek and a link.
 */
import words from "../../../../src/text/en/by-hand.json" with { type: "json" };
import tour from "../../../../src/text/en/tour.json" with { type: "json" };
import type {
  MessageKind,
  MessageSummary,
  NamedMessage,
  ReplicaView,
  View,
} from "../../../pkg/raftarium.js";
import { actionText } from "../../base/text/actions.js";
import { receiptText } from "../../base/text/events/happenings.js";
import { endpointName, replicaName } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { type InFlight, readMessages, sendingTimes } from "../../base/wasm/in-flight.js";
import { isMajority, talliesOf } from "../../base/wasm/membership.js";
import { reasonsNow } from "../time/step-text.js";
import type { RunningWorld } from "../world/running-world.js";
import { copiesAt, entriesOf, type RequestId } from "./hops.js";
import { copiesText, factText, outcomeText } from "./sentences.js";

/** The moment after a move, with the messages that the move has sent. */
interface Move {
  readonly run: RunningWorld;
  readonly view: View;
  readonly sent: readonly InFlight[];
}

export function moveText(run: RunningWorld, view: View): string {
  const notices = run.call("recent", view.now_us);
  const done = notices.map(({ what }) => ("done" in what ? what.done : undefined)).find(Boolean);
  if (!done) {
    return "";
  }
  const { action, message } = done;
  const sent = sentNow(run, view);
  const reasons = reasonsNow(run, view, notices);
  if (message && "deliver" in action) {
    const answer = notices.find(({ what }) => "answered" in what);
    return answer ? outcomeText(answer) : deliveryText(message, { run, view, sent }, reasons);
  }
  const [campaign] = notices.flatMap(({ what }) =>
    "election_started" in what ? what.election_started : [],
  );
  if (campaign && "time_out" in action && sent.length > 0) {
    return say(tour.timeout, { candidate: replicaName(campaign.replica), term: campaign.term });
  }
  const text = actionText(action, run.scenario.timing.tick_us, message?.summary);
  return joined("sentences", [text, "wake" in action && retryText(sent), reasons]);
}

function deliveryText(
  { summary, outcome = "taken" }: NamedMessage,
  move: Move,
  reasons: string,
): string {
  const receipt = receiptText(summary, outcome);
  const { from, to } = summary;
  const receiver = "replica" in to ? move.view.replicas[to.replica - 1] : undefined;
  if (!receiver) {
    const waits =
      "client" in to && move.view.clients.some(({ id, current }) => id === to.client && current);
    return joined("sentences", [
      receipt,
      retryText(move.sent) ?? (waits && words.client_waits),
      reasons,
    ]);
  }
  if ("client" in from) {
    const request = { client: from.client, sequence: summary.number };
    return joined("sentences", [receipt, requestText(receiver, request, move), reasons]);
  }
  if (outcome !== "taken") {
    // The receipt has the reason for ignoring the message.
    return receipt;
  }
  if (summary.kind === "vote_granted" && !move.view.violation) {
    return voteText(receiver, from.replica);
  }
  const isAnswered = move.sent.some(({ kind }) => kind === "client_answer");
  return joined("sentences", [
    receipt,
    reasons || routineText(summary, receiver, move),
    isAnswered && words.answer_waits,
  ]);
}

function sentNow(run: RunningWorld, { now_us }: View): InFlight[] {
  const messages = run.call("messages");
  const times = sendingTimes(messages);
  return readMessages(messages, Infinity).filter((_, place) => times[place] === now_us);
}

function voteText(
  { id: candidate, term, role, membership, votes }: ReplicaView,
  voter: number,
): string {
  const campaign = { candidate, term, voters: [voter] };
  return role === "leader"
    ? factText({ kind: "elected", ...campaign })
    : factText({ kind: "vote", ...campaign, tallies: talliesOf(membership, votes) });
}

/** Describes the usual outcomes of replication, for which a replica records no decision. */
function routineText(
  { kind, from, number: index }: MessageSummary,
  receiver: ReplicaView,
  { run, sent }: Move,
): string | undefined {
  const replica = replicaName(receiver.id);
  if (sent.some((reply) => reply.kind === "append_accepted")) {
    return index > 0 ? say(words.matches, { replica, index }) : say(words.follows, { replica });
  }
  if (kind === "append_rejected" && sent.length > 0) {
    return say(words.backs_up, { replica });
  }
  if (kind !== "append_accepted" || receiver.role !== "leader") {
    return undefined;
  }
  if (sent.some((next) => next.kind === "append_entries")) {
    return say(tour.sends, { leader: replica, replica: endpointName(from) });
  }
  if (index <= receiver.commit_index) {
    return undefined;
  }
  const { tallies } = run.enter((world) => copiesAt(world, receiver, index));
  return isMajority(tallies)
    ? undefined
    : say(tour.lacks_copies, { leader: replica, index, copies: copiesText(tallies) });
}

/** Says what a replica has done with a client's request, for which it records no decision. */
function requestText(
  receiver: ReplicaView,
  request: RequestId,
  { run, sent }: Move,
): string | false {
  const name = replicaName(receiver.id);
  const replies = (kind: MessageKind) => sent.some((reply) => reply.kind === kind);
  if (replies("client_answer")) {
    return words.answer_waits;
  }
  if (receiver.role !== "leader") {
    return replies("client_redirect") && say(words.redirects, { replica: name });
  }
  const index = run.enter((world) => entriesOf(world, receiver.id, request)).at(-1)?.index;
  return (
    index === receiver.log.last_index &&
    joined("sentences", [
      say(words.appends, { leader: name, index }),
      sent.length === 0 && words.keeps_entry,
    ])
  );
}

function retryText(sent: readonly InFlight[]): string | undefined {
  const request = sent.find(({ kind }) => kind === "client_request");
  return request && say(words.asks_again, { replica: replicaName(request.to) });
}
