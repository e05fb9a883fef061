/**
 * Draws a row that several replicas share. A cell's height shows the fraction of those replicas
 * that have the entry, and its filled part shows the fraction that know it is committed.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { sharingText } from "../../../base/text/entries.js";
import { replicaName, replicaSpans } from "../../../base/text/names.js";
import { joined } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { termPaint } from "../../canvas/palette.js";
import { slotsOf } from "../../scene/logs.js";
import type { Replica } from "../../scene/scene.js";
import type { Rect } from "../layout.js";
import type { Look } from "../look.js";
import { drawFold, drawSnapshot, writeTerm } from "./cells.js";
import { boxOf, type GridRow, type LogGrid } from "./grid.js";
import type { Pane } from "./window.js";

/** The number of replicas in a row that have an entry, and the number that know it is committed. */
interface Held {
  readonly term: number;
  readonly have: number;
  readonly know: number;
  /** The number of replicas that have the entry only in a snapshot. They are included in `have`. */
  readonly covered: number;
}

type SharedContent = ReturnType<typeof sharedRow>;

/** Returns everything that the row shows, as plain data. */
export function sharedRow(
  members: readonly Replica[],
  { sharing, ids }: GridRow,
  { panes, folds }: LogGrid,
  look: Look,
) {
  const hasOwnNames = members.some(({ id, name }) => name !== replicaName(id));
  const last = Math.max(...members.map(({ log }) => log?.last ?? 0));
  return {
    title: sharingText(sharing, ids.length),
    names: hasOwnNames
      ? members.map(({ name }) => name)
      : replicaSpans(ids).map((span) => span.replace("–R", "–")),
    snapshot: Math.min(...members.map(({ log }) => log?.snapshot ?? 0)),
    folds: folds.filter(({ first }) => first <= last).map(({ x, w }) => ({ x, w })),
    knowsCommits: members.some(({ log }) => log?.commit !== undefined),
    held: panes.flatMap((pane) => heldBy(members, pane, look)),
  };
}

function heldBy(members: readonly Replica[], { first, count }: Pane, look: Look): Held[] {
  const logs = members.map((replica) => ({
    commit: replica.log?.commit ?? 0,
    slots: slotsOf(replica, look, first, count, false),
  }));
  return Array.from({ length: count }, (_, column) => {
    let [term, have, know, covered] = [0, 0, 0, 0];
    for (const { commit, slots } of logs) {
      const slot = slots[column];
      if (slot === "snapshot") {
        covered += 1;
      } else if (slot && (term === 0 || term === slot.term)) {
        term = slot.term ?? 0;
        have += 1;
      } else {
        // This replica lacks the entry, or has another one there.
        continue;
      }
      know += commit >= first + column ? 1 : 0;
    }
    return { term, have: have + covered, know, covered };
  });
}

/**
 * Writes an explanation of shared rows into an unused row. `free` is the index among the unused
 * rows.
 */
export function drawSharingHint(brush: Brush, { x, y, w, h }: Rect, free: number): void {
  const text = words.sharing_hint.split("\n")[free];
  if (text !== undefined) {
    brush
      .font("left")
      .squeezed(text, x + 2, free === 0 ? y + h - 8 : y + 7, brush.theme.muted, w - 4);
  }
}

/** The minimum fraction of its full height at which a cell can show its term. */
const NUMBERED_SHARE = 0.8;

/** From this height on, a row names its replicas below their number. */
const NAMED_HEIGHT = 27;

export function drawSharedRow(
  brush: Brush,
  row: GridRow,
  { title, names, snapshot, folds, held, knowsCommits }: SharedContent,
): void {
  const { ink, muted } = brush.theme;
  const { box, strip, columns, ids } = row;
  const [middle, room, isNamed] = [
    box.y + box.h / 2 - 1,
    strip.x - box.x - 6,
    box.h >= NAMED_HEIGHT,
  ];
  brush.font("left", 600, 12).squeezed(title, box.x + 2, isNamed ? middle - 6 : middle, ink, room);
  if (isNamed) {
    // A name that was cut short would name another replica, so only whole ones are left out.
    const lists = names.map((_, omitted) =>
      joined("items", [...names.slice(0, names.length - omitted), omitted > 0 && "…"]),
    );
    brush.text(brush.font("left").firstFitting(lists, room) ?? "…", box.x + 2, middle + 7, muted);
  }
  // Entries that all the row's replicas have in their snapshots form one block, as in other rows.
  const replaced = columns[held.findLastIndex(({ covered }) => covered === ids.length)]?.index ?? 0;
  const block = boxOf(row, 1, replaced);
  if (block) {
    drawSnapshot(brush, block, Math.max(snapshot, replaced));
  }
  for (const fold of folds.filter(({ x }) => !block || x < block.x || x >= block.x + block.w)) {
    drawFold(brush, { ...strip, ...fold });
  }
  for (const [at, { index, x, w }] of columns.entries()) {
    const cell = held[at];
    if (cell && cell.have > 0 && index > replaced) {
      drawShare(brush, { ...strip, x, w }, cell, ids.length, knowsCommits);
    }
  }
}

function drawShare(
  brush: Brush,
  box: Rect,
  { term, have, know }: Held,
  of: number,
  knowsCommits: boolean,
): void {
  const { theme } = brush;
  const { x, y, w, h } = box;
  const paint = termPaint(theme, term);
  const high = Math.max(3, Math.round((h * have) / of));
  const solid = Math.round((h * know) / of);
  brush.box(x + 0.5, y + h - high + 0.5, w - 1, high - 1).fill(theme.surface);
  brush.bar(x + 0.5, y + h - solid, w - 1, solid, paint.fill);
  brush.stroke(paint.edge, 1, solid < high && knowsCommits ? [4, 2.5] : []);
  // Write the term only if the cell has almost its full height, and is either almost completely
  // filled or almost unfilled. The term would be unreadable on the border between the filled and
  // the unfilled part.
  const even = know >= NUMBERED_SHARE * of || know <= (1 - NUMBERED_SHARE) * of;
  if (term > 0 && have >= NUMBERED_SHARE * of && even) {
    writeTerm(brush, box, String(term), know >= NUMBERED_SHARE * of ? paint.ink : theme.ink);
  }
}
