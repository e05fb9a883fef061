/** Repeats the teacher's presses with a student's controls, and lets the grader judge the result. */
import {
  type Action,
  checkCode,
  readLesson,
  type Simulation,
  type Target,
  type View,
} from "../../../../pkg/raftarium.js";
import {
  type ActionItem,
  clientActions,
  linkActions,
  messageActions,
  replicaActions,
} from "../../../base/text/action-menus.js";
import { type Press, pressesOf } from "../../../base/text/presses.js";
import { findMessage } from "../../../base/wasm/in-flight.js";
import { enterCore } from "../../../base/wasm/load.js";
import { payloadOf, tagOf } from "../../../base/wasm/match.js";
import { PERSON } from "../../../base/wasm/person.js";
import { requestAt } from "../../../model/input/requests.js";
import { goOn, inCopy } from "../../../model/world/copies.js";
import type { Subject } from "../../../picture/scene/subject.js";
import { isSameMove } from "../fairness.js";
import type { Script, Step } from "../guide-state.js";
import { offeredIn } from "../offered.js";
import { type Basis, type Draft, fileOf } from "./draft.js";

/** A student's press. */
export interface Move {
  readonly at_us: number;
  readonly action: Action;
  /** The item on the stage whose actions have the button. Without one, the move uses the form or an offer. */
  readonly subject?: Subject;
}

/** A move, and the leader at its moment. */
export interface MadeMove extends Move {
  readonly leader: number | undefined;
}

export interface Repetition {
  readonly moves: readonly MadeMove[];
  /** True if the grader gives the task's points for the moves. */
  readonly solves: boolean;
  /** True if the teacher has made an action for which students have no button. It is left out. */
  readonly lacksControl: boolean;
}

export function repeatAsStudent(basis: Basis, draft: Draft): Repetition {
  const file = fileOf(basis, draft);
  const lesson = enterCore(() => readLesson(file));
  const at = draft.original?.step ?? 0;
  const step = (lesson as Script).steps[at];
  const moves: MadeMove[] = [];
  let lacksControl = false;
  const code = inCopy(lesson.recording, lesson.recording.seed, (world) => {
    world.pursue([draft.goal], draft.fromUs);
    const isOver = () => world.goals()[0]?.since !== undefined;
    const presses = pressesOf(basis.done.slice(draft.before));
    const misled = new Map<number, Target>();
    for (const press of presses.filter(([{ at_us }]) => at_us <= (step?.task?.until_us ?? 0))) {
      goOn(world, Math.max(press[0].at_us - basis.moveUs, draft.fromUs));
      for (const wanted of isOver() ? [] : wantedFor(press, world.view(), misled)) {
        const move = step && withControl(wanted, step, world);
        lacksControl ||= !move;
        const { leader } = world.view();
        if (move && !isOver() && make(move, world)) {
          moves.push({ ...move, leader });
        }
      }
    }
    return world.handIn(file);
  });
  const checked = enterCore(() => checkCode(file, code)).find((task) => task.step === at);
  return { moves, lacksControl, solves: checked !== undefined && checked.why_not === undefined };
}

/** Returns the moves that have the effect of a teacher's press. `misled` keeps the replica to which each client's next request is directed. */
function wantedFor(press: Press, view: View, misled: Map<number, Target>): Move[] {
  const actions = press.map(({ action }) => action);
  for (const { mislead } of actions.filter((action) => "mislead" in action)) {
    misled.set(mislead.client, mislead.replica);
  }
  const at_us = view.now_us;
  const sent = actions.find((action) => "request" in action);
  if (!sent) {
    return actions
      .flatMap((action) => linkByLink(withLeader(action, view), view))
      .map((action) => ({ at_us, action }));
  }
  const { operation, reads, client = PERSON, to = misled.get(client), new_client } = sent.request;
  misled.delete(client);
  const move = { at_us, action: { request: { operation, reads } } };
  const id = to === "leader" ? view.leader : to;
  // “Put here” would not queue a put that the teacher's client has queued.
  const isOwn = client === PERSON && !new_client;
  return typeof id !== "number" || (isOwn && requestAt(view, id, move.action).request.new_client)
    ? [move]
    : [{ ...move, subject: { kind: "replica", id } }];
}

/** A script may have named the leader by its role, but a button names a replica by its number. */
function withLeader(action: Action, { leader }: View): Action {
  return JSON.parse(JSON.stringify(action), (_, value) =>
    value === "leader" ? (leader ?? value) : value,
  );
}

/** Students have neither “Partition” nor “Heal all links”, so they cut and heal the links one by one. */
function linkByLink(action: Action, { replicas, cuts, clogs }: View): Action[] {
  if (!("partition" in action || "heal_all" in action)) {
    return [action];
  }
  const groups = "partition" in action ? action.partition.groups : [];
  const groupOf = (id: number) => groups.findIndex((group) => group.includes(id));
  const ids = replicas.map(({ id }) => id);
  const links = ids.flatMap((from) => ids.slice(from).map((to) => ({ from, to, both: true })));
  return links.flatMap((link) => {
    const ends = [link.from, link.to];
    const waysIn = (all: View["cuts"]) =>
      all.filter(({ from, to }) => ends.includes(from) && ends.includes(to)).length;
    const isApart = groupOf(link.from) !== groupOf(link.to);
    return [
      isApart && waysIn(cuts) < 2 && { cut: link },
      !isApart && waysIn(cuts) > 0 && { heal: link },
      "heal_all" in action && waysIn(clogs) > 0 && { unclog: link },
    ].filter((change) => change !== false);
  });
}

/** Returns a move with the place of its button, or `undefined` if the step has no such button now. */
export function withControl(move: Move, step: Step, world: Simulation): Move | undefined {
  const { action } = move;
  const hasForm = step.task?.reads === undefined;
  const isPut = "request" in action && "put" in action.request.operation;
  if ((isPut && hasForm) || step.task?.offers.some((offer) => isSameMove(offer.do, action))) {
    return move;
  }
  if ("deliver_all" in action || "drop_all" in action) {
    // Only messages that wait for their delivery have the buttons “Deliver all” and “Drop all”.
    return !world.view().offers.links && step.may.includes(tagOf(action)) ? move : undefined;
  }
  const menu = menusFor(action, world).find(({ items }) =>
    offeredIn(step, items).some((item) => isSameMove(item.action, action)),
  );
  return menu && { ...move, subject: menu.subject };
}

/** Returns the items on the stage that may offer an action, each with all its actions. */
function menusFor(action: Action, world: Simulation): { subject: Subject; items: ActionItem[] }[] {
  const view = world.view();
  const { from, to, message: id, client } = Object(payloadOf(action));
  const message = id !== undefined && findMessage(world.messages(), id);
  const clientView = view.clients.find(({ id }) => id === client);
  if (typeof from === "number" && typeof to === "number") {
    return [{ subject: { kind: "link", from, to }, items: linkActions({ from, to }, view) }];
  }
  if (message) {
    return [{ subject: { kind: "message", id }, items: messageActions(message, view) }];
  }
  if (clientView) {
    return [{ subject: { kind: "client", id: client }, items: clientActions(clientView, view) }];
  }
  return view.replicas.map((replica) => ({
    subject: { kind: "replica", id: replica.id },
    items: replicaActions(replica, view, []),
  }));
}

/** Makes a move, and returns false if it is refused. */
export function make({ action, subject }: Move, world: Simulation): boolean {
  const isAimed = "request" in action && subject?.kind === "replica";
  const made = isAimed ? requestAt(world.view(), subject.id, action) : action;
  const isPossible = world.refusal(made) === undefined;
  if (isPossible) {
    world.apply(made);
  }
  return isPossible;
}
