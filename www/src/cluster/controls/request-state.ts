/** Describes the user's requests, while they wait and once they are answered. */

import { html, nothing } from "lit";
import words from "../../../../src/text/en/form.json" with { type: "json" };
import narratorWords from "../../../../src/text/en/tour.json" with { type: "json" };
import type {
  Answer,
  ClientView,
  Notice,
  Operation,
  RequestView,
  View,
} from "../../../pkg/raftarium.js";
import { noticeText } from "../../base/text/events/notices.js";
import {
  answerText,
  assignmentText,
  clientName,
  datum,
  duration,
  operationText,
  replicaName,
} from "../../base/text/names.js";
import { counted, joined, say, shown } from "../../base/text/say.js";
import { obstacleOf } from "../../base/text/waiting.js";
import { isMajority } from "../../base/wasm/membership.js";
import { PERSON } from "../../base/wasm/person.js";
import { minorityLeaders } from "../../base/wasm/reach.js";
import { copiesOf } from "../../model/narrator/hops.js";
import { isGenerated } from "../../model/narrator/line.js";
import { copiesText, weakest } from "../../model/narrator/sentences.js";
import type { State } from "../../model/state/state.js";
import { clientInForm } from "../../model/world/details.js";
import type { Frame } from "../../model/world/frame.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { endOf } from "../../picture/scene/scene.js";

export interface RequestState {
  readonly state: "waiting" | "answered" | "failed";
  readonly text: unknown;
  /** A few words that replace the text in a narrow form. */
  readonly brief?: unknown;
  /** The simulated time that an answer has taken. */
  readonly took?: string;
}

/**
 * Describes the user's latest request. It is read from the run, so it is also right after a step and in an opened
 * link. `unsent` is a request that no frame has shown yet.
 */
export function requestState(
  { frame, playing, isStepping, run, line }: State,
  unsent?: Operation,
): RequestState | undefined {
  const clocks = frame?.view.offers.clocks ?? true;
  // A user who steps needs no hint at “Play”.
  const goesOn = playing || isStepping || !clocks;
  // The narrator counts the copies itself.
  const underWay = frame && run && waiting(frame, goesOn, run, !isGenerated(line));
  const client = frame && clientInForm(frame.view);
  if (underWay || unsent || !client) {
    return underWay ?? (unsent && sent(unsent));
  }
  const { id, current, latest } = client;
  const state = current
    ? sentOnce(current, goesOn)
    : latest?.ending && ended(latest.ending, clocks);
  const named = (text: unknown) => text && shown(words.of_client, { client: clientName(id), text });
  return state && id !== PERSON
    ? { ...state, text: named(state.text), brief: named(state.brief) }
    : state;
}

/** Says how to leave a put at a leader that lacks a majority, while there is one. */
export function minorityHint({ frame }: State): { text: string; brief: string } | undefined {
  const [leader] = frame ? minorityLeaders(frame.view) : [];
  if (!leader) {
    return undefined;
  }
  const replica = replicaName(leader);
  return {
    text: say(words.hint_minority, { replica }),
    brief: say(words.hint_minority_briefly, { replica }),
  };
}

/** Describes the put for which a further client waits. */
function sentOnce({ operation }: RequestView, playing: boolean): RequestState {
  const { text } = sent(operation);
  return {
    state: "waiting",
    text: html`${text} <em>${playing ? words.sent_once : words.paused}</em>`,
    brief: text,
  };
}

/** Describes a request that has just been handed to the client. */
function sent(operation: Operation): RequestState {
  return { state: "waiting", text: shown(words.under_way, { doing: doingText(operation) }) };
}

/** Describes the requests that wait in the user's client, or returns `undefined` if none does. */
function waiting(
  frame: Frame,
  playing: boolean,
  run: RunningWorld,
  counts: boolean,
): RequestState | undefined {
  const { view } = frame;
  const client = view.clients.find(({ id }) => id === PERSON);
  if (!client || (!client.current && client.queued === 0)) {
    return undefined;
  }
  const { current, queued } = client;
  const obstacle =
    obstacleOf(view, client, playing) ?? (isLost(frame, client, run) ? "lost" : undefined);
  const underWay = current && sent(current.operation).text;
  // While no replica can answer, the client tries one after another, and their names would flicker.
  const namesReplica =
    !obstacle ||
    obstacle === "by_hand" ||
    obstacle === "asked_is_down" ||
    obstacle === "asked_is_cut_off";
  const first =
    current?.asked !== undefined && namesReplica
      ? shown(words.under_way_at, {
          doing: doingText(current.operation),
          replica: replicaName(current.asked),
        })
      : underWay;
  const count = queued + (current ? 1 : 0);
  // A pause must not hide the count, since that is when users read it.
  const lasting = obstacleOf(view, client, true);
  const lacksMajority = lasting === "no_majority" || lasting === "asked_is_cut_off";
  const copies =
    counts && lacksMajority && current ? copiesState(run, view, current.sequence) : undefined;
  const reason = copies?.brief ?? (obstacle ? words[`${obstacle}_briefly`] : words.one_at_a_time);
  const queue = counted(client.has_queued_put ? words.queued_puts : words.queued, queued);
  return {
    state: "waiting",
    text: html`${first} ${obstacle && html`<em>${joined("sentences", [words[obstacle], copies?.text])}</em>`}
      ${current && queued > 0 ? html`<small>${queue}</small>` : nothing}`,
    brief: obstacle || count > 1 ? say(words.waiting_briefly, { count, reason }) : underWay,
  };
}

/** True if the client waits for its timeout, because its request or the reply was lost. */
function isLost(
  { recent, nowUs }: Frame,
  { current }: ClientView,
  { scenario }: RunningWorld,
): boolean {
  const sinceUs = Math.max(current?.since_us ?? nowUs, nowUs - scenario.clients.request_timeout_us);
  return recent.some(({ at_us, what }) => {
    const ends =
      "message_lost" in what ? [what.message_lost.from, what.message_lost.to].map(endOf) : [];
    return at_us >= sinceUs && ends.includes(-PERSON) && ends.includes(current?.asked ?? 0);
  });
}

/** Says how many copies a leader has of the user's request, if it has too few. */
function copiesState(run: RunningWorld, view: View, sequence: number) {
  const copies = run.look((world) => copiesOf(world, view, { client: PERSON, sequence }));
  if (!copies || isMajority(copies.tallies)) {
    return undefined;
  }
  const { leader, tallies } = copies;
  const { count, needed } = weakest(tallies);
  return {
    text: say(narratorWords.has_copies, {
      leader: replicaName(leader),
      copies: copiesText(tallies),
    }),
    brief: say(narratorWords.copies_briefly, { has: count, needed }),
  };
}

/** Describes a request that was answered or given up. */
function ended(ending: Notice, hasClocks: boolean): RequestState {
  const { what } = ending;
  if ("answered" in what) {
    const { operation, answer, took_us } = what.answered;
    const state = answered(operation, answer);
    return hasClocks ? { ...state, took: say(words.took, { time: duration(took_us) }) } : state;
  }
  const operation = "gave_up" in what && what.gave_up.new_client && what.gave_up.operation;
  const pair = operation && "put" in operation && bold(operation.put.key, operation.put.value);
  return { state: "failed", text: pair ? shown(words.unconfirmed, { pair }) : noticeText(ending) };
}

export function answered(operation: Operation, answer: Answer): RequestState {
  return { state: "answered", text: outcomeText(operation, answer) };
}

function outcomeText(operation: Operation, answer: Answer): unknown {
  if ("put" in operation && answer === "written") {
    return shown(words.saved, { pair: bold(operation.put.key, operation.put.value) });
  }
  if ("get" in operation && typeof answer === "object" && "value" in answer) {
    const { key } = operation.get;
    const { value } = answer.value;
    return value === undefined
      ? shown(words.has_no_value, { key: bold(key) })
      : shown(words.was_read, { pair: bold(key, value) });
  }
  return html`${operationText(operation)} → <b>${answerText(answer)}</b>`;
}

function doingText(operation: Operation): unknown {
  if ("put" in operation) {
    return shown(words.saving, { pair: bold(operation.put.key, operation.put.value) });
  }
  return "get" in operation
    ? shown(words.reading, { key: bold(operation.get.key) })
    : shown(words.asking, { request: operationText(operation) });
}

/** Renders a key, or a key and its value. */
function bold(key: string, value?: string) {
  return html`<b>${value === undefined ? datum(key) : assignmentText({ key, value })}</b>`;
}
