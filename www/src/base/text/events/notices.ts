/**
 * Describes notices in sentences, and rates their importance. A new notice is a compile error until
 * it has a sentence.
 */
import counts from "../../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../../src/text/en/notices.json" with { type: "json" };
import type { BrokenLease, LossCause, Notice, TraceEvent } from "../../../../pkg/raftarium.js";
import { type Cases, match, type Payload, type Tag, tagOf } from "../../wasm/match.js";
import { PERSON } from "../../wasm/person.js";
import { actionText, actionWeight, isRoutine, type Weight } from "../actions.js";
import { messageName } from "../messages.js";
import {
  answerText,
  bytesText,
  clientName,
  duration,
  endpointName,
  labelled,
  membershipText,
  operationText,
  replicaName,
  sentence,
} from "../names.js";
import { counted, joined, say, worded } from "../say.js";
import { changeText, keepText, transferText } from "./decisions.js";
import { refusalText } from "./refusals.js";
import { violationText } from "./violations.js";

export const lossCauses = (): Record<LossCause, string> => ({
  chance: words.lost_by_chance,
  hand: words.lost_by_hand,
  cut: words.lost_link_cut,
  away: words.lost_client_away,
  replaced: words.lost_disk_replaced,
  dead: words.lost_receiver_crashed,
  crowded: words.lost_network_full,
});

const NOTICES: Cases<TraceEvent, string> = {
  // --- terms and leaders ---
  election_started: ({ replica, term }) =>
    say(words.election_started, { replica: replicaName(replica), term }),
  pre_vote_started: ({ replica, term }) =>
    say(words.pre_vote_started_in_full, { replica: replicaName(replica), term }),
  leader_elected: ({ replica, term }) =>
    say(words.leader_elected_in_full, { replica: replicaName(replica), term }),
  stepped_down: ({ replica, term }) =>
    say(words.stepped_down_in_full, { replica: replicaName(replica), term }),
  quorum_lost: ({ replica, term }) =>
    say(words.quorum_lost_in_full, { replica: replicaName(replica), term }),
  transfer: ({ replica, decision }) => labelled(replicaName(replica), transferText(decision)),

  // --- the log ---
  committed: ({ replica, commit_index }) =>
    say(words.committed, { replica: replicaName(replica), index: commit_index }),
  log_truncated: ({ replica, last_index }) =>
    say(words.log_truncated_in_full, { replica: replicaName(replica), last_index }),
  log_kept: ({ replica, follower, decision }) =>
    labelled(replicaName(replica), keepText(replicaName(follower), decision)),
  snapshot_taken: ({ replica, index, bytes }) =>
    say(words.snapshot_taken_in_full, {
      replica: replicaName(replica),
      index,
      bytes: bytesText(bytes),
    }),
  snapshot_installed: ({ replica, index }) =>
    say(words.snapshot_installed_in_full, { replica: replicaName(replica), index }),
  write_interrupted: ({ replica, whole, records }) =>
    say(words.write_interrupted_in_full, {
      records: counted(counts.records, records),
      replica: replicaName(replica),
      count: whole,
    }),

  // --- the membership ---
  membership_asked: ({ replica, decision }) =>
    say(words.membership_asked_in_full, {
      replica: replicaName(replica),
      decision: changeText(decision),
    }),
  membership_appended: ({ replica, membership }) =>
    say(words.membership_appended_in_full, {
      replica: replicaName(replica),
      membership: membershipText(membership),
    }),
  membership_committed: ({ membership }) =>
    say(words.membership_committed_in_full, { membership: membershipText(membership) }),

  // --- messages and clients ---
  message_refused: ({ replica, refusal }) =>
    say(words.message_refused_in_full, {
      replica: replicaName(replica),
      refusal: refusalText(refusal),
    }),
  message_lost: ({ from, to, kind, cause }) =>
    say(words.message_lost, {
      message: messageName(kind),
      from: endpointName(from),
      to: endpointName(to),
      cause: lossCauses()[cause],
    }),
  answered: ({ client, replica, operation: asked, answer: given, took_us, by_hand }) => {
    const [operation, answer] = [operationText(asked), answerText(given)];
    const [name, owner] = [replicaName(replica), ownerName(client)];
    return by_hand
      ? say(words.answered_by_hand_in_full, { replica: name, client: owner, operation, answer })
      : say(words.answered_in_full, {
          replica: name,
          client: owner,
          operation,
          answer,
          time: duration(took_us),
        });
  },
  gave_up: (ending) => {
    const { client, operation, attempts } = ending;
    return (
      redirectText(ending) ??
      (client === PERSON
        ? say(words.gave_up_you, {
            operation: operationText(operation),
            attempts: counted(counts.attempts, attempts),
          })
        : say(words.gave_up_in_full, {
            client: clientName(client),
            operation: operationText(operation),
            attempts: counted(counts.attempts, attempts),
          }))
    );
  },
  session_renewed: ({ client, session }) =>
    say(words.session_renewed_in_full, { client: ownerName(client), session }),

  // --- outside actions ---
  done: ({ action, message }) => actionText(action, undefined, message?.summary),
  skipped: ({ action }) => say(words.skipped_in_full, { action: actionText(action) }),

  // --- alarms ---
  stale_read: (read) =>
    joined("sentences", [staleReadText(read), sentence(match(read.voided_by, VOIDED))]),
  stuck: ({ text }) => worded(text),
  violated: ({ violation }) => violationText(violation),
};

/** The reasons why a lease's guarantee did not hold for a stale read. */
const VOIDED: Cases<BrokenLease, string> = {
  flaw: () => words.void_flaw,
  rates_apart: ({ leader, follower }) =>
    say(words.void_rates_apart_in_full, {
      leader: replicaName(leader),
      follower: replicaName(follower),
    }),
  clock_jumped: ({ replica }) =>
    say(words.void_clock_jumped_in_full, { replica: replicaName(replica) }),
  clock_stalled: ({ replica }) =>
    say(words.void_clock_stalled_in_full, { replica: replicaName(replica) }),
  timed_out_by_hand: ({ replica }) =>
    say(words.void_timed_out_by_hand_in_full, { replica: replicaName(replica) }),
};

/**
 * The kinds of notice that appear in the list of events, but are too frequent to displace the important ones.
 */
const MINOR = new Set<Tag<TraceEvent>>([
  "election_started",
  "pre_vote_started",
  "committed",
  "log_kept",
  "snapshot_taken",
  "message_refused",
  "session_renewed",
  "skipped",
]);

/** Returns a notice as a sentence. */
export function noticeText({ what }: Notice): string {
  return sentence(match(what, NOTICES));
}

type Ending = Omit<Payload<TraceEvent, "gave_up">, "sequence" | "took_us">;

/** Returns the redirect that ended a request's only attempt. The client has then not given up on a silent cluster. */
export function redirectIn({ attempts, cause }: Pick<Ending, "attempts" | "cause">) {
  return attempts === 1 && "redirect" in cause ? cause.redirect : undefined;
}

/** Describes the redirect that ended a request's only attempt, if any. */
export function redirectText(ending: Ending): string | undefined {
  const redirect = redirectIn(ending);
  if (!redirect) {
    return undefined;
  }
  const names = {
    replica: replicaName(redirect.replica),
    client: ownerName(ending.client),
    operation: operationText(ending.operation),
  };
  const text =
    redirect.leader === undefined
      ? say(words.redirected_nowhere, names)
      : say(words.redirected, { ...names, leader: replicaName(redirect.leader) });
  const isUsers = ending.client === PERSON || ending.new_client;
  return isUsers ? joined("sentences", [text, words.not_sent_again]) : text;
}

/** Returns the importance of a notice. */
export function noticeWeight(notice: Notice): Weight {
  const { what } = notice;
  if ("done" in what) {
    return actionWeight(what.done.action);
  }
  if ("message_lost" in what) {
    return what.message_lost.cause === "hand" ? 1 : 0;
  }
  if ("answered" in what) {
    return endsUserRequest(notice) ? 1 : 0;
  }
  if ("gave_up" in what && redirectIn(what.gave_up) && !endsUserRequest(notice)) {
    return 1;
  }
  return MINOR.has(tagOf(what)) ? 1 : 2;
}

/** True for the end of the user's request, a fault or a repair, and a new leader. */
export function isMilestone(notice: Notice): boolean {
  const { what } = notice;
  if ("done" in what) {
    const { action } = what.done;
    // Clients leave while a table's logs are built, and a delivery would have occurred anyway.
    return (
      !isRoutine(action) && !("leave" in action || "deliver" in action || "deliver_all" in action)
    );
  }
  return endsUserRequest(notice) || "leader_elected" in what;
}

function endsUserRequest({ what }: Notice): boolean {
  const ending = "answered" in what ? what.answered : "gave_up" in what ? what.gave_up : undefined;
  return ending?.client === PERSON || Boolean(ending?.new_client);
}

/** True if the notice reports a stale read, a stuck cluster or a violation. */
export function isAlarming({ what }: Notice): boolean {
  return "stale_read" in what || "stuck" in what || "violated" in what;
}

function ownerName(client: number): string {
  return client === PERSON ? words.your : say(words.of_client, { client: clientName(client) });
}

/** Describes a stale read without its cause. */
export function staleReadText({
  replica,
  client,
  committed_index,
  read_index,
}: Payload<TraceEvent, "stale_read">): string {
  return say(words.stale_read_in_full, {
    replica: replicaName(replica),
    client: clientName(client),
    read_index,
    committed_index,
  });
}
