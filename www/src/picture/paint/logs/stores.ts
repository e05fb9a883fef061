/**
 * Draws the table of stores, for a picture without large discs. A value has a dashed box if it
 * differs from the value in the store that has applied most.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../canvas/brush.js";
import type { Store } from "../../scene/scene.js";
import type { Show } from "../backdrop.js";
import { isLit, type Picture } from "../drawing.js";
import { HEADER, type Rect, type StoresPlan } from "../layout.js";
import { valueText } from "../store/phrases.js";
import { KEY_ORDER } from "../world/store-box.js";
import { drawName, rowLabel } from "./row-label.js";

const COLUMN = { least: 58, most: 130, padding: 5 };
/** The room for the number of omitted keys. */
const MORE_WIDTH = 44;

export function drawStoreTable(brush: Brush, { scene, look, layout }: Picture, show: Show): void {
  const plan = layout.stores;
  if (!plan) {
    return;
  }
  const { ink, muted, line, accent } = brush.theme;
  const byProgress = scene.replicas.toSorted(
    (a, b) => (b.store?.applied ?? -1) - (a.store?.applied ?? -1),
  );
  const replicas = plan.rows < layout.count ? byProgress.slice(0, 1) : scene.replicas;
  const known = [
    ...new Set(byProgress.flatMap(({ store }) => store?.pairs.map(({ key }) => key) ?? [])),
  ];
  const room = plan.w - plan.labelWidth - MORE_WIDTH;
  const keys = known.slice(0, Math.max(1, Math.floor(room / COLUMN.least))).sort(KEY_ORDER);
  const omitted =
    Math.max(known.length, ...replicas.map(({ store }) => store?.keys ?? 0)) - keys.length;
  const pitch = Math.min(COLUMN.most, room / Math.max(1, keys.length));
  const [leftOf, textRoom] = [
    (column: number) => plan.x + plan.labelWidth + column * pitch,
    pitch - 2 * COLUMN.padding,
  ];

  show("keys", { ...plan, h: HEADER }, [keys, omitted], () => {
    const y = plan.y + HEADER / 2;
    brush.font("left", 400, 12).text(words.store, plan.x + 2, y, muted);
    for (const [column, key] of keys.entries()) {
      brush
        .font("left", 700, 12)
        .text(brush.fittedEnds(valueText(key), textRoom), leftOf(column) + COLUMN.padding, y, ink);
    }
    if (omitted > 0) {
      brush.font("right", 600).text(`+${omitted}`, plan.x + plan.w, y, muted);
    }
  });
  for (const [place, replica] of replicas.entries()) {
    const [box, label, isTinted] = [
      storeRow(plan, place),
      rowLabel({ ...replica, log: undefined }),
      isLit(look, replica.id),
    ];
    const values = keys.map((key) => {
      const text = valueIn(replica.store, key);
      return { text, differs: text !== valueIn(byProgress[0]?.store, key) };
    });
    show(`store ${place}`, box, [label, isTinted, values], () => {
      const y = box.y + box.h / 2;
      brush.bar(box.x, box.y, box.w, isTinted ? box.h : 1, isTinted ? accent.tint : line);
      drawName(brush, { ...box, w: plan.labelWidth }, label);
      if (label.status === "crashed" || keys.length === 0) {
        brush
          .font("left", 400, 12)
          .text(
            label.status === "crashed" ? words.off : words.empty,
            leftOf(0) + COLUMN.padding,
            y,
            muted,
          );
        return;
      }
      for (const [column, { text, differs }] of values.entries()) {
        if (differs) {
          brush
            .box(leftOf(column) + 1, box.y + 2.5, pitch - 4, box.h - 4, 3)
            .stroke(accent.edge, 1.25, [3, 2]);
        }
        brush
          .font("left", differs ? 600 : 400, 12)
          .text(brush.fittedEnds(text, textRoom), leftOf(column) + COLUMN.padding, y, ink);
      }
    });
  }
}

export function storeRow({ x, y, w, rowHeight }: StoresPlan, place: number): Rect {
  return { x, y: y + HEADER + place * rowHeight, w, h: rowHeight };
}

/** Returns a key's value, a dash if the store lacks the key, or an ellipsis if the scene does not say. */
function valueIn(store: Store | undefined, key: string): string {
  const pair = store?.pairs.find((pair) => pair.key === key);
  return pair ? valueText(pair.value) : store && store.pairs.length === store.keys ? "–" : "…";
}
