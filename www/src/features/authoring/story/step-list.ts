/**
 * Renders a story's steps as one list, which screen readers read and printers print. On screen the items lie on top of
 * one another and only the current one shows, so the list keeps the height of the longest.
 */

import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import type { Text } from "../../../../pkg/raftarium.js";
import { joined, worded } from "../../../base/text/say.js";
import { hasModifier, itemAfter } from "../../../cluster/ui/keys.js";
import type { Step } from "./scenes.js";

/** The reader's place in the current step. */
interface Place {
  readonly step: Step;
  /** See `Frame.told`. */
  readonly told: number;
  /** The number of events that have happened. */
  readonly done: number;
  seek(position: number): void;
}

/** `panels` are the core's pictures for paper, in which it has escaped the author's texts. */
export function stepList(steps: readonly Step[], place: Place, panels: readonly string[]) {
  return html`<ol class="steps" aria-label=${words.steps}>
    ${steps.map((step, at) => {
      const own = step === place.step ? place : undefined;
      return guard([step, own?.told, own?.done, panels], () => item(step, own, panels[at]));
    })}
  </ol>`;
}

/** Returns the text that a screen reader says when a step is shown. */
export function spoken({ caption, events, waiting }: Step): string {
  const told = caption ? [caption] : events.flatMap(({ sentences }) => sentences);
  return paragraph([...told, ...events.flatMap(({ harm }) => harm?.text ?? []), ...waiting]);
}

export function paragraph(sentences: readonly Text[]): string {
  return joined("sentences", sentences.map(worded));
}

function item({ caption, events, waiting }: Step, place: Place | undefined, panel = "") {
  const done = place?.done ?? events.length;
  const harmAt = events.findLastIndex(({ harm }) => harm);
  const harm = events[harmAt]?.harm;
  const lines = events.map(({ sentences }, at) => {
    const [text, isTold] = [paragraph(sentences), at === place?.told];
    const line = place
      ? html`<button aria-current=${isTold} tabindex=${isTold ? 0 : -1} @click=${() => place.seek(at + 1)}>${text}</button>`
      : text;
    return text ? html`<li>${line}</li>` : nothing;
  });
  return html`<li aria-current=${place ? "step" : nothing}>
    <div class="panel">${unsafeHTML(panel)}</div>
    ${caption ? html`<p class="caption" dir="auto">${caption}</p>` : nothing}
    <ol class="sentences" @keydown=${move}>${lines}</ol>
    ${harm ? html`<p class="note bad ${done > harmAt ? "" : "later"}">${worded(harm.text)}</p>` : nothing}
    ${waiting.length > 0 ? html`<p class="note ${done < events.length ? "later" : ""}">${paragraph(waiting)}</p>` : nothing}
  </li>`;
}

/** The sentences are one stop for the Tab key, and the arrow keys move among them. */
function move(event: KeyboardEvent): void {
  const buttons = [...(event.currentTarget as Element).querySelectorAll("button")];
  const here = buttons.indexOf(event.target as HTMLButtonElement);
  const next = itemAfter(event.key, buttons, here, "column");
  if (next && !hasModifier(event)) {
    event.preventDefault();
    event.stopPropagation();
    next.focus();
    next.click();
  }
}
