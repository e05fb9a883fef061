/**
 * Draws the list that shows each key once, with the replicas that hold each of its values. A key with
 * several values is shaded, and a value that a bug caused has an outline.
 */
import words from "../../../../../src/text/en/store.json" with { type: "json" };
import { currentLanguage } from "../../../base/text/language.js";
import type { Brush } from "../../canvas/brush.js";
import type { Show } from "../backdrop.js";
import type { Picture } from "../drawing.js";
import { arrangeList, type ListRow, type ListText, listFont, type StoreList } from "./arrange.js";

const OUTLINE_INSET = 3;
const BRANCH = "M.2,-.5 V0 H.7";

export class ListPainter {
  #list: StoreList | undefined;
  /** Everything on which the arrangement depends. */
  #inputs: readonly unknown[] = [];
  #edition = 0;

  /** Draws the list if it has changed. Until then, it returns the same object. */
  draw(brush: Brush, { scene, layout }: Picture, show: Show): StoreList | undefined {
    const inputs = [scene.stores, layout.storeList, brush.theme, currentLanguage()];
    if (inputs.some((input, at) => input !== this.#inputs[at])) {
      this.#inputs = inputs;
      this.#edition += 1;
      this.#list =
        scene.stores && layout.storeList && arrangeList(brush, layout.storeList, scene.stores);
    }
    const list = this.#list;
    if (list) {
      show("store list", list.area, this.#edition, () => drawList(brush, list));
    }
    return list;
  }
}

function drawList(brush: Brush, { area, size, rows, texts }: StoreList): void {
  const { surface, line, ink, muted, accent, danger } = brush.theme;
  const write = ({ kind, text, box }: ListText, colour: string) =>
    listFont(brush, kind, size).text(text, box.x, box.y + box.h / 2, colour, box.w);
  brush
    .box(area.x + 0.5, area.y + 0.5, area.w - 1, area.h - 1, 8)
    .fill(surface)
    .stroke(line);
  const padding = (texts[0]?.box.x ?? area.x) - area.x;
  const keys = rows.flatMap((row) => row.texts.filter(({ kind }) => kind === "key"));
  for (const row of rows) {
    drawRowGround(
      brush,
      row,
      rows.some((other) => other !== row && other.key === row.key),
    );
    drawBranch(brush, row, row.box.x + padding, size);
  }
  for (const text of texts) {
    write(text, text.kind === "more" ? accent.edge : text.kind === "down" ? danger.edge : ink);
  }
  for (const { key, versions, texts } of rows) {
    const rivals = rows.flatMap((row) => (row.key === key && row.texts !== texts ? row.texts : []));
    const agrees = versions.length === 1 && rivals.length === 0;
    for (const text of texts) {
      if (text.kind === "value" || text.kind === "key") {
        const { x, y, h } = text.box;
        const others = text.kind === "key" ? keys : rivals;
        brush.text(shortened(listFont(brush, text.kind, size), text, others), x, y + h / 2, ink);
      } else {
        write(text, agrees && text.kind === "holders" ? muted : ink);
      }
    }
  }
}

/** A long text loses its end. If it then looks like a rival, it loses its middle, or else their common beginning. */
function shortened(brush: Brush, { text, box }: ListText, rivals: readonly ListText[]): string {
  const others = rivals.map((rival) => rival.text).filter((other) => other !== text);
  const alike = (cut: "fitted" | "fittedEnds") =>
    others.filter((other) => brush[cut](other, box.w) === brush[cut](text, box.w));
  if (alike("fitted").length === 0) {
    return brush.fitted(text, box.w);
  }
  const twins = alike("fittedEnds").map((other) => [...other]);
  const letters = [...text];
  const differs = letters.findIndex((letter, at) => twins.some((twin) => twin[at] !== letter));
  return differs < 0
    ? brush.fittedEnds(text, box.w)
    : brush.fitted(`…${letters.slice(differs).join("")}`, box.w);
}

/** Shades a key's versions as one block. Dashes would not do, because in the logs they mean “not committed”. */
function drawRowGround(brush: Brush, row: ListRow, differs: boolean): void {
  const { faint, surface, plain, danger } = brush.theme;
  const { x, y, w, h } = row.box;
  const [{ state }] = row.versions;
  if (differs) {
    brush.bar(x + OUTLINE_INSET, y, w - 2 * OUTLINE_INSET, h, plain.tint);
  }
  if (state === "newest") {
    brush.bar(x + 1, y, w - 2, differs ? 2 : 1, differs ? surface : faint);
  } else if (state === "diverged") {
    brush
      .box(x + OUTLINE_INSET, y + 0.5, w - 2 * OUTLINE_INSET, h - 1, 4)
      .fill(danger.tint)
      .stroke(danger.edge, 2);
  }
}

/** Ties a further version to the key above it, and calls an old value old, as far as there is room. */
function drawBranch(
  brush: Brush,
  { versions: [{ state }], texts: [first] }: ListRow,
  left: number,
  size: number,
): void {
  const { ink } = brush.theme;
  const x = left + size;
  if (!first || first.kind === "key" || first.box.x < x) {
    return;
  }
  const y = first.box.y + first.box.h / 2;
  brush.shape(BRANCH, left, y, size).stroke(ink, 1.25);
  const fits = x + listFont(brush, "absence", size).width(words.old) + size / 2 <= first.box.x;
  if (state === "behind" && first.kind === "value" && fits) {
    brush.text(words.old, x, y, ink);
  }
}
