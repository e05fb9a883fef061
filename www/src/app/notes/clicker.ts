/** Lets a presenter's clicker step through a built story before it turns the slide. */
import { hasModifier } from "../../cluster/ui/keys.js";
import { shareKeys } from "../embed/slides/clicker.js";
import { whenDeckIsReady } from "../embed/slides/reveal.js";
import { linkToFragments } from "../embed/slides/steps.js";
import type { BuiltStory } from "./story.js";

const DIRECTIONS = new Map<string, 1 | -1>([
  ["PageDown", 1],
  ["ArrowRight", 1],
  ["ArrowDown", 1],
  [" ", 1],
  ["PageUp", -1],
  ["ArrowLeft", -1],
  ["ArrowUp", -1],
]);

/** The stories on Marp's slides, in the order of the page. */
const inMarp = new Map<HTMLElement, BuiltStory>();

export function followClicker(figure: HTMLElement, story: BuiltStory, signal: AbortSignal): void {
  if (figure.closest(".reveal .slides section")) {
    shareKeys(figure);
    whenDeckIsReady(figure, () => {
      story.changed = linkToFragments(figure, story);
    });
  } else if (figure.closest("[data-marpit-svg]")) {
    inMarp.set(figure, story);
    signal.addEventListener("abort", () => inMarp.delete(figure));
    // Marp fixes its fragments when it starts, so the stories take their keys before it gets them.
    addEventListener("keydown", stepInMarp, true);
  }
}

function stepInMarp(event: KeyboardEvent): void {
  const by = DIRECTIONS.get(event.key);
  const isForButton = event.key === " " && (event.target as Element).closest("button");
  if (by && !hasModifier(event) && !event.shiftKey && !isForButton) {
    const shown = [...inMarp].filter(([figure]) =>
      figure.matches(".bespoke-marp-active :not([data-live])"),
    );
    if ((by > 0 ? shown : shown.reverse()).some(([, story]) => story.move(by))) {
      event.preventDefault();
      event.stopPropagation();
    }
  }
}
