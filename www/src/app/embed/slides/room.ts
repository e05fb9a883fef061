/**
 * Measures the room of a figure that has `layout=slide`.
 *
 * reveal.js lays out its slides at 960×700 by default, and scales them to the screen. That leaves a quarter of a wide
 * screen empty, but a story needs width most. So a figure that spans its slide may use those margins too.
 */
import type { RaftStory } from "../../../features/authoring/story/raft-story.js";

/** The screen for which the core chooses the size of a slide's type. */
export const SCREEN = { width: 1280, height: 720 };
/** The share of the screen's width that a figure may take. */
const WIDTH_SHARE = 1200 / SCREEN.width;
/** The share of the screen that reveal.js fills with its widest usual margin. */
const REVEAL_SHARE = 0.9;
/** On a crowded slide, the picture is drawn with this height, and then shrinks. */
const AREA_HEIGHT_MIN = 200;

/** Returns the width that a figure may take, in its slide's pixels. The figure must not be fitted yet. */
export function usableWidth(figure: HTMLElement): number {
  const deck = figure.closest(".reveal");
  const hasMargins = !figure.closest(".pdf-page, .scroll-page");
  if (!deck || !hasMargins || !spansRevealSlide(figure)) {
    return figure.offsetWidth;
  }
  const scale = Number(getComputedStyle(deck).getPropertyValue("--slide-scale")) || 1;
  return Math.max(figure.offsetWidth, Math.ceil((WIDTH_SHARE * deck.clientWidth) / scale));
}

/** Lets a `<raft-story layout=slide>` draw its steps for the room that the rest of its slide leaves. */
export function offerArea(figure: HTMLElement, slide: HTMLElement, slideHeight: number): void {
  const { player } = figure as Partial<RaftStory>;
  if (!player?.options.is_slide) {
    return;
  }
  // With a figure as high as the slide, the excess is the height of everything else.
  const { cssText } = figure.style;
  figure.removeAttribute("data-fitted");
  Object.assign(figure.style, {
    height: `${slideHeight}px`,
    marginBlock: 0,
    overflow: "hidden",
    flex: "none",
  });
  const freeHeight = slideHeight - (slide.scrollHeight - slideHeight);
  figure.style.cssText = cssText;

  const share = slide.closest(".reveal") ? REVEAL_SHARE : 1;
  const scale = share * Math.min(SCREEN.width / slide.offsetWidth, SCREEN.height / slideHeight);
  const width = spansRevealSlide(figure) ? WIDTH_SHARE * SCREEN.width : scale * figure.offsetWidth;
  player.fitSlides({
    width: Math.floor(Math.min(width, scale * (player.options.width || Infinity))),
    height: Math.max(AREA_HEIGHT_MIN, Math.floor(scale * freeHeight)),
  });
}

/** False for a figure in a column or a list. */
function spansRevealSlide(figure: HTMLElement): boolean {
  return figure.offsetWidth === figure.closest<HTMLElement>(".reveal section")?.offsetWidth;
}
