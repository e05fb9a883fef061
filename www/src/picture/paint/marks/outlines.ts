/** Outlines the replicas and entries that a text names. */
import type { Brush } from "../../canvas/brush.js";
import type { Drawing } from "../drawing.js";
import { boxAround, type Disc, PHONE_WIDTH, type Rect } from "../layout.js";
import { groupsOf } from "../world/partitions.js";

/** The rounded rectangle around an item on the stage. */
export interface Outline extends Rect {
  readonly corner: number;
}

/**
 * Outlines the entries that the step names, or else its replicas. An outline around every replica
 * would say nothing, so it is left out.
 */
export function drawOutlines(
  brush: Brush,
  { scene, look, layout, grid }: Drawing,
  spotlight = look.spotlight,
): void {
  if (!spotlight || scene.harm) {
    return;
  }
  const cells = scene.replicas.flatMap(({ id }) => {
    const named = spotlight.cells(id);
    // Neighbouring entries share an outline.
    return groupsOf(named, (a, b) => Math.abs(a - b) === 1).flatMap(
      (run) => grid?.cells(id, Math.min(...run), Math.max(...run)) ?? [],
    );
  });
  // A further outline around a replica would look like a third set of voters.
  const seats = scene.majorities
    ? []
    : layout.replicas.filter((_, place) => spotlight.names(place + 1));
  const reach = layout.kind === "rows" && layout.width >= PHONE_WIDTH ? 5 : 2;
  brush.faded(spotlight.strength, () => {
    for (const cell of cells) {
      trace(brush, { ...cell, corner: cell.h / 7 }, reach).stroke(
        brush.theme.ink,
        reach > 2 ? 2.5 : 1.5,
      );
    }
    for (const seat of cells.length === 0 && seats.length < layout.count ? seats : []) {
      // The outlines of neighbouring rows must not cross.
      const around = layout.kind === "rows" ? Math.min(10, layout.spacing / 2 - seat.r - 1.5) : 10;
      trace(brush, seatOutline(seat), around).stroke(brush.theme.ink, 2);
    }
  });
}

export function seatOutline(seat: Disc): Outline {
  return { ...boxAround(seat), corner: seat.halfWidth ? 0.35 * seat.r : seat.r };
}

export function trace(brush: Brush, { x, y, w, h, corner }: Outline, reach: number): Brush {
  return brush.box(x - reach, y - reach, w + 2 * reach, h + 2 * reach, corner + reach);
}
