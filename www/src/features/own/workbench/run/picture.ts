/** Adds to a run's scene what only the workbench knows: the client's card and the harm. */

import stageWords from "../../../../../../src/text/en/stage.json" with { type: "json" };
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import { numberOf } from "../../../../base/text/stage-names.js";
import { PERSON } from "../../../../base/wasm/person.js";
import type { Client, Scene } from "../../../../picture/scene/scene.js";
import { countUntil } from "../../../report/model/sorted.js";
import { labelOf, sceneAt } from "../../../report/player/scene.js";
import type { Plan } from "../../judge/plan.js";
import { harmOf } from "./harm.js";
import { bodyOf, type Recording } from "./recording.js";

type Card = Pick<Client, "name" | "state">;

/** The meanings of Maelstrom's error codes. The judge takes any other code as “not sure”. */
const ERRORS = new Map<unknown, string>([
  ...[1, 10, 11, 12, 14, 21, 30].map((code) => [code, words.error_refused] as const),
  [20, words.error_no_key],
  [22, words.error_other_value],
]);

/** True if a crash only pauses a replica, because its stage needs no disk yet. */
export function keepsMemory({ stage }: Plan): boolean {
  return stage !== undefined && numberOf(stage) < numberOf("disk");
}

export function workbenchSceneAt(recording: Recording, us: number, isPlaying: boolean): Scene {
  const scene = sceneAt(recording.playback, us, isPlaying);
  const card = cardAt(recording, us);
  const harm = us >= recording.failedUs ? harmOf(recording) : undefined;
  return {
    ...scene,
    replicas: scene.replicas.map((replica) =>
      keepsMemory(recording.plan) && replica.status === "paused"
        ? { ...replica, status: "crashed" }
        : replica,
    ),
    clients: [{ id: PERSON, ...(card ?? { name: stageWords.card_you, isHidden: true }) }],
    harm,
    isBroken: harm !== undefined,
  };
}

/** Returns the card of the client that was heard of last, with its last request and the answer. */
function cardAt({ run, lanes, plan, replay, offending }: Recording, us: number): Card | undefined {
  const sent = run.messages.slice(
    0,
    countUntil(run.messages, us, ({ sent_us }) => sent_us),
  );
  const isClient = (lane: number) => /^c[1-9]/.test(lanes.name(lane));
  const last = sent.findLast(
    ({ from, to }) => Math.max(from, to) >= run.nodes.length && isClient(Math.max(from, to)),
  );
  // From a wrong answer on, the card is that of its client.
  const isBlamed =
    replay.blame?.offence === "answer" && offending !== undefined && us >= offending.us;
  const wronged = isBlamed ? run.clients.indexOf(replay.blame?.receiver ?? "") : -1;
  const own =
    wronged > 0
      ? undefined
      : plan.play?.actions.findLast(({ at_us, action }) => at_us <= us && "key" in action);
  const client =
    own || wronged >= 0
      ? run.nodes.length + Math.max(0, wronged)
      : last && Math.max(last.from, last.to);
  const request = sent.findLast(
    ({ from, sent_us }) => from === client && sent_us >= (own?.at_us ?? 0),
  );
  const name = own ? stageWords.card_you : lanes.name(client);
  if (own && "node" in own.action && (!request || request.lost === "down")) {
    return {
      name,
      state: { kind: "failed", text: say(words.card_down, { node: lanes.name(own.action.node) }) },
    };
  }
  if (!request) {
    return undefined;
  }
  const { type, key, value, from, to, msg_id } = bodyOf(request);
  const asked =
    type === "read"
      ? say(words.card_read, { key: `${key}` })
      : `k${key}=${value ?? `${from}→${to}`}`;
  const answer = sent
    .filter(
      (message) => message.to === client && !message.lost && message.sent_us >= request.sent_us,
    )
    .map(bodyOf)
    .find(({ in_reply_to }) => in_reply_to === msg_id);
  if (!answer) {
    return { name, state: { kind: "waiting", text: `${asked} …` } };
  }
  const text = (value: unknown) => labelOf(JSON.stringify(value ?? null));
  const isOk = answer.type === `${type}_ok`;
  const result = type === "read" ? `k${key}=${text(answer.value)}` : asked;
  const other =
    answer.type === "error"
      ? say(ERRORS.get(answer.code) ?? words.error_unsure, { code: text(answer.code) })
      : text(answer.type);
  return {
    name,
    state:
      isOk && !isBlamed
        ? { kind: "done", text: `✓ ${result}` }
        : { kind: "failed", text: `✕ ${isOk ? result : other}` },
  };
}
