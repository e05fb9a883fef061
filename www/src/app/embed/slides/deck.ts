/** Prepares the tags in a deck of reveal.js or Marp. The light script downloads this folder only for such a page. */
import type { Stop } from "../../../features/authoring/story/guesses.js";
import type { RaftStory } from "../../../features/authoring/story/raft-story.js";
import { shareKeys } from "./clicker.js";
import { compact } from "./compact.js";
import { fitStyle } from "./fit.css.js";
import { keepFitted } from "./fit.js";
import { takeKeysFirst } from "./keys-first.js";
import { divideMarpPages, divideRevealPages, type ShowStep, type StoryKind } from "./pages.js";
import { FIGURES, whenPresenting } from "./reveal.js";
import { stepWithDeck } from "./steps.js";

const TAGS: StoryKind<RaftStory> = {
  selector: "raft-story",
  ready: (story) => story.ready,
  printedSteps,
  currentStep: (story) =>
    showing(story, { step: story.step, isOpen: story.player?.openStep === story.step }),
};
/** In Marp, a story with the page's layout is left alone, and has its buttons. */
const MARP_TAGS = { ...TAGS, selector: "raft-story[layout=slide]" };

const prepared = new WeakSet<Element>();
const sheet = new CSSStyleSheet();
sheet.replaceSync(fitStyle);

export function presentFigures(): void {
  if (!document.adoptedStyleSheets.includes(sheet)) {
    document.adoptedStyleSheets.push(sheet);
  }
  void divideRevealPages(TAGS);
  for (const figure of unprepared(FIGURES)) {
    shareKeys(figure);
    keepFitted(figure, () => compact(figure));
    whenPresenting(figure, () => stepWithDeck(figure));
  }
  for (const story of unprepared<RaftStory>(`[data-marpit-svg] ${MARP_TAGS.selector}`)) {
    takeKeysFirst(story, (by) => (by > 0 ? story.next() : story.previous()));
    addEventListener("beforeprint", printInMarp);
    // Marp scales a code block itself.
    if (!story.closest("marp-pre")) {
      keepFitted(story);
    }
  }
}

/** Returns the figures that no earlier call has returned. */
function unprepared<Figure extends HTMLElement>(selector: string): Figure[] {
  const figures = [...document.querySelectorAll<Figure>(selector)].filter(
    (figure) => !prepared.has(figure),
  );
  for (const figure of figures) {
    prepared.add(figure);
  }
  return figures;
}

function printInMarp(): void {
  divideMarpPages(MARP_TAGS);
}

function printedSteps(story: RaftStory): ShowStep<RaftStory>[] {
  const { player } = story;
  let stops = player?.stops ?? [];
  if (!player?.options.is_slide) {
    // A page's layout prints nothing after an open question.
    const last = player?.openStep ?? story.steps;
    stops = stops.filter(({ step, isOpen }) => !isOpen && step <= last);
  } else if (player.options.step) {
    const chosen = Math.min(player.options.step, player.range[1]);
    stops = stops.filter(({ step }) => step >= chosen).slice(0, 1);
  }
  return stops.map((stop) => showing(story, stop));
}

function showing({ text, player }: RaftStory, stop: Stop): ShowStep<RaftStory> {
  return (story) => {
    // A script may have set the text, which is not copied.
    if (story.text !== text) {
      story.text = text;
    }
    if (player?.options.is_slide) {
      void story.ready.then(() => story.player?.stopAt(stop));
    } else {
      story.setAttribute("range", String(stop.step));
    }
  };
}
