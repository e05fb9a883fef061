/**
 * Draws the list that shows each key once, with the replicas that hold each of its values. An old
 * value has a dashed outline, and one that a bug caused has a solid one.
 */
import { currentLanguage } from "../../../base/text/language.js";
import type { Brush } from "../../canvas/brush.js";
import type { Show } from "../backdrop.js";
import type { Picture } from "../drawing.js";
import { arrangeList, type ListRow, type ListText, listFont, type StoreList } from "./arrange.js";

const OUTLINE_INSET = 3;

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
  for (const row of rows) {
    drawRowGround(brush, row);
  }
  for (const text of texts) {
    write(text, text.kind === "more" ? accent.edge : text.kind === "down" ? danger.edge : ink);
  }
  for (const { key, versions, texts } of rows) {
    const rivals = rows.flatMap((row) => (row.key === key && row.texts !== texts ? row.texts : []));
    const agrees = versions.length === 1 && rivals.length === 0;
    for (const text of texts) {
      if (text.kind === "value") {
        const { x, y, h } = text.box;
        brush.text(shortened(listFont(brush, "value", size), text, rivals), x, y + h / 2, ink);
      } else {
        write(text, agrees && text.kind === "holders" ? muted : ink);
      }
    }
  }
}

/** A long value loses its end, or its middle if another value of its key begins alike. */
function shortened(brush: Brush, { text, box }: ListText, rivals: readonly ListText[]): string {
  const looksAlike = rivals.some(
    (rival) => brush.fitted(rival.text, box.w) === brush.fitted(text, box.w),
  );
  return looksAlike ? brush.fittedEnds(text, box.w) : brush.fitted(text, box.w);
}

function drawRowGround(brush: Brush, { box, versions: [{ state }] }: ListRow): void {
  const { faint, plain, ink, danger } = brush.theme;
  if (state === "newest") {
    brush.bar(box.x + 1, box.y, box.w - 2, 1, faint);
    return;
  }
  brush.box(box.x + OUTLINE_INSET, box.y + 0.5, box.w - 2 * OUTLINE_INSET, box.h - 1, 4);
  if (state === "diverged") {
    brush.fill(danger.tint).stroke(danger.edge, 2);
  } else {
    brush.fill(plain.tint).stroke(ink, 1, [3, 2]);
  }
}
