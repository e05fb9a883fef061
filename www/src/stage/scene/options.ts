/** The choices that decide how much of the simulator's state a scene holds. */
import type { MessageDetail } from "../../../pkg/raftarium.js";
import type { StageParts } from "../../picture/look.js";
import type { Spotlight } from "../../picture/spotlight.js";

export interface SceneOptions {
  /** The parts that will be drawn. Details that only other parts need are not fetched. The default is everything. */
  readonly parts?: StageParts | undefined;
  /** The ratio of virtual time to wall time, by which flashes fade. Without it there are none. */
  readonly speed?: number | undefined;
  /** True if time runs too fast to read messages, or to follow each change of a store. */
  readonly isFast?: boolean | undefined;
  /** The wall time, which limits how often the stores change while `isFast` is set. */
  readonly nowMs?: number;
  /** The replica that the reader inspects. */
  readonly watched?: number | undefined;
  readonly lesson?: LessonOptions | undefined;
}

/** A lesson's step shows only the concepts that have been explained. */
export interface LessonOptions {
  readonly timers: boolean;
  readonly terms: boolean;
  readonly spotlight: Spotlight;
  /** True if the task is "Be a replica", so that the client is not the user. */
  readonly playsReplica: boolean;
  /** True if the client is drawn even before its first request. */
  readonly client: boolean;
  /** The messages that are drawn: all, all but heartbeats and their replies, or only those that the step names. */
  readonly messages: "all" | "notable" | "named";
  readonly notes: MessageNotes | undefined;
}

export interface MessageNotes {
  /** True if client requests are labelled with their sequence numbers. */
  readonly numbersRequests: boolean;
  /** True if the message is held, or takes much longer than the maximum latency of its link. */
  isDelayed(message: MessageDetail): boolean;
}

/** Before a lesson has explained terms, all look like the first, because a change of colour would mean nothing. */
export function termShown(term: number, lesson: Pick<LessonOptions, "terms"> | undefined): number {
  return lesson?.terms === false ? Math.min(1, term) : term;
}
