/** The warning next to fields whose values can make messages slower than the election timeout. */
import { html } from "lit";
import type { Timing } from "../../../../pkg/raftarium.js";
import type { Delays } from "../../../base/text/timing.js";
import { timingWarning } from "../../../base/text/timing.js";
import type { State } from "../../../model/state/state.js";
import { delaysOf } from "../../../model/world/settings.js";

/**
 * Renders the timing warning. The element exists even while empty, since screen readers announce
 * only changes to existing live regions.
 */
export function timingNote(timing: Required<Timing>, delays: Delays) {
  return html`<p class="warning" aria-live="polite" .textContent=${timingWarning(timing, delays)}></p>`;
}

/** Renders the timing warning for the settings at the shown moment. */
export function shownTimingNote({ run, frame }: State) {
  return (
    run &&
    frame &&
    timingNote({ ...run.scenario.timing, ...frame.view.timing }, delaysOf(run, frame.view))
  );
}
