/** Says what an attempt has led to so far: who was elected, and what became of the learner's request. */
import guide from "../../../../src/text/en/guide.json" with { type: "json" };
import type { Action, Goal, Notice, Simulation } from "../../../pkg/raftarium.js";
import { redirectText } from "../../base/text/events/notices.js";
import { outcomeText } from "../../base/text/message-words.js";
import { duration, replicaName } from "../../base/text/names.js";
import { spaced } from "../../base/text/notation.js";
import { joined, say } from "../../base/text/say.js";
import { PERSON } from "../../base/wasm/person.js";
import { endingIn } from "../../model/world/details.js";
import type { Task } from "./guide-state.js";
import { isOwnRequest } from "./offered.js";
import { waitingText } from "./waiting.js";

const words = guide.outcomes;
const NOTICES = 200;

/**
 * Describes the run since `fromUs`, with the times that a goal may depend on. Unless the goal measures
 * answers, one from before the latest move, at `movedUs`, is left out. It would read as the result of that move.
 */
export function outcomeOf(
  world: Simulation,
  { goal, reads }: Task,
  made: readonly Action[],
  fromUs: number,
  movedUs: number,
): () => string {
  const notices = world.journal(NOTICES).filter(({ at_us }) => at_us >= fromUs);
  const view = world.view();
  const isMeasured = limitIn(goal) !== undefined;
  const relevant = isMeasured ? notices : notices.filter(({ at_us }) => at_us > movedUs);
  const isWaiting = Boolean(view.clients[PERSON - 1]?.current);
  // A request from the exercise's own opening is not the student's.
  const hasAsked = reads !== undefined || made.some(isOwnRequest);
  const request = () =>
    isWaiting ? hasAsked && waitingText(view, made) : endingText(relevant, goal);
  const texts = () => [electionText(notices), request()];
  // An answer from before the election must not read as its result.
  const electedUs = notices.findLast(({ what }) => "leader_elected" in what)?.at_us ?? 0;
  const endedUs = isWaiting ? undefined : endingIn(notices, PERSON)?.at_us;
  const isAnswerFirst = endedUs !== undefined && endedUs < electedUs;
  return () => joined("sentences", isAnswerFirst ? texts().reverse() : texts());
}

/** Returns the time within which a goal wants a request answered, if it sets one. */
export function limitIn(goal: Goal): number | undefined {
  const parts = [...(goal.all ?? []), ...(goal.any ?? []), ...(goal.then ?? [])];
  return goal.within_us ?? parts.map(limitIn).find((us) => us !== undefined);
}

function electionText(notices: readonly Notice[]): string {
  const won = notices
    .flatMap(({ at_us, what }) =>
      "leader_elected" in what ? [{ at_us, ...what.leader_elected }] : [],
    )
    .at(-1);
  if (won) {
    const end = notices.find(
      ({ at_us, what }) =>
        at_us > won.at_us && "stepped_down" in what && what.stepped_down.replica === won.replica,
    );
    const facts = { replica: replicaName(won.replica) };
    return end
      ? say(words.led, { ...facts, time: duration(end.at_us - won.at_us) })
      : say(words.won, facts);
  }
  return "";
}

function endingText(notices: readonly Notice[], goal: Goal): string {
  const what = endingIn(notices, PERSON)?.what;
  if (what && "answered" in what) {
    const { operation, answer, took_us, replica } = what.answered;
    const facts = { result: spaced(outcomeText(operation, answer).text), time: duration(took_us) };
    const limitUs = limitIn(goal);
    return limitUs === undefined
      ? say(words.answered, { ...facts, replica: replicaName(replica) })
      : say(words.measured, { ...facts, goal: duration(limitUs) });
  }
  return what && "gave_up" in what
    ? (redirectText(what.gave_up) ?? say(words.gave_up, { time: duration(what.gave_up.took_us) }))
    : "";
}
