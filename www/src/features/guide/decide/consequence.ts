/** Makes the cluster do what the learner has wrongly chosen in “Be a replica”, and finds out what follows. */
import words from "../../../../../src/text/en/decide.json" with { type: "json" };
import type { MessageDetail, Ruling, Simulation } from "../../../../pkg/raftarium.js";
import { duration, replicaName } from "../../../base/text/names.js";
import { joined, say } from "../../../base/text/say.js";
import { readMessages } from "../../../base/wasm/in-flight.js";
import { tagOf } from "../../../base/wasm/match.js";
import type { Controller } from "../../../model/controller.js";
import { harmIn } from "../../../model/describe/find-harm.js";
import { goOn } from "../../../model/world/copies.js";
import type { HarmKind } from "../../../picture/scene/harm.js";

/** The limit of the search for a harm or for the end of a delay, in virtual time. */
const AHEAD_US = 3_000_000;
const LOOK_US = 1000;
/** A harm is complete when its picture has not changed for this long. */
const SETTLED_US = 100_000;
/** The kinds that only restate a broken rule. Nothing is lost by them alone. */
const ONLY_RISKS: readonly HarmKind[] = ["two_votes", "not_on_disk", "broken"];

export interface Consequence {
  /** The time to which the run should play, if that is not the end of the task. */
  readonly endUs?: number | undefined;
  readonly text: () => string;
}

/**
 * Applies the opposite of the ruling just before its message arrives. A wrong yes breaks the rule for
 * that delivery alone, and a wrong no drops the message. The world must be at the step's moment.
 */
export function actAgainst(controller: Controller, ruling: Ruling): Consequence {
  const { incoming, harm: flaw, yes } = ruling;
  const message = controller.run?.look((world) => {
    const newest = readMessages(world.messages(), Number.POSITIVE_INFINITY).findLast(
      ({ from, to }) => from === incoming.from && to === incoming.to,
    );
    return newest && world.message(newest.id);
  });
  if (!message || !(yes || flaw)) {
    return { text: () => words.cannot_be_done };
  }
  const { id, sent_us: sentUs, arrive_us: arriveUs } = message.view;
  const isDone = (world: Simulation) => hasSucceeded(world, ruling, message);
  // This look-ahead also lengthens the lesson's branch, so that the answer forks a branch of its own.
  const usualUs = firstTime(
    controller,
    (world) => world.nowUs >= arriveUs && (!yes || isDone(world)),
  );
  controller.time.jumpTo(arriveUs - 1);
  if (flaw) {
    const wasBroken = controller.run?.look((world) => world.view().flaws.includes(flaw));
    const deliver = { deliver: { message: id } };
    for (const action of wasBroken
      ? [deliver]
      : [{ break_rule: { flaw } }, deliver, { mend_rule: { flaw } }]) {
      controller.actions.attemptQuietly(action);
    }
    return harmAhead(controller);
  }
  controller.actions.attemptQuietly({ drop: { message: id } });
  let vote: (() => string) | undefined;
  const endUs = firstTime(controller, (world) => {
    const hasEnded = isDone(world);
    vote = hasEnded ? laterVote(world, ruling) : undefined;
    return hasEnded;
  });
  const answer = () =>
    "commit" in ruling.case
      ? words.you_waited
      : say(words.you_refused, { sender: replicaName(incoming.from) });
  const delay = () => delayText(ruling, sentUs, usualUs, endUs);
  return { endUs, text: () => joined("sentences", [answer(), vote?.(), delay()]) };
}

/** Explains the vote that the learner's replica has given by itself, since the picture shows it. */
function laterVote(world: Simulation, { case: facts, incoming }: Ruling) {
  const { leader, replicas } = world.view();
  const hasVoted = leader !== incoming.to && replicas[incoming.to - 1]?.voted_for === leader;
  return "vote" in facts && leader !== undefined && hasVoted
    ? () =>
        say(words.voted_later, { replica: replicaName(incoming.to), winner: replicaName(leader) })
    : undefined;
}

function delayText(ruling: Ruling, sentUs: number, usualUs?: number, endUs?: number): string {
  const goal = words.goals[tagOf(ruling.case) as keyof typeof words.goals];
  if (endUs === undefined) {
    return say(words.still_waiting, { goal, time: duration(AHEAD_US) });
  }
  // The ends are known only to the millisecond, so a fraction would claim too much.
  const fromUs = sentUs - (sentUs % LOOK_US);
  return usualUs !== undefined && endUs > usualUs
    ? say(words.delayed, {
        goal,
        time: duration(endUs - fromUs),
        usual: duration(usualUs - fromUs),
      })
    : say(words.not_delayed, { goal });
}

/** Looks ahead for the first whole millisecond at which a condition holds. The shown moment stays. */
export function firstTime(
  { time }: Controller,
  holds: (world: Simulation) => boolean,
): number | undefined {
  let found: number | undefined;
  time.scout((world) => {
    const fromUs = Math.ceil(world.nowUs / LOOK_US) * LOOK_US;
    for (let us = fromUs; us <= fromUs + AHEAD_US && found === undefined; us += LOOK_US) {
      goOn(world, us);
      found = holds(world) ? us : undefined;
    }
  });
  return found;
}

function harmAhead(controller: Controller): Consequence {
  let stoppedUs: number | undefined;
  let seen: string | undefined;
  let changedUs: number | undefined;
  const before = controller.run?.look((world) => world.view().replicas) ?? [];
  let emptied: number[] = [];
  firstTime(controller, (world) => {
    const view = world.view();
    const harm = harmIn(world, view);
    // The entry that is lost may be overwritten only some messages after the checkers object.
    stoppedUs = view.violation && world.nowUs;
    const now =
      harm &&
      !ONLY_RISKS.includes(harm.kind) &&
      JSON.stringify([harm, view.replicas.map(({ log }) => log.terms)]);
    if (now && now !== seen) {
      [seen, changedUs] = [now, world.nowUs];
      // A store that a restart has emptied would look like a part of the harm.
      emptied = view.replicas
        .filter(
          ({ status, last_applied }, at) =>
            status === "running" && last_applied === 0 && before[at]?.last_applied,
        )
        .map(({ id }) => id);
    }
    return view.violation !== undefined || world.nowUs >= (changedUs ?? world.nowUs) + SETTLED_US;
  });
  if (changedUs !== undefined) {
    const note = (id: number) => say(words.store_emptied, { replica: replicaName(id) });
    return {
      endUs: changedUs,
      text: () => joined("sentences", [words.harm_followed, ...emptied.map(note)]),
    };
  }
  return {
    endUs: stoppedUs,
    text: () =>
      stoppedUs === undefined ? say(words.no_harm, { time: duration(AHEAD_US) }) : words.stopped,
  };
}

/** True once the thing that the message was for has happened. */
function hasSucceeded(
  world: Simulation,
  { case: facts, incoming, message_term }: Ruling,
  { entries }: MessageDetail,
): boolean {
  const { replicas } = world.view();
  if ("vote" in facts) {
    return replicas.some(({ role, term }) => role === "leader" && term >= message_term);
  }
  if ("commit" in facts) {
    return (replicas[incoming.to - 1]?.commit_index ?? 0) >= facts.commit.entry.index;
  }
  return entries.every(({ index, term }) => world.entry(incoming.to, index)?.term === term);
}
