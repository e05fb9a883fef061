/** The name, the meaning and the shape of each kind of message. A new kind is a compile error until it has all three. */
import counts from "../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../src/text/en/messages.json" with { type: "json" };
import type { MessageKind } from "../../pkg/raftarium.js";
import type { InFlight } from "../wasm/in-flight.js";
import { endName } from "./names.js";
import { counted, say } from "./say.js";

/** The outline tells the kind of question or answer. */
export type Outline =
  | "triangle"
  | "drop"
  | "card"
  | "arrow"
  | "diamond"
  | "pages"
  | "hexagon"
  | "chevron";

/** The sign inside tells how the answer came out. */
export type Sign = "question" | "check" | "cross" | "dot" | "turn" | "lines" | "bang";

export interface MessageShape {
  readonly outline: Outline;
  /** Half the width of other shapes unless given. */
  readonly size?: number;
  /** Hollow is a no. */
  readonly hollow?: true;
  /** Dotted and hollow: something is only tried, or fetched without a leader. */
  readonly dotted?: true;
  readonly sign?: Sign;
  /** Where along its direction the sign is; in the middle unless given. */
  readonly signAt?: number;
  readonly signSize?: number;
}

/** In the order of the legend. */
export const MESSAGES: Record<MessageKind, MessageShape> = {
  request_vote: { outline: "triangle", sign: "question", signAt: -0.3, signSize: 0.8 },
  vote_granted: { outline: "drop", sign: "check" },
  vote_denied: { outline: "drop", hollow: true, sign: "cross" },
  heartbeat: { outline: "drop", size: 0.62, hollow: true },
  append_entries: { outline: "card" },
  append_accepted: { outline: "arrow", sign: "check", signAt: 0.05, signSize: 0.85 },
  append_rejected: { outline: "arrow", hollow: true, sign: "cross", signAt: 0.05, signSize: 0.85 },
  client_request: { outline: "diamond", sign: "dot", signAt: 0.05, signSize: 0.8 },
  client_answer: { outline: "diamond", sign: "check", signAt: 0.05, signSize: 0.85 },
  client_redirect: { outline: "diamond", hollow: true, sign: "turn", signAt: 0.05, signSize: 0.75 },
  request_pre_vote: {
    outline: "triangle",
    dotted: true,
    sign: "question",
    signAt: -0.3,
    signSize: 0.8,
  },
  pre_vote_granted: { outline: "drop", dotted: true, sign: "check" },
  pre_vote_denied: { outline: "drop", dotted: true, sign: "cross" },
  install_snapshot: { outline: "pages", sign: "lines", signAt: -0.1, signSize: 0.8 },
  snapshot_received: { outline: "arrow", sign: "lines", signAt: 0.1, signSize: 0.6 },
  read_index: { outline: "hexagon", sign: "question", signAt: 0.05, signSize: 0.8 },
  read_index_answer: { outline: "hexagon", sign: "check", signAt: 0.05, signSize: 0.85 },
  timeout_now: { outline: "chevron", sign: "bang", signAt: 0.4, signSize: 0.8 },
  fetch_log: { outline: "card", dotted: true, sign: "question", signAt: 0.05, signSize: 0.8 },
  fetched_entries: { outline: "card", dotted: true },
  fetched_snapshot: { outline: "pages", dotted: true, sign: "lines", signAt: -0.1, signSize: 0.8 },
};

export function messageName(kind: MessageKind): string {
  return words[kind];
}

/** For the legend. */
export function messageMeaning(kind: MessageKind): string {
  return words[`${kind}_meaning`];
}

/** "AppendEntries from R1 to R2, term 3, 2 entries, held". */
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
  return parts.join(", ");
}
