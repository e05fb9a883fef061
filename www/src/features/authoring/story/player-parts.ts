/** The parts of a story's player that keep no state. */

import { html, nothing } from "lit";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import type { PlayerSlide, StoryPerformance } from "../../../../pkg/raftarium.js";
import { say, worded } from "../../../base/text/say.js";
import { space } from "../../../base/text/spacing.js";
import { paragraph } from "./step-list.js";

/** Renders a step for `layout=slide`. Its picture has the caption and the questions in it. */
export function slideFigure({ svg, alt }: PlayerSlide, error: unknown) {
  return html`<div>
    <div class="raft-slide" aria-hidden="true">${unsafeHTML(svg)}</div>
    <p class="unseen" aria-live="polite">${alt}</p>
    ${error}
  </div>`;
}

export function ruleBars({ rules }: StoryPerformance, isMended: boolean, toggle: () => void) {
  const [bugs, variants] = [true, false].map((isBug) =>
    paragraph(rules.flatMap((rule) => (rule.is_bug === isBug ? rule.text : []))),
  );
  const label = isMended
    ? html`<strong class="raft-good">${words.mended}</strong> <s>${bugs}</s>`
    : html`<strong class="raft-bad">${words.broken}</strong>${space()}${bugs}`;
  return html`${bugs ? html`<div class="bar"><p>${label}</p><button @click=${toggle}>${isMended ? words.break : words.mend}</button></div>` : nothing}
    ${variants ? html`<div class="bar"><p><strong>${words.variant}</strong>${space()}${variants}</p></div>` : nothing}`;
}

/** The error shows at every step, so that an author cannot miss it. With the rule back on, it is no mistake. */
export function errorRemark(
  { error, steps }: StoryPerformance,
  text: string | undefined,
  isMended: boolean,
) {
  if (!error) {
    return nothing;
  }
  return html`<div class="remark" role="alert">
    <p>
      <strong class=${isMended ? "raft-good" : "raft-bad"}>${say(words.line, { line: error.line })}</strong>
      <span class="mono">${text?.split("\n")[error.line - 1]}</span>
    </p>
    <p>${worded(error.text)}${space()}<span class="muted">${steps.length > 0 ? words.stops : nothing}</span></p>
  </div>`;
}
