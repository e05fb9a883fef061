/** Describes the user's requests, while they wait and once they are answered. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/form.json" with { type: "json" };
import type { Answer, Operation, View } from "../../../pkg/raftarium.js";
import { answerText, datum, operationText, replicaName } from "../../base/text/names.js";
import { counted, say, shown } from "../../base/text/say.js";
import { obstacleOf } from "../../base/text/waiting.js";
import { PERSON } from "../../base/wasm/person.js";

export interface RequestState {
  readonly state: "waiting" | "answered" | "failed";
  readonly text: unknown;
  /** A few words that replace the text in a narrow form. */
  readonly brief?: unknown;
}

/** Describes a request that has just been handed to the client. */
export function sent(operation: Operation): RequestState {
  return { state: "waiting", text: shown(words.under_way, { doing: doingText(operation) }) };
}

/** Describes the requests that wait in the user's client, or returns `undefined` if none does. */
export function waiting(view: View, playing: boolean): RequestState | undefined {
  const client = view.clients.find(({ id }) => id === PERSON);
  if (!client || (!client.current && client.queued === 0)) {
    return undefined;
  }
  const { current, queued } = client;
  const obstacle = obstacleOf(view, client, playing);
  const underWay = current && sent(current.operation).text;
  // While no replica can answer, the client tries one after another, and their names would flicker.
  const namesReplica = !obstacle || obstacle === "asked_is_down" || obstacle === "asked_is_cut_off";
  const first =
    current?.asked !== undefined && namesReplica
      ? shown(words.under_way_at, {
          doing: doingText(current.operation),
          replica: replicaName(current.asked),
        })
      : underWay;
  const count = queued + (current ? 1 : 0);
  const reason = obstacle ? words[`${obstacle}_briefly`] : words.one_at_a_time;
  return {
    state: "waiting",
    text: html`${first} ${obstacle && html`<em>${words[obstacle]}</em>`}
      ${current && queued > 0 ? html`<small>${counted(words.queued, queued)}</small>` : nothing}`,
    brief: obstacle || count > 1 ? say(words.waiting_briefly, { count, reason }) : underWay,
  };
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
  return html`<b>${value === undefined ? datum(key) : `${datum(key)} = ${datum(value)}`}</b>`;
}
