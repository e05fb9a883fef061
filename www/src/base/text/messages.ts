/** The name and the meaning of each kind of message. A new kind is a compile error until it has both. */
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../src/text/en/messages.json" with { type: "json" };
import type { MessageKind } from "../../../pkg/raftarium.js";
import type { InFlight } from "../wasm/in-flight.js";
import { endName } from "./names.js";
import { counted, joined, say } from "./say.js";

/** True for each kind of message that answers another. The kinds are in the order of the legend. */
export const IS_REPLY: Record<MessageKind, boolean> = {
  request_vote: false,
  vote_granted: true,
  vote_denied: true,
  heartbeat: false,
  append_entries: false,
  append_accepted: true,
  append_rejected: true,
  client_request: false,
  client_answer: true,
  client_redirect: true,
  request_pre_vote: false,
  pre_vote_granted: true,
  pre_vote_denied: true,
  install_snapshot: false,
  snapshot_received: true,
  read_index: false,
  read_index_answer: true,
  timeout_now: false,
  fetch_log: false,
  fetched_entries: true,
  fetched_snapshot: true,
};

export function messageName(kind: MessageKind): string {
  return words[kind];
}

/** Returns the legend's explanation of a kind of message. */
export function messageMeaning(kind: MessageKind): string {
  return words[`${kind}_meaning`];
}

/**
 * Describes a message in flight, such as "AppendEntries from R1 to R2, term 3, 2 entries, held".
 */
export function messageText(message: InFlight): string {
  const parts = [
    say(words.in_flight, {
      message: messageName(message.kind),
      from: endName(message.from),
      to: endName(message.to),
    }),
  ];
  if (message.term > 0) {
    parts.push(say(words.in_term, { term: message.term }));
  }
  if (message.entries > 0) {
    parts.push(counted(counts.entries, message.entries));
  }
  if (message.duplicate) {
    parts.push(words.second_copy);
  }
  if (message.held) {
    parts.push(words.held);
  }
  return joined("phrases", parts);
}
