/** Chooses the details and the words of a lesson's scene. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { MessageDetail, View } from "../../../../pkg/raftarium.js";
import { annotated, briefWords, fullWords, type Words } from "../../../base/text/message-words.js";
import type { InFlight } from "../../../base/wasm/in-flight.js";
import { PERSON } from "../../../base/wasm/person.js";
import type { SceneFilter } from "../../../model/describe/options.js";
import type { Message } from "../../../picture/scene/scene.js";
import type { Spotlight } from "../../../picture/scene/spotlight.js";
import type { MessageNotes } from "./facts.js";

/** A lesson's step shows only the concepts that have been explained. */
export interface LessonOptions {
  readonly timers: boolean;
  readonly terms: boolean;
  /** True if replicas without a majority are labelled, which would answer the question of a task. */
  readonly shortfalls: boolean;
  readonly spotlight: Spotlight;
  /** True if the task is "Be a replica", so that the client is not the user. */
  readonly playsReplica: boolean;
  /** True if the client is drawn even before its first request. */
  readonly client: boolean;
  /** The messages that are drawn: all, all but heartbeats and their replies, or only those that the step names. */
  readonly messages: "all" | "notable" | "named";
  readonly notes: MessageNotes | undefined;
}

/** `logs` is true if the stage shows the logs. */
export function filterOf(lesson: LessonOptions, view: View, logs = true): SceneFilter {
  const { spotlight } = lesson;
  return {
    hidesTimers: !lesson.timers,
    hidesTerms: !lesson.terms,
    namesShortfalls: lesson.shortfalls,
    hidesProgress: true,
    hidesSuccess: true,
    showsOwnStanding: true,
    showsPending: true,
    personName: lesson.playsReplica ? words.card_client : words.card_you,
    spotlight,
    // A request that was given up would distract from a step with other subjects.
    showsClient: ({ id, current, away }, ending) =>
      (lesson.client && id === PERSON) ||
      Boolean(current || (ending ? "answered" in ending.what || !spotlight.about.length : away)),
    showsMessage: (message) => isTaught(message, view, lesson),
    hidesLoss: (kind, share) => spotlight.strength > 0 || kind === "heartbeat" || share === 1,
    wordsOf: (detail) => lessonWords(detail, view, lesson, logs),
  };
}

function lessonWords(
  detail: MessageDetail,
  view: View,
  { terms, spotlight, notes }: LessonOptions,
  logs: boolean,
): Partial<Message> {
  const { kind } = detail.view;
  const taught = { logs, terms, cells: spotlight.cells() };
  const isRoutine = kind === "heartbeat" || kind === "append_accepted";
  const noted = (said: Words) =>
    notes && !isRoutine && said.lines.length > 0
      ? annotated(said, detail, notes.numbersRequests, notes.isDelayed(detail))
      : said;
  return {
    label: noted(briefWords(kind, detail, taught)).lines,
    speech: noted(fullWords(detail, view, taught)),
    carries: detail.short,
  };
}

/** True unless a lesson leaves the message out, because it would distract from the step. */
function isTaught(message: InFlight, view: View, { messages, spotlight }: LessonOptions): boolean {
  if (messages === "all" || message.held || spotlight.lights(message)) {
    return true;
  }
  // A write that left the picture on its way would look lost, although it is only slow.
  if (message.kind === "append_entries" || message.kind === "client_request") {
    return true;
  }
  const leader = view.replicas[message.to - 1];
  const isIdleReply =
    message.kind === "append_accepted" && leader?.commit_index === leader?.log.last_index;
  return messages === "notable" && message.kind !== "heartbeat" && !isIdleReply;
}
