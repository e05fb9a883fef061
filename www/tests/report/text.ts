/** Reads a report's text column in Node. */
import { Lanes } from "../../src/features/report/model/lanes.js";
import type { Run } from "../../src/features/report/run.js";
import { advice, verdict } from "../../src/features/report/verdict.js";
import { textIn } from "../rendered.js";

/** Returns the verdict, the advice and the summary of a run. */
export function reportText(run: Run | undefined): string {
  return textIn(run && [verdict(run), advice(new Lanes(run), () => undefined, [])]);
}
