/** The core's pictures of a story, in the current language. Call these within `STORY_CORE.enter`. */

import { currentLanguage } from "../../../base/text/language.js";
import { translated, worded } from "../../../base/text/say.js";
import {
  type Colours,
  type PictureOptions,
  type StoryOptions,
  storyLegendBefore,
  storyOnScreen,
  storyPanels,
  storySlides,
  storySvg,
  type Text,
} from "../../../base/wasm/stories.js";
import type { Theme } from "../../../picture/canvas/palette.js";

type Options = Partial<StoryOptions>;

/** The room below a slide's heading, in the pixels of a screen of 1280×720. */
export interface SlideArea {
  readonly width: number;
  readonly height: number;
}

export function screenOf(text: string, isMended: boolean, options: Options, theme: Theme) {
  return storyOnScreen(text, isMended, forScreen(options, theme), translate);
}

/** Returns the legend of the steps before this one. The whole legend would show what happens later. */
export function legendBefore(
  step: number,
  text: string,
  isMended: boolean,
  options: Options,
  theme: Theme,
): string {
  return storyLegendBefore(text, isMended, forScreen(options, theme), translate, step - 1);
}

export function slidesOf(
  text: string,
  isMended: boolean,
  options: Options,
  theme: Theme,
  { width, height }: SlideArea,
) {
  const chosen = { ...forScreen(options, theme), answers: options.answers ?? false };
  return storySlides(text, isMended, chosen, translate, width, height);
}

export function panelsOf(text: string, isMended: boolean, options: Options): string[] {
  return storyPanels(text, isMended, forCore(options), translate, options.theme === "dark");
}

export function svgFileOf(text: string, isMended: boolean, options: Options): string {
  return storySvg(text, isMended, forCore(options), translate, options.theme === "dark");
}

/** The screen gets both versions of a step with questions. */
function forScreen(options: Options, theme: Theme): PictureOptions {
  return { ...forCore(options), answers: true, colours: coloursOf(theme) };
}

function forCore({
  range,
  width,
  hide,
  view = "lifelines",
  answers = true,
}: Options): PictureOptions {
  return {
    ...(range && { range }),
    ...(width && { width }),
    ...(hide && { hide }),
    view,
    answers,
    language: currentLanguage().code,
  };
}

function coloursOf({ ground, ink, muted, line, accent, danger, success, terms }: Theme): Colours {
  return {
    ground,
    // Labels cover lines with this colour, so it must be exactly the figure's own.
    panel: "var(--_backdrop)",
    ink,
    muted,
    line,
    accent: accent.edge,
    danger: danger.edge,
    success: success.edge,
    terms: terms.map(({ fill, ink, edge }) => ({ fill, ink, edge })),
  };
}

/** The file's title is also that of a recording, and so is translated by its English. */
function translate(text: Text): string {
  return translated(worded(text));
}
