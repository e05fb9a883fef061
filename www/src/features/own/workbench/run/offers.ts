/** The things on the stage that the user can act on, with their names and their actions. */
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import type { Item } from "../../../../cluster/stage/raft-stage-a11y.js";
import { pairsOf } from "../../../../picture/paint/world/links.js";
import type { Scene } from "../../../../picture/scene/scene.js";
import { labelOf } from "../../../report/player/scene.js";
import type { Action } from "../../judge/plan.js";
import { keepsMemory } from "./picture.js";
import type { Player } from "./player.js";
import type { Recording } from "./recording.js";

const MESSAGES_MAX = 50;

/** The label and the description of each verb. */
export const VERBS = {
  crash: [words.crash, words.crash_what],
  restart: [words.restart, words.restart_what],
  reboot: [words.reboot, words.reboot_what],
  time_out: [words.time_out, words.time_out_what],
  pause: [words.freeze, words.freeze_what],
  resume: [words.wake, words.restart_what],
  isolate: [words.cut_off, words.cut_what],
  rejoin: [words.reconnect, words.heal_what],
  cut: [words.cut, words.cut_what],
  heal: [words.heal, words.heal_what],
  drop: [words.drop, words.drop_what],
} as const;

type Verb = readonly [name: keyof typeof VERBS, action: Action, refusal?: string | undefined];

export interface Offer extends Item {
  readonly actions: readonly Verb[];
  readonly note?: string | undefined;
}

/** Lists the replicas, the links and, while paused, the messages that can be dropped at `actionUs`. */
export function offersIn(
  recording: Recording,
  scene: Scene,
  { cursorUs, actionUs, isPlaying }: Player,
): Offer[] {
  const { lanes, plan } = recording;
  const isCut = (one: number, other: number) =>
    scene.cuts.some(
      ({ from, to }) => [from, to].includes(one + 1) && [from, to].includes(other + 1),
    );
  const replicas = scene.replicas.map(({ id, status, role, term }, node): Offer => {
    const [name, peers] = [lanes.name(node), lanes.nodes.filter((peer) => peer !== node)];
    const cuts = peers.filter((peer) => isCut(node, peer)).length;
    const state =
      role && term !== undefined ? say(words.replica_label, { node: name, role, term }) : name;
    const isRunning = status === "running";
    const refusal = hasTimer(recording, node, actionUs) ? undefined : words.no_timer;
    const verbs: (Verb | false)[] = [
      isRunning
        ? ["crash", { kind: "crash", node }]
        : [status === "crashed" ? "restart" : "resume", { kind: "restart", node }],
      isRunning &&
        role !== "leader" &&
        peers.length > 0 && ["time_out", { kind: "time_out", node }, refusal],
      cuts < peers.length && ["isolate", { kind: "cut", node, peers }],
      cuts > 0 && ["rejoin", { kind: "heal", node, peers }],
      isRunning && !keepsMemory(plan) && ["pause", { kind: "pause", node }],
      isRunning && !keepsMemory(plan) && ["reboot", { kind: "reboot", node }],
    ];
    return {
      subject: { kind: "replica", id },
      label: isRunning
        ? state
        : say(status === "crashed" ? words.crashed_label : words.frozen_label, { node: name }),
      note: status === "crashed" && keepsMemory(plan) ? words.keeps_memory : undefined,
      actions: verbs.filter((verb) => verb !== false),
    };
  });
  const links = pairsOf(lanes.nodes.length).map((link): Offer => {
    const [node, peer] = [link.from - 1, link.to - 1];
    const [from, to, subject] = [
      lanes.name(node),
      lanes.name(peer),
      { kind: "link", ...link } as const,
    ];
    return isCut(node, peer)
      ? {
          subject,
          label: say(words.cut_link_label, { from, to }),
          actions: [["heal", { kind: "heal", node, peers: [peer] }]],
        }
      : {
          subject,
          label: say(words.link_label, { from, to }),
          actions: [["cut", { kind: "cut", node, peers: [peer] }]],
        };
  });
  const messages = (isPlaying ? [] : recording.playback.drawnAt(cursorUs))
    .filter((message) => message.sent_us <= actionUs && recording.canDrop(message, actionUs))
    .filter(({ id }) => scene.messages.some((drawn) => drawn.id === id))
    .slice(0, MESSAGES_MAX)
    .map(
      ({ id, from, to, kind: name, sent_us }): Offer => ({
        subject: { kind: "message", id },
        label: say(words.message_label, {
          name: labelOf(name),
          from: lanes.name(from),
          to: lanes.name(to),
        }),
        actions: [["drop", { kind: "drop", from, to, name, sent_us }]],
      }),
    );
  return [...replicas, ...links, ...messages];
}

/** True if the `done` of a replica's last step has asked for a tick. */
function hasTimer({ steps }: Recording, node: number, us: number): boolean {
  const last = steps.findLast((step) => step.node === node && step.us <= us);
  return last?.output.split("\n").at(-1)?.includes('"wake_us"') ?? false;
}
