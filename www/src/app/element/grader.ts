/** Gives an element its grader, whose code is downloaded when a test is first graded. */
import { Lazy } from "../../base/loading/lazy.js";
import type { Controller } from "../../model/controller.js";
import { type Grader, linkedTestName } from "../../model/run/graded.js";
import { partsIn } from "./options.js";
import type { Downloads } from "./parts/downloads.js";

const GRADING = new Lazy(() => import("../../features/course/grade.js"));

export function graderFor(
  host: { parts: string | null },
  controller: Controller,
  downloads: Downloads,
): Grader {
  return {
    // Our own site chooses its parts by the section, so there the link asks for the score.
    wants: (source) =>
      controller.fillsWindow
        ? linkedTestName(source) !== undefined
        : partsIn(host.parts, "all").has("score"),
    grade: async (test, seed) => (await downloads.get(GRADING)).grade(controller, test, seed),
  };
}
