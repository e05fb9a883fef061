/** The texts by which a screen reader distinguishes the figures of a page. */
import words from "../../../../src/text/en/tour.json" with { type: "json" };
import { joined, translated } from "../../base/text/say.js";
import { CORE, shippedTitles } from "../../base/wasm/load.js";
import { mayNarrateRecording } from "../../model/state/captions.js";
import type { State } from "../../model/state/state.js";

/** Returns the title of the lesson or the scenario, or an empty text. */
export function titleOf(state: State): string {
  const { guide, run, source } = state;
  if (guide) {
    return translated(guide.lesson.title);
  }
  if (!run) {
    // Tab reaches a figure before it has come into view, and so before its run has begun.
    const shipped = CORE.value ? shippedTitles().find(({ name }) => name === source) : undefined;
    return translated(shipped?.title ?? "");
  }
  // A run that was made by hand still has the title of the scenario with which it began.
  const isReadersOwn = run.recorded.length > 0 && !mayNarrateRecording(state);
  return isReadersOwn ? "" : translated(run.scenario.title);
}

/** Returns the line below a poster, if the figure shows one. */
export function previewOf({ showsPoster, line }: State): string | undefined {
  return showsPoster && line?.text
    ? joined("sentences", [words.poster_label, line.text])
    : undefined;
}
