/** Renders the words of a story's steps. The core has escaped the author's text in each caption. */

import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import type { PerformedStep, Text } from "../../../../pkg/raftarium.js";
import { joined, worded } from "../../../base/text/say.js";
import type { Step } from "./steps.js";

/** The captions lie on top of one another and only the current one shows, so they keep the height of the longest. */
export function captions(steps: readonly Step[], current: Step, hasEnded: boolean) {
  const others = () =>
    steps.filter((step) => step !== current).map((step) => html`<div>${caption(step)}</div>`);
  return html`<div class="captions ${hasEnded ? "" : "early"}">
    <div class="current">${caption(current)}${unsafeHTML(current.questionsHtml)}</div>
    ${guard([current, steps.at(-1)], others)}
  </div>`;
}

export function caption({ performed, drawn, isOpen }: Step) {
  return html`<p class="caption ${performed.caption ? "" : "narrated"}" dir="auto">${unsafeHTML(drawn.caption)}</p>
    <p class="warning ${isOpen ? "muted" : "raft-bad"}">${drawn.warning}</p>`;
}

/** Lists all sentences. Screen readers find the list even while it is closed. */
export function narration(steps: readonly Step[], current: Step, isOpen: boolean) {
  const item = ({ number, performed, drawn }: Step) => {
    const told = performed.events.flatMap(({ sentences, harm }) => [
      ...sentences,
      ...(harm ? [harm.text] : []),
    ]);
    return html`<li value=${number} aria-current=${number === current.number ? "step" : nothing}>
      ${performed.caption ? html`<p class="heading" dir="auto">${unsafeHTML(drawn.caption)}</p>` : nothing}
      <p>${paragraph([...told, ...performed.waiting])}</p>
    </li>`;
  };
  return html`<ol class=${isOpen ? "narration" : "unseen"} tabindex=${isOpen ? 0 : nothing} aria-label=${words.steps}>${each(steps, current, item)}</ol>`;
}

/** Returns the text that a screen reader says when a step is shown. */
export function spoken({ caption, events, waiting }: PerformedStep): string {
  const told = caption ? [caption] : events.flatMap(({ sentences }) => sentences);
  return paragraph([...told, ...events.flatMap(({ harm }) => harm?.text ?? []), ...waiting]);
}

export function paragraph(sentences: readonly Text[]): string {
  return joined("sentences", sentences.map(worded));
}

function each(steps: readonly Step[], current: Step, item: (step: Step) => unknown) {
  return steps.map((step) => guard([step, step === current], () => item(step)));
}
