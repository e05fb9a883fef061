/** The example replicas. Spoiler warning: this file gives away the puzzles. */
import words from "../../../../../src/text/en/own.json" with { type: "json" };
import stageWords from "../../../../../src/text/en/stages.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import { HAS_SOLUTIONS } from "./has-solutions.js";
import skeleton from "./skeleton.js?raw";
import { CORRECT_REPLICA, solutionOf, solvedBy } from "./solutions.js";

export interface Example {
  readonly name: string;
  readonly about?: string;
  /** Undefined if this build leaves the code out. A draft that began as the example still has its hints. */
  readonly code: string | undefined;
  readonly hints: readonly string[];
}

/** Returns the correct replica, with the code `place` replaced by `fault`. */
function withBug(place: string, fault: string): string | undefined {
  // Git may have converted the file to Windows line endings.
  return CORRECT_REPLICA?.replaceAll("\r", "").replace(place, fault);
}

/** The code of each puzzle. Even these pieces of the correct replica stay out of a build without solutions. */
const PUZZLES = HAS_SOLUTIONS
  ? [
      withBug(
        "  else propose(",
        '  else if (command.type === "read") reply(client, command, apply(command));\n  else propose(',
      ),
      withBug(
        "body.lastTerm === lastTerm ? body.last < last() : body.lastTerm < lastTerm",
        "body.last === last() ? body.lastTerm < lastTerm : body.last < last()",
      ),
      withBug("if (log[index]?.term !== entry.term) log.splice(", "log.splice("),
    ]
  : [];

function puzzle(name: string, code: string | undefined, hints: string[]): Example {
  return { name, about: words.puzzle_about, code, hints };
}

/** The examples, by the names that addresses use. These names must not change. */
export const EXAMPLES = {
  skeleton: { name: words.skeleton, code: skeleton, hints: [] },
  "puzzle-1": puzzle(words.puzzle_1, PUZZLES[0], [
    words.puzzle_1_look,
    words.puzzle_1_where,
    words.puzzle_1_solution,
  ]),
  "puzzle-2": puzzle(words.puzzle_2, PUZZLES[1], [
    words.puzzle_2_look,
    words.puzzle_2_where,
    words.puzzle_2_solution,
  ]),
  "puzzle-3": puzzle(words.puzzle_3, PUZZLES[2], [
    words.puzzle_3_look,
    words.puzzle_3_where,
    words.puzzle_3_solution,
  ]),
  right: { name: words.right, about: words.right_about, code: CORRECT_REPLICA, hints: [] },
} satisfies Record<string, Example>;

/** Maps each puzzle to the example that is offered once the puzzle is solved. */
export const AFTER = new Map([
  ["puzzle-1", "puzzle-2"],
  ["puzzle-2", "puzzle-3"],
  ["puzzle-3", "skeleton"],
]);

/** Returns one of `EXAMPLES`, or the solution of a stage. */
export function exampleOf(id: string | undefined): Example | undefined {
  const stage = solvedBy(id);
  if (stage) {
    const name = stageWords[stage];
    return {
      name: say(stageWords.solution, { name }),
      code: solutionOf(stage),
      hints: [],
    };
  }
  return Object.entries(EXAMPLES).find(([name]) => name === id)?.[1];
}
