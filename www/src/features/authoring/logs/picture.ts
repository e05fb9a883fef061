/** Makes the pictures of a table: for the screen, for paper and for a file. */

import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import { worded } from "../../../base/text/say.js";
import { defaultTheme, type Theme } from "../../../picture/canvas/palette.js";
import { SketchBrush } from "../../../picture/canvas/sketch-brush.js";
import { newContext, type Still } from "../../../picture/canvas/still.js";
import { planSheet, type Sheet, type SheetPlan } from "../../../picture/paint/given/plan.js";
import { type Emphasis, paintSheet } from "../../../picture/paint/given/sheet.js";
import type { Given } from "./given.js";
import { sheetOf } from "./scene.js";

const PAPER_WIDTH = 700;
/** A file is as wide as its table, up to the width of a slide. */
const FILE_WIDTH_MAX = 1400;

let ruler: CanvasRenderingContext2D | undefined;

export function planOf(sheet: Sheet, theme: Theme, width: number): SheetPlan {
  ruler ??= newContext();
  return planSheet(new SketchBrush(ruler, theme), width, sheet);
}

export function stillOf(
  sheet: Sheet,
  plan: SheetPlan,
  theme: Theme,
  width: number,
  emphasis?: Emphasis,
): Still {
  return {
    title: words.caption,
    theme,
    width,
    height: plan.height,
    paint: (brush) => paintSheet(brush, plan, sheet, emphasis),
  };
}

export function paperPicture(given: Given, hasAnswers: boolean): Still {
  const [sheet, theme] = [sheetOf(given, hasAnswers), defaultTheme("light")];
  return stillOf(sheet, planOf(sheet, theme, PAPER_WIDTH), theme, PAPER_WIDTH);
}

export function filePicture(given: Given, hasAnswers: boolean): Still {
  const sheet = {
    ...sheetOf(given, hasAnswers),
    sentences: hasAnswers ? [worded(given.sentences.occurs)] : [],
  };
  const theme = defaultTheme("light");
  const plan = planOf(sheet, theme, FILE_WIDTH_MAX);
  return stillOf(sheet, plan, theme, plan.width);
}
