/** Chooses the words of a message that the narrator follows, so that it says the thing that decides its fate. */

import speech from "../../../../src/text/en/speech.json" with { type: "json" };
import type { Action, MessageKind, View } from "../../../pkg/raftarium.js";
import { fullWords, lostWords, withLearners } from "../../base/text/message-words.js";
import { say } from "../../base/text/say.js";
import { compareLogs, lastEntryOf } from "../../base/wasm/logs.js";
import { PERSON } from "../../base/wasm/person.js";
import { percentOf } from "../../base/wasm/ratio.js";
import { isSameLink } from "../../picture/paint/world/tracks.js";
import type { Message } from "../../picture/scene/scene.js";
import type { MessageInFlight } from "../narrator/facts.js";
import type { RunningWorld } from "../world/running-world.js";

const REFUSALS: readonly MessageKind[] = ["vote_denied", "pre_vote_denied", "append_rejected"];

/** Returns the fields that a followed message has in place of those of its `usual` form. */
export function followedWords(
  message: MessageInFlight,
  usual: Pick<Message, "label">,
  view: View,
  run: RunningWorld,
): Partial<Message> {
  const words = numbered(message, usual, view, run) ?? wordsOf(message, usual, view);
  if (!isDoomed(message, view)) {
    return words;
  }
  const own = words.label ?? usual.label ?? [];
  const said = own.length > 0 ? { lines: [...own, speech.lost] } : lostWords(message.kind);
  return { isDoomed: true, opacity: 1, label: [speech.lost], speech: said };
}

/** True if a message will be lost on its way. A cut also drops the messages that were sent before it. */
export function isDoomed(message: MessageInFlight, { cuts }: View): boolean {
  const isCut = cuts.some((cut) => isSameLink(cut, message));
  return !message.held && (message.view.lost_us !== undefined || isCut);
}

/**
 * Adds its number to a write that is repeated after a timeout. The user's write has it from the start if the scenario
 * makes the clients' network lose messages. A repeated get does no harm.
 */
function numbered(
  { body, from }: MessageInFlight,
  { label = [] }: Pick<Message, "label">,
  view: View,
  { scenario }: RunningWorld,
): Partial<Message> | undefined {
  if (typeof body !== "object" || !("request" in body) || "get" in body.request.command.operation) {
    return undefined;
  }
  const client = view.clients.find(({ id }) => id === -from);
  const waitedUs = view.now_us - (client?.current?.since_us ?? Infinity);
  const mayRepeat =
    waitedUs >= scenario.clients.request_timeout_us ||
    (from === -PERSON && scenario.actions.some(({ do: action }) => losesRequests(action)));
  const number = say(speech.request_number, { sequence: body.request.command.sequence });
  return mayRepeat ? { speech: { lines: [...label, number] } } : undefined;
}

function losesRequests(action: Action): boolean {
  return (
    "set_client_network" in action && percentOf(action.set_client_network.quality.loss ?? 0) > 0
  );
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
  const said = fullWords(withLearners(message), view, { logs: true, terms: true, cells: [] });
  if (kind === "client_redirect") {
    return { label: said.lines };
  }
  if (dependsOnLog(message, view)) {
    // The brief plea leaves room for the last entry.
    return { speech: { lines: [...label, ...said.lines.slice(1)] } };
  }
  // An append asks its question if the logs disagree.
  if (said.asks !== undefined && typeof body === "object" && "append_entries" in body) {
    const after = say(speech.after_term, { term: body.append_entries.prev_log.term });
    return { speech: { ...said, brief: label.length > 0 ? [...label, after] : undefined } };
  }
  return REFUSALS.includes(kind) ? { speech: said } : {};
}

/** True for a vote request to a voter whose log is longer than the candidate's, or ends in another term (§5.4.1). */
function dependsOnLog({ body, to }: MessageInFlight, { replicas }: View): boolean {
  const voter = replicas[to - 1];
  if (typeof body !== "object" || !("request_vote" in body) || voter?.status !== "running") {
    return false;
  }
  const [asked, own] = [body.request_vote.last_log, lastEntryOf(voter)];
  return compareLogs(asked, own) < 0 || (own.index > 0 && asked.term !== own.term);
}

/** True if the user's read waits at a leader, or at a follower that has asked this leader. */
function hasWaitingRead({ replicas, clients }: View, id: number): boolean {
  const own = clients[PERSON - 1]?.current;
  const asked = own && "get" in own.operation ? replicas[(own.asked ?? 0) - 1] : undefined;
  return asked !== undefined && asked.waiting_reads > 0 && (asked.id === id || asked.leader === id);
}
