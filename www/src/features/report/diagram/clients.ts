/**
 * Draws the clients' operations. Operations that contradict each other are filled, and the rest are
 * pale.
 */
import words from "../../../../../src/text/en/lanes.json" with { type: "json" };
import { duration } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { fit } from "../../../picture/canvas/canvas-text.js";
import type { Rect } from "../../../picture/paint/layout.js";
import { keyName } from "../model/descriptions.js";
import { gistOf } from "../model/old-files.js";
import { contradicting, keyInFocus, overlooked } from "../model/spans.js";
import type { Operation } from "../run.js";
import type { Pen } from "./pen.js";
import { BAND, type Row } from "./rows.js";

/**
 * An operation is skipped if both its ends are within this many pixels of the previously drawn
 * operation's ends.
 */
const GRAIN = 3;

export function drawOperations(pen: Pen, row: Row): void {
  const { theme, lanes, look } = pen;
  const { operations, end_us } = lanes.run;
  const { from_us, to_us } = look.span;
  const key = keyInFocus(lanes.run, look.picked);
  const grainUs = (GRAIN * (to_us - from_us)) / (pen.right - pen.left);
  let [drawnFromUs, drawnToUs] = [-grainUs, -grainUs];
  if (row.key !== undefined && row.name) {
    pen.line(pen.left, row.top + 0.5, pen.right, row.top + 0.5, theme.line);
  }
  pen.font(12);
  row.operations?.forEach((at, place, all) => {
    // This runs for up to 100,000 operations per frame, so most must be rejected by comparing times
    // alone.
    const it = operations[at] as Operation;
    const fromUs = Math.max(from_us, it.called_us);
    const toUs = Math.min(to_us, it.ended_us ?? end_us);
    const addsNothing = fromUs - drawnFromUs < grainUs && Math.abs(toUs - drawnToUs) < grainUs;
    const box = fromUs <= toUs && !addsNothing && boxOf(pen, at, 1.5);
    if (!box) {
      return;
    }
    [drawnFromUs, drawnToUs] = [fromUs, toUs];
    const matters = it.outcome === "ok" && (key ?? it.key) === it.key;
    const fill = matters ? theme.success.tint : it.outcome === "ok" ? theme.faint : theme.ground;
    const isOpen = it.outcome === "info";
    pen.box(
      box,
      fill,
      matters ? theme.success.edge : isOpen ? theme.rim : theme.line,
      5,
      isOpen ? [3, 3] : [],
    );
    pen.note({ kind: "operation", at }, box);

    // Put the label inside the bar, or else in the gap before the next bar. The failure's
    // operations are labelled later.
    const x = box.x + box.w;
    const gap =
      row.lanes.length > 1 ? 0 : pen.x(operations[all[place + 1] ?? -1]?.called_us ?? to_us) - x;
    if (Math.max(box.w, gap) > 24 && !lanes.run.failure?.contradicting.includes(at)) {
      // Prefer a short verb with the key or client name to the full verb without that name.
      const { named, whole, namedTerse, terse } = textsOf(pen, it);
      const texts = [named, namedTerse, whole, terse];
      const ink = matters ? theme.ink : theme.muted;
      if (!pen.within(box, texts, ink)) {
        pen.within({ ...box, x, w: gap }, texts, theme.muted);
      }
    }
  });
}

/**
 * Returns an operation's label in four lengths, from `x: write 1` to `w 1`, or from `x: read → 1`
 * to `r→1`. If the rows are grouped by key, the prefix is the client's name instead of the key.
 */
function textsOf({ look, lanes }: Pen, it: Operation) {
  const { isRead, written, isDone } = gistOf(it);
  const whole = isDone ? it.asked : `${it.asked} → ${it.answer}`;
  const asked = written === undefined ? it.asked : `w ${written}`;
  const terse = isRead && it.outcome === "ok" ? `r→${it.answer}` : asked;
  const bare = (text: string) => text.replaceAll(/"(\w+)"/g, "$1");
  const owner = look.byKey ? lanes.name(it.client) : bare(keyName(it.key));
  const owned = (text: string) => (owner ? `${owner}: ${text}` : text);
  return { named: owned(whole), whole, namedTerse: bare(owned(terse)), terse: bare(terse) };
}

/** Returns the height of an operation's bar in the given row. */
export function heightIn(row: Row): number {
  return Math.min(28, row.height - 4);
}

/**
 * Draws the contradicting operations with their labels on top of the other operations, and outlines
 * the selected operation. Also draws a line from each of these to its replica.
 */
export function drawContradiction(pen: Pen): void {
  const { theme, lanes, look } = pen;
  const all = contradicting(lanes.run);
  const wrong = all.at(-1);
  const places = lanes.run.failure?.contradicting ?? [];
  const boxes = new Map(all.map((it, place) => [it, boxOf(pen, places[place], 8)]));
  const picked = look.picked?.kind === "operation" ? look.picked.at : -1;
  for (const at of [...places, picked]) {
    drawTie(pen, at);
  }
  const before = overlooked(all);
  const gapUs = (wrong?.called_us ?? 0) - (before?.ended_us ?? 0);
  const nameGap = before && wrong && drawGap(pen, boxes.get(before), boxes.get(wrong), gapUs);
  const lit = all.flatMap((it, place) => {
    const box = boxes.get(it);
    const paint = it === wrong ? theme.danger : it.outcome === "ok" ? theme.success : theme.plain;
    return box
      ? { it, box, paint, thing: { kind: "operation", at: places[place] ?? 0 } as const }
      : [];
  });
  for (const { box, paint, thing } of lit) {
    pen.box(box, paint.fill, theme.ground, 6);
    pen.note(thing, box);
    pen.take(box);
  }
  // The operations may all be in one lane. Place the wrong answer's label first.
  pen.font(13, 700);
  for (const { it, box, paint, thing } of lit.reverse()) {
    const { named, whole, namedTerse, terse } = textsOf(pen, it);
    const texts = [named, whole, namedTerse, terse];
    const marked = it === wrong ? texts.map((text) => `${text}: ${words.wrong}`) : texts;
    if (pen.within(box, marked.slice(0, 2), paint.ink)) {
      continue;
    }
    const isNamed = pen.within(box, texts, paint.ink);
    const beside = isNamed ? [] : [fit(pen.ctx, whole, 220), terse];
    const y = box.y + box.h / 2;
    const spots = (
      it === wrong ? [...beside.map((text) => `${text}: ${words.wrong}`), words.wrong] : beside
    )
      .flatMap((text, at) => {
        const sides = [box.x - pen.width(text) - 7, box.x + box.w + 7];
        return (it === wrong ? sides.reverse() : sides).map((x) => ({
          text,
          x,
          hasName: at < beside.length,
        }));
      })
      .filter(({ text, x }) => pen.isFree(text, x, y));
    // A label may cover neighbouring operations only if its own bar is too short for any text.
    const clear = spots.find(
      ({ text, x, hasName }) => (isNamed || hasName) && !pen.hidesOperation(text, x, y),
    );
    const free = clear ?? (isNamed ? undefined : spots[0]);
    if (free) {
      pen.box({ ...box, x: free.x - 6, w: pen.width(free.text) + 12 }, theme.ground);
      pen.note(thing, pen.label(free.text, free.x, y, paint.edge));
    }
  }
  nameGap?.();
  const box = boxOf(pen, picked, 4);
  if (box) {
    pen.ring(box);
  }
}

function boxOf(pen: Pen, at: number | undefined, least: number): Rect | undefined {
  const { operations, end_us } = pen.lanes.run;
  const it = operations[at ?? -1];
  const row = pen.rows.byOperation[at ?? -1];
  return (
    it &&
    row &&
    pen.stretch(
      it.called_us,
      it.ended_us ?? end_us,
      row.y - heightIn(row) / 2,
      heightIn(row),
      least,
    )
  );
}

/**
 * Draws a dotted line from an operation down to the replica that answered it or, if that is not
 * recorded, to the replica that received the request.
 */
function drawTie(pen: Pen, at: number): void {
  const it = pen.lanes.run.operations[at];
  const row = pen.rows.byLane[it?.answered_by ?? it?.node ?? -1];
  const box = boxOf(pen, at, 8);
  if (row && box) {
    const x = box.x + box.w - 4;
    pen.line(x, box.y + box.h, x, row.y - BAND / 2, pen.theme.ink, 2, [2, 4]);
    pen.dot(x, row.y - BAND / 2, 3.5, pen.theme.ink);
  }
}

/**
 * Draws an arrow from the end of one operation to the call of a later one. Returns a function that
 * draws the arrow's label, to be called later. Draws nothing and returns `undefined` if either bar
 * is out of view or the bars overlap.
 */
function drawGap(pen: Pen, from: Rect | undefined, to: Rect | undefined, gapUs: number) {
  if (!from || !to || to.x < from.x + from.w) {
    return undefined;
  }
  const { ink, ground } = pen.theme;
  const down = Math.sign(to.y - from.y);
  const [start, x, y] = [from.x + from.w + 2, to.x + 3, from.y + from.h / 2];
  pen.ctx.globalAlpha = 0.85;
  pen.box({ x: start, y: from.y - 1, w: x - start, h: from.h + 2 }, ground, undefined, 0);
  pen.ctx.globalAlpha = 1;
  pen.line(start, y, x, y, ink, 1.5);
  if (down !== 0) {
    const tip = down > 0 ? to.y - 1 : to.y + to.h + 1;
    pen.line(x, y, x, tip, ink, 1.5);
    pen.line(x - 4, tip - 5 * down, x, tip, ink, 1.5);
    pen.line(x + 4, tip - 5 * down, x, tip, ink, 1.5);
  }
  const text =
    pen.lanes.run.clock === "order"
      ? words.afterwards
      : say(words.later_by, { duration: duration(gapUs) });
  return () => {
    pen.font(13);
    const w = pen.width(text);
    const onArrow = w + 24 < x - start ? [(start + x - w) / 2, x - w - 12] : [];
    const behind = down === 0 || pen.hidesOperation(text, x + 9, y) ? [] : [x + 9];
    const free = [...onArrow, ...behind].find((x) => pen.isFree(text, x, y));
    if (free !== undefined) {
      pen.box({ ...from, x: free - 7, w: w + 14 }, ground);
      pen.label(text, free, y, ink);
    }
  };
}
