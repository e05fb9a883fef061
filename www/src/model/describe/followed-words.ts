/** Chooses the words of a message that the narrator follows, so that it says the thing that decides its fate. */
import speech from "../../../../src/text/en/speech.json" with { type: "json" };
import type { MessageKind, View } from "../../../pkg/raftarium.js";
import { fullWords, lostWords } from "../../base/text/message-words.js";
import { say } from "../../base/text/say.js";
import { PERSON } from "../../base/wasm/person.js";
import { isSameLink } from "../../picture/paint/world/tracks.js";
import type { Message } from "../../picture/scene/scene.js";
import type { MessageInFlight } from "../core/narrator/facts.js";

const REFUSALS: readonly MessageKind[] = ["vote_denied", "pre_vote_denied", "append_rejected"];

/** Returns the fields that a followed message has in place of those of its `usual` form. */
export function followedWords(
  message: MessageInFlight,
  usual: Pick<Message, "label">,
  view: View,
): Partial<Message> {
  const words = wordsOf(message, usual, view);
  if (!isDoomed(message, view)) {
    return words;
  }
  const lost = lostWords(message.kind).lines;
  const lines = [...(words.label ?? usual.label ?? []), ...lost];
  return { isDoomed: true, opacity: 1, label: lost, speech: { lines } };
}

/** True if a message will be lost on its way. A cut also drops the messages that were sent before it. */
export function isDoomed(message: MessageInFlight, { cuts }: View): boolean {
  const isCut = cuts.some((cut) => isSameLink(cut, message));
  return !message.held && (message.view.lost_us !== undefined || isCut);
}

function wordsOf(
  message: MessageInFlight,
  { label = [] }: Pick<Message, "label">,
  view: View,
): Partial<Message> {
  const { kind, body, from, to } = message;
  if (kind === "heartbeat" && hasWaitingRead(view, from)) {
    return { label: [speech.do_i_lead] };
  }
  if (kind === "append_accepted" && hasWaitingRead(view, to)) {
    return { label: [speech.you_lead] };
  }
  if (typeof body === "object" && "request" in body) {
    const { sequence, operation } = body.request.command;
    // A repeated get does no harm, so its number decides nothing.
    const isRepeat = (view.clients[-from - 1]?.current?.attempts ?? 0) > 1 && !("get" in operation);
    const number = say(speech.request_number, { sequence });
    return isRepeat ? { speech: { lines: [...label, number] } } : {};
  }
  const said = fullWords(message, view, { logs: true, terms: true, cells: [] });
  if (kind === "client_redirect") {
    return { label: said.lines };
  }
  if (dependsOnLog(message, view)) {
    // The brief plea leaves room for the last entry.
    return { speech: { lines: [...label, ...said.lines.slice(1)] } };
  }
  // An append asks its question if the logs disagree.
  const explains = REFUSALS.includes(kind) || said.asks !== undefined;
  return explains ? { speech: said } : {};
}

/** True for a vote request to a voter whose log is longer than the candidate's, or ends in another term (§5.4.1). */
function dependsOnLog({ body, to }: MessageInFlight, { replicas }: View): boolean {
  const voter = replicas[to - 1];
  if (typeof body !== "object" || !("request_vote" in body) || voter?.status !== "running") {
    return false;
  }
  const { index, term } = body.request_vote.last_log;
  return index < voter.log.last_index || term !== (voter.log.terms.at(-1) ?? term);
}

/** True if the user's read waits at a leader, or at a follower that has asked this leader. */
function hasWaitingRead({ replicas, clients }: View, id: number): boolean {
  const own = clients[PERSON - 1]?.current;
  const asked = own && "get" in own.operation ? replicas[(own.asked ?? 0) - 1] : undefined;
  return asked !== undefined && asked.waiting_reads > 0 && (asked.id === id || asked.leader === id);
}
