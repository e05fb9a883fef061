/** Draws the texts around the logs: their title, their indices and their legend. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { HAN } from "../../canvas/lines.js";
import { HEADER, type LogsPlan, type Rect } from "../layout.js";
import { drawFold, drawSkipMark } from "./cells.js";
import type { Column } from "./columns.js";
import type { LogGrid } from "./grid.js";

/** A table of at least this width has larger letters around it. */
const LARGE_FROM = 440;
const STEPS = [1, 2, 5, 10];
const SWATCH = 13;
const LEGEND_GAP = 13;

/** Returns the size of the letters around a table. */
export function captionSize({ w }: Rect): number {
  return w >= LARGE_FROM ? 14 : 12;
}

/** Explains the line through an entry. It replaces the legend if the rows have no room for a note. */
export function drawSkipLegend(brush: Brush, box: Rect): void {
  const { muted, plain } = brush.theme;
  const swatch = {
    x: box.x,
    y: box.y + box.h / 2 - SWATCH / 2 - 2,
    w: 2.5 * SWATCH,
    h: SWATCH + 4,
  };
  brush.box(swatch.x, swatch.y, swatch.w, swatch.h, 3).fill(plain.fill);
  drawSkipMark(brush, swatch, plain.ink);
  brush.font("left", 400, captionSize(box));
  const text = brush.firstFitting([words.skipped_repeat], box.w - swatch.w - 6) ?? words.skipped;
  brush.text(text, box.x + swatch.w + 6, box.y + box.h / 2, muted);
}

export function drawTitle(brush: Brush, box: Rect, explainsTerms: boolean): void {
  const y = box.y + box.h / 2;
  const indent = brush.font("left", 700, captionSize(box)).width(words.logs) + 8;
  brush.text(words.logs, box.x, y, brush.theme.ink);
  brush.font("left", 400, captionSize(box));
  const hints = explainsTerms ? [words.digit_is_term, words.digit_is_term_short] : [];
  brush.text(brush.firstFitting(hints, box.w - indent) ?? "", box.x + indent, y, brush.theme.muted);
}

/** Writes as many indices as fit. The `named` ones are bold. */
export function drawIndices(
  brush: Brush,
  plan: LogsPlan,
  { rows, folds, panes }: LogGrid,
  named: readonly number[],
  saysEmpty: boolean,
): void {
  const { ink, muted, line } = brush.theme;
  const { area, labelWidth, storeWidth } = plan;
  const y = area.y + HEADER / 2 - 1;
  const columns = rows[0]?.columns ?? [];
  brush.font("left", 400, captionSize(area));
  if (plan.label === "name") {
    brush.text(words.log, area.x + 2, y, muted, labelWidth - 2);
  } else if (plan.label === "above") {
    brush.bar(area.x, area.y + HEADER - 2, area.w, 1, line);
  }
  if (saysEmpty) {
    const text = brush.firstFitting([words.logs_are_empty], area.w - labelWidth - storeWidth);
    brush.text(text ?? "", area.x + labelWidth, y, muted);
  }
  if (storeWidth > 0) {
    brush
      .font("center", 400, captionSize(area))
      .text(words.store_word, area.x + area.w - storeWidth / 2, y, muted);
  }
  for (const fold of folds) {
    drawFold(brush, { ...fold, y: area.y, h: HEADER });
  }
  const allFit = (text: (index: number) => string, step = 1) =>
    columns.every(({ index, w }) => brush.width(text(index)) <= step * (w + 1));
  const worded = (index: number) => say(words.entry_number, { index });
  brush.font("center", 700, captionSize(area));
  const textOf = allFit(worded) ? worded : String;
  const size = allFit(textOf) ? captionSize(area) : TEXT_MIN;
  brush.font("center", 400, size);
  const step = STEPS.find((step) => allFit(textOf, step)) ?? columns.length;
  for (const { first, count } of panes) {
    const inPane = columns.filter(({ index }) => index >= first && index < first + count);
    const [start, end] = [inPane[0], inPane.at(-1)];
    // An index that is wider than its column must not reach beyond its pane.
    const fits = ({ index, x, w }: Column) => {
      const overhang = (brush.width(textOf(index)) - w) / 2 - 2;
      return start && end && x - overhang >= start.x && x + overhang <= end.x;
    };
    const fitting = inPane.filter(fits);
    const round = fitting.filter(({ index }) => index % step === 0);
    for (const { index, x, w } of round.length > 0 ? round : fitting.slice(0, 1)) {
      const isNamed = named.includes(index);
      brush
        .font("center", isNamed ? 700 : 400, size)
        .text(textOf(index), x + w / 2, y, isNamed ? ink : muted);
    }
  }
}

/** Explains solid and dashed entries, and the digit on them, as far as there is room. */
export function drawLogLegend(
  brush: Brush,
  box: Rect,
  knowsCommits: boolean,
  explainsTerms: boolean,
): void {
  const { muted, plain } = brush.theme;
  // Chinese is taller than capitals, and would touch the outline around the last row's voter.
  const drop = HAN.test(words.not_committed) ? 2 : 0;
  const [y, end] = [box.y + box.h / 2 + drop, box.x + box.w];
  let { x } = box;
  const write = (text: string) => {
    brush.text(text, x + SWATCH + 6, y, muted);
    x += SWATCH + 6 + brush.width(text) + LEGEND_GAP;
  };
  const swatch = () => brush.box(x, y - SWATCH / 2, SWATCH, SWATCH, 3);
  const hint = explainsTerms
    ? brush.font("left", 400, captionSize(box)).width(words.digit_is_term_short) + LEGEND_GAP
    : 0;
  if (knowsCommits) {
    brush.font("left", 400, captionSize(box));
    swatch().fill(plain.fill);
    write(words.committed);
    const room = end - x - SWATCH - 6;
    const text =
      brush.firstFitting([words.not_committed, words.not_known_committed], room - hint) ??
      brush.firstFitting([words.not_known], room);
    if (text) {
      swatch().fill(plain.tint).stroke(plain.edge, 1.25, [3, 2]);
      write(text);
    }
  }
  if (explainsTerms && x + hint - LEGEND_GAP <= end) {
    brush.font("right", 400, captionSize(box)).text(words.digit_is_term_short, end, y, muted);
  }
}
