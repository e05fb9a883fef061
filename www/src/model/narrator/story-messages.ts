/** Reads the messages for which the steps of a narration wait. */
import type { StoryMessage } from "../../../pkg/raftarium.js";
import { endOf } from "../../picture/scene/scene.js";
import type { MessageInFlight } from "./facts.js";

/** Returns a step's message in the form of a message in flight, which it still is in the picture of its arrival. */
export function asInFlight({ message }: StoryMessage): MessageInFlight {
  const { id, from, to, kind, term, duplicate } = message.view;
  return { id, from: endOf(from), to: endOf(to), kind, term, held: false, duplicate, ...message };
}

/** Returns the messages that belong under a step: those whose arrival has brought it, and those that will bring the next. */
export function messagesUnder(step: number, all: readonly StoryMessage[]): StoryMessage[] {
  // Several steps may share a microsecond. One without a message keeps that of the step before it.
  const latest = all.filter((it) => it.has_arrived && it.step <= step).map((it) => it.step);
  return all.filter((it) => !it.has_arrived || it.step === Math.max(...latest));
}
