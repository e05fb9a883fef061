/** Makes the scene of a frame of the simulator. */
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import type { ClientView, Notice, Simulation, View } from "../../../pkg/raftarium.js";
import { redirectIn } from "../../base/text/events/notices.js";
import { commandText, outcomeText } from "../../base/text/message-words.js";
import { clientName, datum } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { PERSON } from "../../base/wasm/person.js";
import type { Client, LogsSummary, Scene } from "../../picture/scene/scene.js";
import { DetailCache } from "../world/detail-cache.js";
import { endingIn, seatedClients } from "../world/details.js";
import type { Frame } from "../world/frame.js";
import { comparedStores } from "./compared-stores.js";
import { isBroken } from "./find-harm.js";
import { majoritiesIn } from "./majorities.js";
import type { SceneOptions } from "./options.js";
import { flashesOf } from "./simulated-flashes.js";
import { networkOf } from "./simulated-messages.js";
import { replicasOf } from "./simulated-replicas.js";

export { entryReader } from "./simulated-replicas.js";

export function sceneOf(frame: Frame, details: DetailCache, options: SceneOptions = {}): Scene {
  const { view } = frame;
  const clients = seatedClients(view);
  const ids = new Set(clients.map(({ id }) => id));
  const { messages, backlogs } = networkOf(frame, details, options);
  return {
    replicas: replicasOf(frame, details, options),
    clients: clients.map((client) => clientOf(client, frame, options)),
    messages: messages.filter(({ from, to }) =>
      [from, to].every((end) => end > 0 || ids.has(-end)),
    ),
    backlogs,
    cuts: view.cuts,
    clogs: view.clogs,
    logs: logsOf(view, details),
    stores: options.comparesStores ? comparedStores(view, details, options) : undefined,
    majorities: view.replicas.some(({ membership }) => membership.index > 0)
      ? details.derived("majorities", view, majoritiesIn)
      : undefined,
    isBroken: isBroken(view),
    flashes: flashesOf(frame, options),
  };
}

/** Returns the scene of a world that no page is running. */
export function sceneNow(world: Simulation): Scene {
  const frame = { view: world.view(), messages: world.messages(), nowUs: world.nowUs, recent: [] };
  return sceneOf(frame, new DetailCache((look) => look(world)));
}

function logsOf(view: View, details: DetailCache): LogsSummary {
  const { newest, runs, differ } = details.overview(view);
  return {
    newest,
    runs: runs.map(({ first_index: first, term }) => ({ first, term })),
    differ: differ && { first: differ.first_index, last: differ.last_index },
  };
}

function clientOf(
  client: ClientView,
  { recent }: Frame,
  { personName = words.card_you, showsClient = hasTakenPart }: SceneOptions,
): Client {
  const { id, current, away, queued, latest } = client;
  // The answers to a workload or to a scenario's other clients fade with the recent notices.
  const ending = current ? undefined : latest ? latest.ending : endingIn(recent, id);
  return {
    id,
    name: id === PERSON ? personName : clientName(id),
    state: stateOf(client, ending),
    attempts: current?.attempts,
    asked: current?.asked,
    queued,
    usedAt: id === PERSON ? undefined : latest?.event,
    isAway: away,
    isHidden: !showsClient(client, ending),
  };
}

function hasTakenPart(
  { id, current, away, believed_leader }: ClientView,
  ending?: Notice,
): boolean {
  return id === PERSON || believed_leader !== undefined || Boolean(current || ending || away);
}

function stateOf({ current }: ClientView, ending: Notice | undefined): Client["state"] {
  if (current) {
    const { operation } = current;
    const text =
      "get" in operation
        ? say(words.card_reading, { key: datum(operation.get.key) })
        : "delete" in operation
          ? say(words.card_deleting, { key: datum(operation.delete.key) })
          : say(words.card_saving, { command: commandText(operation) });
    return { kind: "waiting", text: `${text} …` };
  }
  const what = ending?.what;
  if (what && "answered" in what) {
    const { text, succeeded } = outcomeText(what.answered.operation, what.answered.answer);
    return succeeded ? { kind: "done", text: `✓ ${text}` } : { kind: "failed", text: `✕ ${text}` };
  }
  if (!(what && "gave_up" in what)) {
    return undefined;
  }
  const command = commandText(what.gave_up.operation);
  if (redirectIn(what.gave_up) && !what.gave_up.new_client) {
    return { kind: "failed", text: say(words.card_redirected, { command }) };
  }
  return what.gave_up.new_client
    ? {
        kind: "failed",
        text: `✕ ${say(words.card_unconfirmed, { command })}`,
        brief: `✕ ${command}`,
      }
    : { kind: "failed", text: say(words.card_gave_up, { command }) };
}
