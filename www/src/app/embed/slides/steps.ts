/**
 * Gives each step of a story after the first an empty fragment. The deck then counts the steps itself, for its keys,
 * buttons, swipes and speaker view, and the story follows the fragments that are visible.
 */

import type { RaftStory } from "../../../features/authoring/story/raft-story.js";
import type { RaftCluster } from "../../element/raft-cluster.js";
import { announceFragments, deckShowing } from "./reveal.js";

type Stepper = Pick<RaftStory, "step" | "steps"> & { next(): void };

export function stepWithDeck(figure: HTMLElement): void {
  if (figure.matches("raft-story")) {
    figure.addEventListener("raft-step", linkToFragments(figure, stepsOf(figure as RaftStory)));
  } else if (figure.matches("raft-cluster")) {
    const cluster = figure as RaftCluster;
    const changed = linkToFragments(figure, stepsIn(cluster));
    const observer = { stateChanged: () => queueMicrotask(changed) };
    // With the light script, the controller arrives later.
    cluster.controller?.observe(observer);
    cluster.addEventListener("raft-ready", () => cluster.controller.observe(observer));
  }
}

/** Returns the steps in a story's range, counted from 1. The answers to a step's questions count as one more. */
function stepsOf(story: RaftStory): Stepper {
  const stops = () => story.player?.stops ?? [];
  return {
    get steps() {
      return stops().length;
    },
    get step() {
      const isOpen = story.player?.openStep === story.step;
      return (
        stops().findIndex((stop) => stop.step === story.step && stop.isOpen === isOpen) + 1 || 1
      );
    },
    set step(step) {
      const stop = stops()[step - 1];
      if (stop) {
        story.player?.stopAt(stop);
      }
    },
    next: () => story.next(),
  };
}

/** Returns the steps of a cluster's guide. Lessons and exercises wait for answers, so they have no steps here. */
function stepsIn(cluster: RaftCluster): Stepper {
  return {
    get steps() {
      const guide = cluster.controller?.state.guide;
      const isShown = cluster.shadowRoot?.querySelector("raft-guide");
      return guide && isShown && !guide.place && !guide.exercise ? guide.lesson.steps.length : 0;
    },
    get step() {
      return (cluster.controller?.state.guide?.at ?? 0) + 1;
    },
    set step(step) {
      cluster.controller.guide.show(step - 1);
    },
    next() {
      const { guide } = cluster.controller;
      // While a step plays, the guide's `next` would only finish it.
      guide.show(this.step - 1);
      guide.next();
    },
  };
}

/** Keeps a figure and its fragments at the same step. Returns the function to call when the figure has changed. */
export function linkToFragments(figure: HTMLElement, stepper: Stepper): () => void {
  const holder = document.createElement("span");
  holder.className = "raft-steps";
  holder.hidden = true;
  const deckStep = () => holder.querySelectorAll(".visible").length + 1;
  let known = { step: 1, steps: 0 };
  // A cluster starts only when it is seen, which may be on the way back.
  let isPassed = false;
  const notePlace = () => {
    isPassed = figure.closest("section:is(.past, .future)")?.matches(".past") ?? isPassed;
  };

  // The author may have chosen another first step. The deck would forget it, since it hides a later slide's fragments.
  let openingStep = 1;
  const openAtChosenStep = () => {
    if (
      openingStep > 1 &&
      !isPassed &&
      deckStep() === 1 &&
      figure.closest("section")?.matches(".present")
    ) {
      showFragments(holder, openingStep);
    }
  };

  const followDeck = () => {
    const step = deckStep();
    if (step === stepper.step + 1 && !figure.closest("section.past")) {
      stepper.next();
    } else if (step !== stepper.step) {
      stepper.step = step;
    }
  };
  const followFigure = () => {
    const before = known;
    known = { step: stepper.step, steps: stepper.steps };
    if (known.steps !== before.steps) {
      addFragments(figure, holder, known.steps - 1);
      showFragments(holder, isPassed && before.steps === 0 ? known.steps : known.step);
      if (before.steps === 0) {
        openingStep = known.step;
        announceFragments(figure);
      }
    } else if (known.steps > 1 && known.step !== before.step && known.step !== deckStep()) {
      // If the deck makes the change itself, it also informs the speaker view.
      const first = indexOf(holder.firstElementChild as HTMLElement);
      deckShowing(figure)?.navigateFragment(first + known.step - 2);
      showFragments(holder, known.step);
    }
  };

  new MutationObserver(followDeck).observe(holder, { subtree: true, attributeFilter: ["class"] });
  for (const name of ["ready", "slidechanged"]) {
    figure.closest(".reveal")?.addEventListener(name, notePlace);
  }
  figure.closest(".reveal")?.addEventListener("slidechanged", openAtChosenStep);
  notePlace();
  followFigure();
  return followFigure;
}

/** Numbers the new fragments so that they follow the author's fragments up to the figure itself, and precede the later ones. */
function addFragments(figure: HTMLElement, holder: HTMLElement, count: number): void {
  // A slide that the deck has copied still has the fragments of its original.
  if (figure.nextElementSibling?.matches(".raft-steps")) {
    figure.nextElementSibling.remove();
  }
  const others = fragmentsBeside(figure);
  const above = others.filter(
    (other) =>
      other === figure || figure.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_PRECEDING,
  );
  const first = Math.max(-1, ...above.map(indexOf)) + 1;
  const added = Array.from({ length: count }, () =>
    Object.assign(document.createElement("span"), { className: "fragment" }),
  );
  holder.replaceChildren(...added);
  figure.after(holder);
  // A deck that has not numbered its fragments yet will take them in the order of the page.
  if (others.every((other) => indexOf(other) >= 0)) {
    for (const later of others.filter((other) => indexOf(other) >= first)) {
      later.dataset.fragmentIndex = String(indexOf(later) + added.length);
    }
    for (const [at, fragment] of added.entries()) {
      fragment.dataset.fragmentIndex = String(first + at);
    }
  }
}

function showFragments(holder: HTMLElement, step: number): void {
  const own = [...holder.querySelectorAll("span")];
  const all = fragmentsBeside(holder);
  for (const [at, fragment] of own.entries()) {
    fragment.classList.toggle("visible", at < step - 1);
  }
  // The deck goes on from its last visible fragment, so none after a hidden step may stay visible.
  const next = own[step - 1];
  for (const later of all.filter((other) => next && indexOf(other) > indexOf(next))) {
    later.classList.remove("visible");
  }
  const visible = all.filter((fragment) => fragment.matches(".visible"));
  deckShowing(holder)?.navigateFragment(Math.max(-1, ...visible.map(indexOf)));
}

function fragmentsBeside(element: Element): HTMLElement[] {
  return [...(element.closest("section")?.querySelectorAll<HTMLElement>(".fragment") ?? [])];
}

function indexOf(fragment: HTMLElement): number {
  return Number(fragment.dataset.fragmentIndex);
}
