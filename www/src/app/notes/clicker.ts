/** Lets a presenter's clicker step through a built story before it turns the slide. */
import { hasModifier } from "../../cluster/ui/keys.js";
import { shareKeys } from "../embed/slides/clicker.js";
import { whenPresenting } from "../embed/slides/reveal.js";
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
    whenPresenting(figure, () => {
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
  const [target] = event.composedPath();
  const users = `input, textarea, select${event.key === " " ? ", button, summary" : ""}`;
  const isTaken = target instanceof Element && target.matches(users);
  if (by && !hasModifier(event) && !event.shiftKey && !isTaken) {
    const shown = [...inMarp].filter(([figure]) => figure.closest(".bespoke-marp-active"));
    const moves = ([figure, story]: [HTMLElement, BuiltStory]) =>
      figure.querySelector("raft-story")?.[by > 0 ? "next" : "previous"]() ?? story.move(by);
    if ((by > 0 ? shown : shown.reverse()).some(moves)) {
      event.preventDefault();
      event.stopPropagation();
    }
  }
}
