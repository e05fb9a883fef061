/** Decodes the messages in flight, which the core passes as one row of numbers each. */

import type { Action, MessageKind } from "../../../pkg/raftarium.js";
import { MessageField } from "../../../pkg/raftarium.js";
import { messageKinds } from "./load.js";
import { payloadOf } from "./match.js";

/** A message in flight. */
export interface InFlight {
  id: number;
  /** The sender's ID, which is negated for a client. `to` is the receiver's ID in the same form. */
  from: number;
  to: number;
  kind: MessageKind;
  term: number;
  entries: number;
  held: boolean;
  /** True if the message is a duplicate of another message. */
  duplicate: boolean;
  /** True if a run by hand has moved on to a later term. */
  old?: boolean;
}

let kinds: readonly MessageKind[] | undefined;

/** Returns the kinds of message, indexed by their numeric codes. The core must be loaded. */
export function kindsByNumber(): readonly MessageKind[] {
  kinds ??= messageKinds();
  return kinds;
}

/** Returns the number of messages in flight. */
export function countMessages(messages: Float64Array): number {
  return messages.length / MessageField.Stride;
}

/** Returns at most `limit` messages, in the order in which they were sent. */
export function readMessages(messages: Float64Array, limit: number): InFlight[] {
  const length = Math.min(countMessages(messages), limit);
  return Array.from({ length }, (_, place) => readAt(messages, place * MessageField.Stride));
}

/** Returns the message with the given ID, or `undefined` if it is no longer in flight. */
export function findMessage(messages: Float64Array, id: number): InFlight | undefined {
  for (let at = 0; at < messages.length; at += MessageField.Stride) {
    if (messages[at + MessageField.Id] === id) {
      return readAt(messages, at);
    }
  }
  return undefined;
}

/** Returns the ID of the message to which an action applies, if there is one. */
export function messageIdIn(action: Action): number | undefined {
  return Object(payloadOf(action)).message;
}

/** Returns the time at which each message was sent, in the order of `readMessages`. */
export function sendingTimes(messages: Float64Array): number[] {
  return Array.from(
    { length: countMessages(messages) },
    (_, place) => messages[place * MessageField.Stride + MessageField.SentUs] ?? 0,
  );
}

function readAt(messages: Float64Array, at: number): InFlight {
  const field = (place: MessageField) => messages[at + place] ?? 0;
  return {
    id: field(MessageField.Id),
    from: field(MessageField.From),
    to: field(MessageField.To),
    kind: kindsByNumber()[field(MessageField.Kind)] ?? "heartbeat",
    term: field(MessageField.Term),
    entries: field(MessageField.Entries),
    held: field(MessageField.HeldUs) >= 0,
    duplicate: field(MessageField.Duplicate) === 1,
    old: field(MessageField.Old) === 1,
  };
}
