/** The picture of a table of logs, without a browser. */

import { expect, test } from "@playwright/test";
import { ENGLISH } from "../../src/base/text/language.js";
import { worded } from "../../src/base/text/say.js";
import { PAPER_FIGURES } from "../../src/features/authoring/logs/examples.js";
import { sheetOf } from "../../src/features/authoring/logs/scene.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { cellBox, planSheet, type Sheet } from "../../src/picture/paint/given/plan.js";
import { paintSheet } from "../../src/picture/paint/given/sheet.js";
import { contains } from "../../src/picture/paint/layout.js";
import { inkOf, isText } from "../geometry/ink.js";
import { illegible } from "../geometry/legibility.js";
import { THEME } from "../geometry/pictures.js";
import { DEJAVU } from "../geometry/ruler.js";
import { CHINESE, inLanguage, PSEUDO, strayEnglish } from "../languages.js";
import { FROM_TEN, given, LARGEST, SEVEN, TRAP } from "./tables.js";

const WIDTHS = [280, 328, 480, 700, 1400];
const TABLES = {
  ...PAPER_FIGURES,
  SEVEN,
  TRAP,
  FROM_TEN,
  LARGEST,
  impossible: "a: 1 1 _ 2 2\nb: ?\nc: 3 1",
  "long names": "Frankfurt am Main: 1 1(balance=100), leader\nSão Paulo: 1\nOslo: 1 1, crashed",
  "high indices": "first index: 99998\na: 998 999 999",
};

function draw(sheet: Sheet, width: number) {
  const brush = new SketchBrush(DEJAVU, THEME);
  const plan = planSheet(brush, width, sheet);
  paintSheet(brush, plan, sheet, { row: 0 });
  const sketch = brush.sketch(plan.width, plan.height);
  const inks = inkOf(sketch);
  return { plan, sketch, inks, texts: inks.filter(isText).map(({ mark }) => mark) };
}

for (const [name, text] of Object.entries(TABLES)) {
  for (const language of [ENGLISH, CHINESE]) {
    test(`every entry of the table “${name}” is legible, below its index (${language.code})`, () =>
      inLanguage(language, () => {
        const logs = given(text);
        for (const width of WIDTHS) {
          for (const hasAnswers of [false, true]) {
            const drawn = draw(sheetOf(logs, hasAnswers), width);
            expect(illegible(drawn, width < 700 ? /Frankfurt/ : undefined), `${width} px`).toEqual(
              [],
            );
            const read = (row: number, index: number) => {
              const box = cellBox(drawn.plan, row, index);
              const heading = drawn.texts.some(
                ({ text, x }) => box && text === `${index}` && x === box.x + box.w / 2,
              );
              return drawn.texts
                .flatMap(({ text, x, y }) => (heading && box && contains(box, x, y) ? text : []))
                .join("")
                .replaceAll(/\s/g, "");
            };
            const { rows, first_index: first } = logs.table;
            expect(
              rows.map(({ log }, row) => log?.map((_, column) => read(row, first + column))),
            ).toEqual(
              rows.map(({ log }) =>
                log?.map((entry) => `${entry?.term ?? ""}${entry?.command ?? ""}`),
              ),
            );
          }
        }
      }));
  }
}

test("a picture has no English outside the catalogue", () =>
  inLanguage(PSEUDO, () => {
    for (const text of [SEVEN, TRAP, TABLES.impossible]) {
      for (const hasAnswers of [false, true]) {
        const { texts } = draw(sheetOf(given(text), hasAnswers), 700);
        expect(texts.flatMap(({ text }) => strayEnglish(text))).toEqual([]);
      }
    }
  }));

test("a Chinese sentence wraps within its picture", () =>
  inLanguage(CHINESE, () => {
    const logs = given("甲：２，１");
    const drawn = draw({ ...sheetOf(logs, true), sentences: [worded(logs.sentences.occurs)] }, 280);
    expect(drawn.plan.sentences.lines.length).toBeGreaterThan(1);
    expect(illegible(drawn)).toEqual([]);
  }));

test("Figure 7 stays in one piece on a phone, and has its votes beside it in a column of text", () => {
  const sheet = sheetOf(given(SEVEN), true);
  expect(draw(sheet, 328).plan.bands).toHaveLength(1);
  expect(draw(sheet, 640).plan.notes.isBeside).toBe(true);
});

test("a picture without answers gives none away", () => {
  const drawn = (text: string, hasAnswers: boolean) =>
    JSON.stringify(draw(sheetOf(given(text), hasAnswers), 700).sketch);
  for (const [text, hint] of [
    [SEVEN, '"yes"'],
    [SEVEN, "[4,2.5]"],
    [SEVEN, "never"],
    [TABLES.impossible, THEME.danger.edge],
  ] as const) {
    expect(
      [true, false].map((hasAnswers) => drawn(text, hasAnswers).includes(hint)),
      hint,
    ).toEqual([true, false]);
  }
});
