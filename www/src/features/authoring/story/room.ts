/** Keeps room for a story's highest picture and for the words that its questions hide, so that the figure's height is steady. */

import { html, render } from "lit";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import { styled } from "../../../cluster/ui/styled.js";
import { caption } from "./step-list.js";
import type { Step } from "./steps.js";

/** The number of a picture's pixels in an `em`. */
export const PIXELS_PER_EM = 16;

/** Renders the room by which the current step's picture is lower than the highest. */
export function spareRoom(steps: readonly Step[], current: Step) {
  const highest = Math.max(...versionsOf(steps).map(({ drawn }) => drawn.wrapped_height));
  const height = `${(highest - current.drawn.wrapped_height) / PIXELS_PER_EM}em`;
  return html`<div class="spare" ${styled({ height })}></div>`;
}

/** Gives the legend and the captions the height of their highest version, or releases it if no step asks. */
export function reserveRoom(root: ParentNode, steps: readonly Step[]): void {
  const asks = steps.some((step) => step.questions.length > 0);
  const versions = asks ? versionsOf(steps) : [];
  const legends = [...new Set(versions.map(({ legend }) => legend))];
  reserve(
    root.querySelector(".legends"),
    legends.map((legend) => unsafeHTML(legend)),
  );
  const texts = versions.map((step) => [caption(step), unsafeHTML(step.questionsHtml)]);
  reserve(root.querySelector(".captions"), texts);
}

function versionsOf(steps: readonly Step[]): Step[] {
  return steps.flatMap((step) => (step.unanswered ? [step, step.unanswered] : step));
}

/** Measures the versions in a copy of the element, which is gone before anything can be painted or read out. */
function reserve(element: HTMLElement | null, versions: readonly unknown[]): void {
  element?.style.removeProperty("min-height");
  if (element && versions.length > 0) {
    const copy = document.createElement("div");
    copy.className = element.className;
    render(
      versions.map((version) => html`<div>${version}</div>`),
      copy,
    );
    element.after(copy);
    const { height, fontSize } = getComputedStyle(copy);
    // A slide scales its figure by the size of the font.
    element.style.minHeight = `${Math.ceil(Number.parseFloat(height) || 0) / Number.parseFloat(fontSize)}em`;
    copy.remove();
  }
}
