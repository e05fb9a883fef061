/** The core's pictures of a story, in the current language. Call these within `enterCore`. */
import {
  type Colours,
  type PictureOptions,
  storyOnScreen,
  storyPanels,
  storySvg,
  type Text,
} from "../../../../pkg/raftarium.js";
import { currentLanguage } from "../../../base/text/language.js";
import { translated, worded } from "../../../base/text/say.js";
import type { Theme } from "../../../picture/canvas/palette.js";
import type { StoryOptions } from "./options.js";

/** At this width the smallest text keeps 7 pt, even if the page shrinks the picture to 15 cm. */
const PAPER_WIDTH = 660;

type Options = Partial<StoryOptions>;

export function screenOf(text: string, isMended: boolean, options: Options, theme: Theme) {
  return storyOnScreen(
    text,
    isMended,
    // The screen gets both versions of a step with questions.
    { ...forCore(options), answers: true, colours: coloursOf(theme) },
    translate,
  );
}

/** Returns the legend of the lines before this one. The whole legend would show what happens later. */
export function legendBefore(
  line: number,
  text: string,
  isMended: boolean,
  options: Options,
  theme: Theme,
): string {
  const earlier = text.split("\n", line - 1).join("\n");
  return screenOf(earlier, isMended, { ...options, range: [1, 1] }, theme).legend;
}

export function panelsOf(text: string, isMended: boolean, options: Options): string[] {
  const width = Math.min(options.width ?? PAPER_WIDTH, PAPER_WIDTH);
  return storyPanels(
    text,
    isMended,
    forCore({ ...options, width }),
    translate,
    options.theme === "dark",
  );
}

export function svgFileOf(text: string, isMended: boolean, options: Options): string {
  return storySvg(text, isMended, forCore(options), translate, options.theme === "dark");
}

function forCore({ range, width, view = "lifelines", answers = true }: Options): PictureOptions {
  return {
    ...(range && { range }),
    ...(width && { width }),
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
