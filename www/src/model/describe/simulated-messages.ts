/** Makes the messages of a simulated scene, with their progress and their words. */
import speech from "../../../../src/text/en/speech.json" with { type: "json" };
import { type MessageDetail, MessageField, type View } from "../../../pkg/raftarium.js";
import { figureWords, fullWords, lostWords } from "../../base/text/message-words.js";
import { IS_REPLY } from "../../base/text/messages.js";
import { say } from "../../base/text/say.js";
import { countMessages, type InFlight, readMessages } from "../../base/wasm/in-flight.js";
import { LINKED_MAX } from "../../picture/paint/layout.js";
import { pairsOf } from "../../picture/paint/world/links.js";
import type { Message, Scene } from "../../picture/scene/scene.js";
import type { Loss } from "../../picture/scene/spotlight.js";
import { asInFlight, messagesUnder } from "../narrator/story-messages.js";
import type { DetailCache } from "../world/detail-cache.js";
import type { Frame } from "../world/frame.js";
import { type SceneOptions, termShown } from "./options.js";

/** The greatest number of messages in a scene. A healthy cluster never has more in flight. */
const SHOWN_MAX = 4096;
/** With more messages in flight than this, none gets words, which each cost a call into the core. */
const WORDED_MAX = 64;
/** A message starts to fade at this part of its way to the place where it is lost. */
const FADES_FROM = 0.6;

/** A message of a run by hand waits at this part of its way. It is nearer to the follower, so that a round fans out. */
const WAITING_SHARE = { request: 0.56, reply: 0.4 };
/** The picture has room for the words of this many waiting messages. The earlier ones are dots. */
const NEWEST_WORDED = 9;

/** Returns a scene's messages, and in a run by hand the counts of the old ones. */
export function networkOf(
  frame: Frame,
  details: DetailCache,
  options: SceneOptions,
): { messages: Message[]; backlogs: Scene["backlogs"] } {
  const { view } = frame;
  if (view.offers.links) {
    return { messages: movingMessages(frame, details, options), backlogs: undefined };
  }
  const waiting = readMessages(frame.messages, Infinity);
  return {
    messages: waitingMessages(waiting, view, details, options),
    backlogs: backlogsOf(waiting, view),
  };
}

function movingMessages(
  frame: Frame,
  details: DetailCache,
  { isFast, hidesTerms, spotlight, showsMessage, wordsOf, step }: SceneOptions,
): Message[] {
  const { view, messages: rows, nowUs } = frame;
  const isWorded =
    !isFast && view.replicas.length <= LINKED_MAX && (wordsOf || countMessages(rows) <= WORDED_MAX);
  const awaited = step === undefined ? [] : messagesUnder(step, details.storyMessages(view));
  const messages: Message[] = [];
  for (const [row, message] of readMessages(rows, SHOWN_MAX).entries()) {
    if (showsMessage && !showsMessage(message)) {
      continue;
    }
    const { id, to, kind } = message;
    const bare = { ...bareMessage(message, hidesTerms), ...progressOf(rows, row, nowUs) };
    const own = awaited.find((it) => it.message.view.id === id)?.message;
    const detail = isWorded && (wordsOf || kind !== "heartbeat") ? details.message(id) : undefined;
    if (own && !wordsOf && !isFast) {
      messages.push({ ...bare, label: awaitedWords(own, view) });
    } else if (!detail) {
      messages.push(bare);
    } else if (wordsOf) {
      messages.push({ ...bare, ...wordsOf(detail) });
    } else if (answersHeartbeat(message, detail, view, details)) {
      // While a read waits, a heartbeat asks whether its sender still leads.
      const label = view.replicas[to - 1]?.waiting_reads ? [speech.you_lead] : [];
      messages.push({ ...bare, label });
    } else {
      messages.push({ ...bare, label: figureWords(detail, view).lines });
    }
  }
  const losses = spotlight?.losses(frame.recent, messages, nowUs) ?? [];
  const arrived = awaited
    .filter(({ has_arrived }) => has_arrived)
    .map((it) => ({
      ...bareMessage(asInFlight(it), hidesTerms),
      share: 1,
      hasArrived: true,
      label: awaitedWords(it.message, view),
    }));
  return [...losses.map(lostMessage), ...arrived, ...messages];
}

/** In a run by hand, the old messages would pile up, so they are drawn only while they are `pointed` at. */
function waitingMessages(
  waiting: readonly InFlight[],
  view: View,
  details: DetailCache,
  { hidesTerms, pointed = [] }: SceneOptions,
): Message[] {
  const drawn = waiting.filter(({ id, old }) => !old || pointed.includes(id)).slice(-SHOWN_MAX);
  const isSmall = view.replicas.length <= LINKED_MAX;
  return drawn.map((message, place) => {
    const isWorded = place >= drawn.length - NEWEST_WORDED || pointed.includes(message.id);
    const detail = isSmall && isWorded ? details.message(message.id) : undefined;
    const label = detail && awaitedWords(detail, view);
    const share = WAITING_SHARE[IS_REPLY[message.kind] ? "reply" : "request"];
    return { ...bareMessage(message, hidesTerms), share, label, isWaiting: true };
  });
}

/** Counts the old messages on each link. A large cluster has no room for such counts. */
function backlogsOf(waiting: readonly InFlight[], { replicas }: View): Scene["backlogs"] {
  if (replicas.length > LINKED_MAX) {
    return undefined;
  }
  const keyOf = ({ from, to }: Pick<InFlight, "from" | "to">) =>
    Math.min(from, to) * replicas.length + Math.max(from, to);
  const old = waiting.filter((message) => message.old);
  const byLink = Map.groupBy(old, keyOf);
  return pairsOf(replicas.length).flatMap((link) => {
    const count = byLink.get(keyOf(link))?.length;
    return count ? { ...link, count } : [];
  });
}

function bareMessage(
  { id, from, to, kind, term, held, duplicate }: Omit<InFlight, "entries">,
  hidesTerms: boolean | undefined,
) {
  return {
    id,
    from,
    to,
    kind,
    term: termShown(term, hidesTerms),
    isReply: IS_REPLY[kind],
    isHeld: held,
    isDuplicate: duplicate,
    label: kind === "heartbeat" ? [] : undefined,
  };
}

/** Returns the label of a message for which a step waits. Even a heartbeat and its reply get one. */
function awaitedWords(detail: MessageDetail, view: View): readonly string[] {
  const { kind, term } = detail.view;
  if (kind === "heartbeat") {
    return [say(speech.i_lead_term, { term })];
  }
  return kind === "append_accepted" || kind === "client_redirect"
    ? fullWords(detail, view, { logs: true, terms: true, cells: [] }).lines
    : figureWords(detail, view).lines;
}

export function lostMessage({ atUs: _, ...loss }: Loss): Message {
  return { ...loss, isLost: true, label: ["✕"], speech: lostWords(loss.kind) };
}

/** True if an acknowledgement reports no new entry to its leader. */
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
  return body.append_accepted.match_index <= (known ?? Number.POSITIVE_INFINITY);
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
