/** Gives each step of a story a page in a deck's PDF. The deck has made its pages before the stories knew their steps. */
import type { RaftStory } from "../../../features/authoring/story/raft-story.js";

const divided = new WeakSet<Element>();

export function dividePages(): void {
  for (const page of document.querySelectorAll(".pdf-page:has(raft-story)")) {
    if (!divided.has(page)) {
      divided.add(page);
      void divide(page);
    }
  }
}

async function divide(page: Element): Promise<void> {
  const stories = [...page.querySelectorAll("raft-story")];
  await Promise.all(stories.map(({ ready }) => ready));
  const ranges = stories.filter(({ steps }) => steps > 0).map((story) => stepsOn(page, story));
  for (const { story, first } of ranges) {
    story.setAttribute("range", String(first));
  }
  for (const { story, first, last } of ranges) {
    for (let step = first + 1; step <= last; step += 1) {
      const copy = page.cloneNode(true) as Element;
      divided.add(copy);
      page.before(copy);
      // A script may have set the text, which is not copied.
      for (const [at, copied] of copy.querySelectorAll("raft-story").entries()) {
        copied.text = stories[at]?.text;
      }
      story.setAttribute("range", String(step));
    }
  }
}

/** The deck repeats a slide for each of the author's fragments. A story plays after those above it, and before the others. */
function stepsOn(page: Element, story: RaftStory) {
  const [first, end] = story.player?.range ?? [1, 1];
  // A later page would give the answer away.
  const last = story.player?.openStep ?? end;
  const has = (selector: string, side: number) =>
    [...page.querySelectorAll(selector)].some(
      (other) => story.compareDocumentPosition(other) & side,
    );
  if (has(".current-fragment", Node.DOCUMENT_POSITION_FOLLOWING)) {
    return { story, first: last, last };
  }
  const waits = has(".fragment:not(.visible, .fade-out)", Node.DOCUMENT_POSITION_PRECEDING);
  return { story, first, last: waits ? first : last };
}
