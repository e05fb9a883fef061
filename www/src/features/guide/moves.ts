/** Names the moves of a solution in the words of the buttons that make them. */

import words from "../../../../src/text/en/guide.json" with { type: "json" };
import language from "../../../../src/text/en/language.json" with { type: "json" };
import type { Action } from "../../../pkg/raftarium.js";
import { actionText } from "../../base/text/actions.js";
import { datum, replicaName, withoutStop } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { payloadOf, tagOf } from "../../base/wasm/match.js";
import { PERSON } from "../../base/wasm/person.js";
import { isSameMove } from "./fairness.js";
import type { GuideState, Task } from "./guide-state.js";
import { lessonText } from "./state.js";

const MOVES: Record<string, string | undefined> = words.moves;
/** After a longer gap between two moves, the learner may have to press Continue first. */
const WAIT_US = 500_000;
const BUILT_IN: Pick<GuideState, "isOwn"> = { isOwn: false };

/** Returns a move as an instruction, such as “Crash R2.” */
export function moveText(action: Action, task: Task, origin = BUILT_IN): string {
  return say(language.full_stop, { sentence: moveName(action, task, origin) });
}

/** Returns all moves of a task's solution, such as “Time out R2 twice. Save x = 1.” */
export function solutionText(task: Task, origin = BUILT_IN): string {
  const runs: { move: string; count: number }[] = [];
  for (const [at, { at_us, do: action }] of task.solution.entries()) {
    if (at_us - (task.solution[at - 1]?.at_us ?? at_us) > WAIT_US) {
      runs.push({ move: words.move_wait, count: 1 });
    }
    const move = moveName(action, task, origin);
    const last = runs.at(-1);
    if (last?.move === move) {
      last.count += 1;
    } else {
      runs.push({ move, count: 1 });
    }
  }
  const sentences = runs.map(({ move, count }) => {
    if (count > 2) {
      return say(words.move_times, { move, count });
    }
    return count === 2
      ? say(words.move_twice, { move })
      : say(language.full_stop, { sentence: move });
  });
  return joined("sentences", sentences);
}

function moveName(action: Action, { offers }: Task, origin: typeof BUILT_IN): string {
  const offer = offers.find((offer) => isSameMove(offer.do, action));
  if (offer) {
    return say(words.move_offer, { offer: lessonText(origin, offer.say) });
  }
  if ("request" in action) {
    const { operation, client = PERSON } = action.request;
    if ("get" in operation && client === PERSON) {
      return say(words.move_read, { key: datum(operation.get.key) });
    }
    if ("put" in operation && client === PERSON) {
      return say(words.move_save, {
        key: datum(operation.put.key),
        value: datum(operation.put.value),
      });
    }
  }
  return buttonName(action) ?? withoutStop(actionText(action));
}

/** Returns the words for an action on one replica or link, if the action names its replicas by number. */
function buttonName(action: Action): string | undefined {
  const sentence = MOVES[tagOf(action)];
  const fields = Object.entries(Object(payloadOf(action)));
  const names = Object.fromEntries(
    fields.flatMap(([field, id]) => (typeof id === "number" ? [[field, replicaName(id)]] : [])),
  );
  const needed = [...(sentence ?? "").matchAll(/\{(\w+)\}/g)];
  return sentence && needed.every(([, field = ""]) => field in names)
    ? say(sentence, names)
    : undefined;
}
