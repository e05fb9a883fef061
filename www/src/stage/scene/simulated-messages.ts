/** Makes the messages of a simulated scene, with their progress and their words. */
import { type MessageDetail, MessageField, type View } from "../../../pkg/raftarium.js";
import type { Frame } from "../../core/session.js";
import type { DetailCache } from "../../core/world/detail-cache.js";
import type { Message } from "../../picture/scene.js";
import {
  annotated,
  briefWords,
  figureWords,
  fullWords,
  lostWords,
  type Words,
} from "../../text/message-words.js";
import { IS_REPLY } from "../../text/messages.js";
import { countMessages, type InFlight, readMessages } from "../../wasm/in-flight.js";
import { LINKED_MAX } from "../paint/layout.js";
import { type LessonOptions, type SceneOptions, termShown } from "./options.js";

/** The greatest number of messages in a scene. A healthy cluster never has more in flight. */
const SHOWN_MAX = 4096;
/** With more messages in flight than this, none gets words, which each cost a call into the core. */
const WORDED_MAX = 64;
/** A message starts to fade at this part of its way to the place where it is lost. */
const FADES_FROM = 0.6;

export function messagesOf(
  frame: Frame,
  details: DetailCache,
  { lesson, parts, isFast }: SceneOptions,
): Message[] {
  const { view, messages: rows, nowUs } = frame;
  const isWorded =
    !isFast && view.replicas.length <= LINKED_MAX && (lesson || countMessages(rows) <= WORDED_MAX);
  const messages: Message[] = [];
  for (const [row, message] of readMessages(rows, SHOWN_MAX).entries()) {
    if (lesson && !isTaught(message, view, lesson)) {
      continue;
    }
    const { id, from, to, kind, term } = message;
    const { share, opacity } = progressOf(rows, row, nowUs);
    const bare = {
      id,
      from,
      to,
      kind,
      term: termShown(term, lesson),
      share,
      opacity,
      isReply: IS_REPLY[kind],
      isHeld: message.held,
      isDuplicate: message.duplicate,
      label: kind === "heartbeat" ? [] : undefined,
    };
    const detail = isWorded && (lesson || kind !== "heartbeat") ? details.message(id) : undefined;
    if (!detail) {
      messages.push(bare);
    } else if (lesson) {
      messages.push({ ...bare, ...lessonWords(detail, view, lesson, parts?.logs ?? true) });
    } else {
      messages.push({
        ...bare,
        label: answersHeartbeat(message, detail, view, details)
          ? []
          : figureWords(detail, view).lines,
      });
    }
  }
  const losses = lesson?.spotlight.losses(frame.recent, messages, nowUs) ?? [];
  return [
    ...losses.map(({ atUs: _, ...loss }) => ({
      ...loss,
      isLost: true,
      label: ["✕"],
      speech: lostWords(loss.kind),
    })),
    ...messages,
  ];
}

/** True if an acknowledgement reports no new entry to its leader, and no read waits for it. */
function answersHeartbeat(
  { from, to }: InFlight,
  { body }: MessageDetail,
  view: View,
  details: DetailCache,
): boolean {
  if (typeof body !== "object" || !("append_accepted" in body)) {
    return false;
  }
  const known = details.followers(view, to).find((follower) => follower.id === from)?.match_index;
  return (
    body.append_accepted.match_index <= (known ?? Number.POSITIVE_INFINITY) &&
    view.replicas[to - 1]?.waiting_reads === 0
  );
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
    speech: {
      ...noted(fullWords(detail, view, taught)),
      roomy: noted(fullWords(detail, view, { ...taught, isRoomy: true })).lines,
    },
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

function progressOf(rows: Float64Array, row: number, nowUs: number) {
  const time = (field: MessageField) => rows[row * MessageField.Stride + field] ?? 0;
  const sentUs = time(MessageField.SentUs);
  // These times are negative if the message is not held, or will not be lost.
  const [heldUs, lostUs] = [time(MessageField.HeldUs), time(MessageField.LostUs)];
  const towards = (us: number) =>
    Math.max(0, Math.min(1, ((heldUs >= 0 ? heldUs : nowUs) - sentUs) / Math.max(1, us - sentUs)));
  const lost = lostUs >= 0 && heldUs < 0 ? towards(lostUs) : 0;
  return {
    share: towards(time(MessageField.ArriveUs)),
    opacity: 1 - Math.max(0, lost - FADES_FROM),
  };
}
