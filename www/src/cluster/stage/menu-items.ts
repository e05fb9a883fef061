/** Builds the menu of actions for a subject on the stage. */
import actions from "../../../../src/text/en/actions.json" with { type: "json" };
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import menuWords from "../../../../src/text/en/stage-menus.json" with { type: "json" };
import type { Action, ReplicaView, View } from "../../../pkg/raftarium.js";
import {
  type ActionItem,
  clientActions,
  linkActions,
  messageActions,
  replicaActions,
} from "../../base/text/action-menus.js";
import { messageText } from "../../base/text/messages.js";
import { clientName, replicaName, sentence, stateName } from "../../base/text/names.js";
import { counted, joined, say, worded } from "../../base/text/say.js";
import { findMessage, readMessages } from "../../base/wasm/in-flight.js";
import { configurationOf, standingIn } from "../../base/wasm/membership.js";
import { COMMANDS, type Command } from "../../model/commands.js";
import type { Controller } from "../../model/controller.js";
import type { Sender } from "../../model/input/requests.js";
import type { State } from "../../model/state/state.js";
import type { Frame } from "../../model/world/frame.js";
import type { Subject } from "../../picture/scene/subject.js";

type Run = (controller: Controller, on?: Subject, form?: Sender) => unknown;

/** One line of a menu: an action on the world, or a command. */
export type MenuItem = (
  | ActionItem
  | {
      label: string;
      command: { run: Run };
      group: string;
      what: string;
      /** The name by which `Menu.first` lists the command. */
      name?: string;
      /** An action that is refused whenever the command is impossible. */
      needs?: Action;
    }
) & {
  /** The reason why the action is refused now, or `undefined` if it is possible. */
  refused?: string | undefined;
};

export interface Menu {
  title: string;
  items: MenuItem[];
  /** A line of small print under the title. */
  note?: string;
  /** The names of the main actions, in the order in which they are shown. The others are under “More”. */
  first: readonly string[];
  /** The ends of a link, by which the user chooses a direction. */
  ends?: readonly number[];
}

/**
 * Returns the menu for a subject, with a reason for each refused action. Returns `undefined` for a
 * log entry or a link of a run by hand, which have no menu, and for a replica or message that no longer exists.
 */
export function menuFor(subject: Subject, frame: Frame, state: State): Menu | undefined {
  const menu = wholeMenu(subject, frame, state);
  const refused = (item: MenuItem) => {
    const action = "action" in item ? item.action : item.needs;
    const reason = action && state.run?.look((world) => world.refusal(action));
    return reason ? worded(reason) : item.refused;
  };
  return (
    menu && { ...menu, items: menu.items.map((item) => ({ ...item, refused: refused(item) })) }
  );
}

/** Performs the item that the user has chosen in a subject's menu. */
export function choose(
  item: MenuItem,
  subject: Subject,
  controller: Controller,
  form?: Sender,
): void {
  if ("command" in item) {
    item.command.run(controller, subject, form);
    return;
  }
  const { action, reverse } = item;
  if (controller.press(action, ...(reverse ? [reverse] : [])) && "partition" in action) {
    controller.selection.select([]);
  }
}

function wholeMenu(subject: Subject, { view, messages }: Frame, state: State): Menu | undefined {
  const { selected } = state;
  switch (subject.kind) {
    case "replica": {
      const replica = view.replicas.find(({ id }) => id === subject.id);
      return (
        replica && {
          title: replicaTitle(replica, view),
          first: [
            "crash",
            "restart",
            "isolate",
            "rejoin",
            "pause",
            "resume",
            "time_out",
            "heartbeat",
            "request",
            "get",
            "reboot",
            "partition",
          ],
          items: [
            ...withSelection(replicaActions(replica, view, selected), state, subject),
            ...shortcuts(replica),
            ...healAll(view),
          ],
        }
      );
    }
    case "message": {
      const message = findMessage(messages, subject.id);
      return (
        message && {
          title: messageText(message),
          first: view.offers.links
            ? ["drop", "duplicate", "deliver", "hold", "release"]
            : ["deliver", "drop", "duplicate"],
          items: messageActions(message, view),
        }
      );
    }
    case "entry":
      return undefined;
    case "link":
      return !view.offers.links
        ? undefined
        : {
            title: say(menuWords.link_title, {
              a: replicaName(subject.from),
              b: replicaName(subject.to),
            }),
            note: counted(
              menuWords.on_the_link,
              countBetween(messages, [subject.from, subject.to]),
            ),
            first: ["cut", "heal", "clog", "unclog", "hold_next"],
            ends: [subject.from, subject.to],
            items: linkActions(subject, view),
          };
    case "client": {
      const client = view.clients.find(({ id }) => id === subject.id);
      return {
        title: say(words.client, { name: clientName(subject.id) }),
        first: ["wake", "leave", "return"],
        items: client ? clientActions(client, view) : [],
      };
    }
  }
}

function countBetween(messages: Frame["messages"], ends: readonly number[]): number {
  const all = readMessages(messages, Number.POSITIVE_INFINITY);
  return all.filter(({ from, to }) => ends.includes(from) && ends.includes(to)).length;
}

/** Returns the items that send the form's requests to a replica, and the one that crashes and restarts it. */
function shortcuts({ id: replica, status }: ReplicaView): MenuItem[] {
  const item = (name: "reboot" | "request" | "get", run: Run) => ({
    name,
    label: menuWords[name],
    what: menuWords[`${name}_what`],
    group: actions.group_machine,
    command: { run },
    needs:
      name === "reboot"
        ? { crash: { replica } }
        : { request: { operation: { get: { key: "x" } } } },
  });
  const reboot = item("reboot", (controller) => {
    controller.press({ crash: { replica } }, { restart: { replica } });
  });
  return [
    ...(status === "running" ? [reboot] : []),
    item("request", ({ requests }, _, form = requests) => form.putHere(replica)),
    item("get", ({ requests }, _, form = requests) => form.getHere(replica)),
  ];
}

/** Returns the item that heals all links, if any is faulty. A stage without buttons relies on it. */
function healAll({ cuts, clogs }: View): MenuItem[] {
  const command = COMMANDS.healAll;
  return cuts.length + clogs.length === 0
    ? []
    : [
        {
          label: command.label(),
          command,
          group: actions.group_network,
          what: sentence(command.help()),
        },
      ];
}

function replicaTitle(replica: ReplicaView, view: View): string {
  const standing = standingIn(configurationOf(view), replica.id);
  return joined("phrases", [replicaName(replica.id), stateName(replica, standing)]);
}

/** Returns the items with a “Select” item inserted after the network actions. */
function withSelection(items: readonly ActionItem[], state: State, on: Subject): MenuItem[] {
  const command: Command = COMMANDS.select;
  if (!command.enabled?.(state, on)) {
    return [...items];
  }
  const item = {
    label: command.label(state, on),
    command,
    group: actions.group_network,
    what: words.select_about,
  } as const;
  const before = [actions.group_machine, actions.group_clock, actions.group_network];
  const after = items.findLastIndex(({ group }) => before.includes(group));
  return [...items.slice(0, after + 1), item, ...items.slice(after + 1)];
}
