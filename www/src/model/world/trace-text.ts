/** Describes the rows of a trace. This is apart from `Trace`, so that the sentences load only with their panels. */
import { happeningText } from "../../base/text/events/happenings.js";
import type { RunningWorld } from "./running-world.js";
import type { Trace } from "./trace.js";

/** Returns the sentence that describes the event in a row. */
export function rowText(run: RunningWorld, trace: Trace, row: number): string {
  const happening = trace.detail(run, row);
  if (!happening) {
    return "";
  }
  const { what } = happening;
  const needsNext = typeof what === "object" && ("decided" in what || "done" in what);
  const next = needsNext && row + 1 < trace.count ? trace.detail(run, row + 1) : undefined;
  return happeningText(happening, run.scenario.rules, next?.what);
}
