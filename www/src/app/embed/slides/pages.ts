/**
 * Gives each step of a story a page in a deck's PDF, by repeating the story's slide. The deck itself makes only one page,
 * because it knows nothing of the steps.
 */
import { fitAll } from "./fit.js";

/** Makes a story, or a copy of it, show one step. */
export type ShowStep<Story> = (story: Story) => void;

/** The ways in which the tag and built figures differ. */
export interface StoryKind<Story extends Element> {
  readonly selector: string;
  /** Resolves when the story knows its steps. */
  ready?(story: Story): Promise<void>;
  /** Returns an item for each page. */
  printedSteps(story: Story): ShowStep<Story>[];
  currentStep(story: Story): ShowStep<Story>;
}

const divided = new WeakSet<Element>();

/** Divides the pages that reveal.js has made under `?print-pdf`. */
export async function divideRevealPages<Story extends Element>(
  kind: StoryKind<Story>,
): Promise<void> {
  for (const page of document.querySelectorAll(`.pdf-page:has(${kind.selector})`)) {
    if (!divided.has(page)) {
      divided.add(page);
      await Promise.all(storiesOn(page, kind).map((story) => kind.ready?.(story)));
      repeat(page, kind);
    }
  }
}

/** Marp prints the slides that it presents, so call this on `beforeprint`. The copies last until the print has ended. */
export function divideMarpPages<Story extends Element>(kind: StoryKind<Story>): void {
  fitAll();
  for (const page of document.querySelectorAll(`[data-marpit-svg]:has(${kind.selector})`)) {
    const presented = storiesOn(page, kind).map(kind.currentStep);
    const copies = repeat(page, kind);
    const undo = () => {
      showOn(page, kind, presented);
      for (const copy of copies) {
        copy.remove();
      }
    };
    addEventListener("afterprint", undo, { once: true });
  }
}

/** Plays the page's stories one after another, and leaves a copy of the page before each move. Returns the copies. */
function repeat<Story extends Element>(page: Element, kind: StoryKind<Story>): Element[] {
  const stepsOfEach = storiesOn(page, kind).map((story) =>
    stepsOn(page, story, kind.printedSteps(story)),
  );
  const shown = stepsOfEach.map(([first]) => first);
  const copies = [];
  for (const [at, steps] of stepsOfEach.entries()) {
    for (const next of steps.slice(1)) {
      const copy = page.cloneNode(true) as Element;
      divided.add(copy);
      copies.push(copy);
      page.before(copy);
      showOn(copy, kind, shown);
      shown[at] = next;
    }
  }
  showOn(page, kind, shown);
  return copies;
}

/** reveal.js repeats a slide for each of the author's fragments. A story plays after those above it, and before the others. */
function stepsOn<Step>(page: Element, story: Element, steps: Step[]): Step[] {
  const has = (selector: string, side: number) =>
    [...page.querySelectorAll(selector)].some(
      (other) => story.compareDocumentPosition(other) & side,
    );
  if (has(".current-fragment", Node.DOCUMENT_POSITION_FOLLOWING)) {
    return steps.slice(-1);
  }
  const waits = has(".fragment:not(.visible, .fade-out)", Node.DOCUMENT_POSITION_PRECEDING);
  return waits ? steps.slice(0, 1) : steps;
}

function showOn<Story extends Element>(
  page: Element,
  kind: StoryKind<Story>,
  steps: (ShowStep<Story> | undefined)[],
): void {
  for (const [at, story] of storiesOn(page, kind).entries()) {
    steps[at]?.(story);
  }
}

function storiesOn<Story extends Element>(page: Element, kind: StoryKind<Story>): Story[] {
  return [...page.querySelectorAll<Story>(kind.selector)];
}
