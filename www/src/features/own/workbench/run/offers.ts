/** The things on the stage that the user can act on, with their names and their actions. */
import type { TemplateResult } from "lit";
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import { numberOf } from "../../../../base/text/stage-names.js";
import type { Item } from "../../../../cluster/stage/raft-stage-a11y.js";
import { restartIcon } from "../../../../cluster/ui/icons.js";
import { pairsOf } from "../../../../picture/paint/world/links.js";
import type { Scene } from "../../../../picture/scene/scene.js";
import { labelOf } from "../../../report/player/scene.js";
import type { Action } from "../../judge/plan.js";
import { boltIcon, crossIcon, cutIcon, joinIcon } from "../icons.js";
import type { Player } from "./player.js";
import type { Recording } from "./recording.js";

const MESSAGES_MAX = 50;

export interface Offer extends Item {
  readonly actions: readonly (readonly [icon: TemplateResult, label: string, action: Action])[];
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
    const keepsMemory =
      status === "crashed" && plan.stage && numberOf(plan.stage) < numberOf("disk");
    return {
      subject: { kind: "replica", id },
      label: status === "crashed" ? say(words.crashed_label, { node: name }) : state,
      note: keepsMemory ? words.keeps_memory : undefined,
      actions: [
        status === "running"
          ? [boltIcon, words.crash, { kind: "crash", node }]
          : [
              restartIcon,
              status === "crashed" ? words.restart : words.wake,
              { kind: "restart", node },
            ],
        ...(cuts < peers.length
          ? [[cutIcon, words.cut_off, { kind: "cut", node, peers }] as const]
          : []),
        ...(cuts > 0 ? [[joinIcon, words.reconnect, { kind: "heal", node, peers }] as const] : []),
      ],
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
          actions: [[joinIcon, words.heal, { kind: "heal", node, peers: [peer] }]],
        }
      : {
          subject,
          label: say(words.link_label, { from, to }),
          actions: [[cutIcon, words.cut, { kind: "cut", node, peers: [peer] }]],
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
        actions: [[crossIcon, words.drop, { kind: "drop", from, to, name, sent_us }]],
      }),
    );
  return [...replicas, ...links, ...messages];
}
