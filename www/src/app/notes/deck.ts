/** Makes a built figure a part of its deck: it fits its slide, follows the presenter's clicker, and prints every step. */
import { shareKeys } from "../embed/slides/clicker.js";
import { keepFitted } from "../embed/slides/fit.js";
import { takeKeysFirst } from "../embed/slides/keys-first.js";
import {
  divideMarpPages,
  divideRevealPages,
  type ShowStep,
  type StoryKind,
} from "../embed/slides/pages.js";
import { whenPresenting } from "../embed/slides/reveal.js";
import { linkToFragments } from "../embed/slides/steps.js";
import { warnIfIllegible } from "./legibility.js";
import type { BuiltStory } from "./story.js";

const BUILT: StoryKind<HTMLElement> = {
  selector: ".raft-figure",
  printedSteps(figure) {
    const frames = framesIn(figure);
    const { chosenStep } = figure.dataset;
    if (!chosenStep) {
      return frames.map((_, at) => showing(at));
    }
    const earlier = frames.filter(({ dataset }) => Number(dataset.step) < Number(chosenStep));
    return [showing(Math.min(earlier.length, frames.length - 1))];
  },
  currentStep: (figure) =>
    showing(framesIn(figure).findIndex((frame) => frame.matches(".raft-current"))),
};

/** Does nothing outside a deck. A table has no `story`. */
export function joinDeck(figure: HTMLElement, story: BuiltStory | undefined): void {
  const isInReveal = figure.closest(".reveal .slides section");
  const isInMarp = figure.closest("[data-marpit-svg]");
  const isInDzSlides = figure.closest("section.slide");
  const hasSlideLayout = figure.dataset.layout === "slide";
  if (hasSlideLayout && (isInReveal || isInMarp || isInDzSlides)) {
    // The microtask runs once the figure has its new size.
    keepFitted(figure, () => queueMicrotask(() => warnIfIllegible(figure)));
  }
  if (!story) {
    return;
  }
  if (isInReveal) {
    shareKeys(figure);
    whenPresenting(figure, () => {
      story.changed = linkToFragments(figure, story);
    });
  } else if (isInMarp || (hasSlideLayout && figure.closest(".slide"))) {
    takeKeysFirst(figure, (by) => {
      // After “Take over”, a tag has replaced the built story.
      const tag = figure.querySelector("raft-story");
      return (tag?.player ?? story).move(by);
    });
    addEventListener("beforeprint", printInMarp);
  }
}

/** Call this whenever the page has changed, because reveal.js makes its pages for print after it has started. */
export function printInReveal(): void {
  void divideRevealPages(BUILT);
}

function printInMarp(): void {
  divideMarpPages(BUILT);
}

function showing(position: number): ShowStep<HTMLElement> {
  return (figure) => {
    for (const [at, frame] of framesIn(figure).entries()) {
      frame.classList.toggle("raft-current", at === position);
    }
  };
}

function framesIn(figure: Element): HTMLElement[] {
  return [...figure.querySelectorAll<HTMLElement>(".raft-frame")];
}
