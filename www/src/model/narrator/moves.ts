/**
 * Reports the moves of a run by hand. A move's fact depends only on the moment after it, so it is the same after a
 * press, a seek and a link.
 */
import type {
  Action,
  Delivery,
  LostElection,
  MessageKind,
  MessageSummary,
  Notice,
  Simulation,
  View,
} from "../../../pkg/raftarium.js";
import { readMessages, sendingTimes } from "../../base/wasm/in-flight.js";
import { talliesOf } from "../../base/wasm/membership.js";
import { comparesLengths } from "../../base/wasm/rules.js";
import type { Tally } from "../../picture/scene/scene.js";
import { copiesAt } from "./hops.js";

const BRING_VOTES = new Set<MessageKind>(["request_vote", "vote_granted"]);

export interface MoveFact {
  readonly kind: "move";
  readonly action: Action;
  /** The message that the action names. */
  readonly message: MessageSummary | undefined;
  readonly arrivals: readonly Arrival[];
  readonly notices: readonly Notice[];
  /** The replica to which a client has just sent its request. */
  readonly asked: number | undefined;
  readonly leader: number | undefined;
  /** The clients that still wait for an answer. */
  readonly waiting: readonly number[];
  readonly lost: LostElection | undefined;
}

export interface Arrival extends Delivery {
  /** The receiver's votes, or else its copies of the entry that the message acknowledges. */
  readonly tallies: readonly Tally[];
  /** True if the receiver votes by the lengths of the logs alone. */
  readonly votesByLength: boolean;
}

/** Returns the fact of a world's latest move, if it has had one. */
export function reportMove(world: Simulation): MoveFact | undefined {
  const view = world.view();
  const notices = world.recent(view.now_us);
  const done = notices.map(({ what }) => ("done" in what ? what.done : undefined)).find(Boolean);
  if (!done) {
    return undefined;
  }
  const arrivals = world.deliveries().map((delivery) => arrivalOf(delivery, world, view));
  const messages = world.messages();
  const times = sendingTimes(messages);
  const request = readMessages(messages, Infinity).findLast(
    ({ kind }, place) => kind === "client_request" && times[place] === view.now_us,
  );
  const lost = world.lostElection();
  const matters =
    lost && (view.leader === undefined || isNews(lost, done.action, notices, arrivals));
  return {
    kind: "move",
    action: done.action,
    message: done.message?.summary,
    arrivals,
    notices: notices.filter(({ what }) => !("done" in what || "message_lost" in what)),
    asked: request?.to,
    leader: view.leader,
    waiting: view.clients.filter(({ current }) => current).map(({ id }) => id),
    lost: matters ? lost : undefined,
  };
}

function arrivalOf(delivery: Delivery, world: Simulation, view: View): Arrival {
  const { to, kind, number } = delivery.message;
  const receiver = "replica" in to ? view.replicas[to.replica - 1] : undefined;
  if (!receiver) {
    return { ...delivery, tallies: [], votesByLength: false };
  }
  const tallies =
    kind === "append_accepted"
      ? copiesAt(world, receiver, number).tallies
      : talliesOf(receiver.membership, delivery.after?.votes ?? []);
  return { ...delivery, tallies, votesByLength: comparesLengths(view.rules, receiver.id) };
}

/** Beside a leader of any term, the cluster works, so a candidate's defeat matters only in a move of its own election. */
function isNews(
  { term, leader }: LostElection,
  action: Action,
  notices: readonly Notice[],
  arrivals: readonly Delivery[],
): boolean {
  const isBallot = ({ message, after }: Delivery) =>
    message.term === term &&
    (message.kind === "request_vote" ||
      (message.kind.startsWith("vote_") && after?.role === "candidate"));
  // Only a candidate whose term has no leader can be defeated by a fault.
  const costsVotes =
    leader === undefined &&
    ("crash" in action ||
      notices.some(
        ({ what }) => "message_lost" in what && BRING_VOTES.has(what.message_lost.kind),
      ));
  return (
    costsVotes ||
    notices.some(({ what }) => "election_started" in what) ||
    (arrivals.length > 0 && arrivals.every(isBallot))
  );
}
