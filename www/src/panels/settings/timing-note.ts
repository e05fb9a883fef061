/** The warning beside fields that can make messages outlive the election timer. */
import { html } from "lit";
import type { Timing } from "../../../pkg/raftarium.js";
import { delaysAt } from "../../core/settings.js";
import type { State } from "../../core/state.js";
import type { Delays } from "../../text/timing.js";
import { timingWarning } from "../../text/timing.js";

/** It is there even while empty, since screen readers announce changes only of what was there. */
export function timingNote(timing: Required<Timing>, delays: Delays) {
  return html`<p class="warning" aria-live="polite" .textContent=${timingWarning(timing, delays)}></p>`;
}

/** The note for the settings at the shown moment. */
export function shownTimingNote({ run, frame }: State) {
  return (
    run &&
    frame &&
    timingNote({ ...run.scenario.timing, ...frame.view.timing }, delaysAt(run, frame.view.now_us))
  );
}
