/** The status line, which shows a passing message or names the event of a single step. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { space } from "../../base/text/spacing.js";
import type { State } from "../../model/state/state.js";
import { scrollable } from "../ui/scrollable.js";

/**
 * Renders the line. A figure without controls mentions neither its moment nor the button “Play”. With `namesSubject`,
 * the hint at “Play” is left out, because it would cover the sentence that says what the run is about. That hint is
 * outside the live region, because a figure shows it as soon as it comes into view, and would interrupt the page's text.
 */
export function statusLine(state: State, hasControls: boolean, namesSubject: boolean) {
  const kind = state.statusLine?.kind;
  const isAboutPlayback = kind === "moment" || kind === "start";
  const isOmitted = (isAboutPlayback && !hasControls) || (kind === "start" && namesSubject);
  const text = isOmitted ? undefined : state.statusLine?.text;
  const isQuiet = !text || kind === "moment";
  const isHint = kind === "start";
  const label =
    kind === "step_forwards" || kind === "step_back"
      ? html`<b>${kind === "step_back" ? words.comes_next : words.just_now}</b>${space()}`
      : nothing;
  // An empty region stays in the page, because screen readers ignore a live region that is new.
  return html`<p class="status" tabindex="-1" ?data-step=${kind === "step_forwards"} ?data-quiet=${isQuiet} ${scrollable()}>${isHint ? text : nothing}<span role="status">${label}${isHint ? nothing : text}</span></p>`;
}
