/** Marks the selected replicas, and the subject that the pointer or the keyboard is on. */

import type { Brush } from "../../../canvas/brush.js";
import type { Subject } from "../../../core/subject.js";
import { boxAround, type Disc, type Layout, NAMED_INSIDE } from "../layout.js";
import type { LogGrid } from "../logs/grid.js";
import type { MessagePlace } from "./flight.js";
import { linkTrack, spotAt } from "./tracks.js";

/** Returns the current position of a subject. */
export function placeOf(
  layout: Layout,
  messages: readonly MessagePlace[],
  subject: Subject,
  grid: LogGrid | undefined,
): Disc | undefined {
  switch (subject.kind) {
    case "replica":
      return layout.replicas[subject.id - 1] ?? rowOf(layout, grid, subject.id);
    case "client":
      return layout.clients[subject.id - 1];
    case "message":
      return messages.find(({ id }) => id === subject.id);
    case "entry": {
      const { replica, index } = subject;
      const box = grid?.cells(replica, index, index);
      return box && { x: box.x + box.w / 2, y: box.y + box.h / 2, r: box.h / 2 };
    }
    case "link": {
      const track = linkTrack(layout, subject);
      return track && { ...spotAt(track, 0.5), r: 12 };
    }
  }
}

/**
 * Returns the position of a replica's row label, which represents the replica when there is no
 * ring.
 */
function rowOf({ stores }: Layout, grid: LogGrid | undefined, id: number): Disc | undefined {
  const row = grid?.rowOf(id);
  if (grid && row) {
    return { x: row.x + grid.plan.labelWidth / 2, y: row.y + row.h / 2, r: row.h / 2 };
  }
  if (!stores) {
    return undefined;
  }
  const r = stores.rowHeight / 2;
  const y = stores.y + stores.h - (stores.rows - id + 0.5) * stores.rowHeight;
  return { x: stores.x + stores.labelWidth / 2, y, r };
}

/**
 * Draws a solid ring around each selected replica, and a dashed ring or box around `focus` unless
 * that is a link. The marks are in front of everything else.
 */
export function drawMarks(
  brush: Brush,
  layout: Layout,
  messages: readonly MessagePlace[],
  selected: readonly number[],
  focus: Subject | undefined,
  grid: LogGrid | undefined,
): void {
  const { edge } = brush.theme.accent;
  for (const id of selected) {
    const seat = layout.replicas[id - 1];
    if (seat) {
      brush.circle(seat.x, seat.y, seat.r + (seat.r < NAMED_INSIDE ? 6 : 10)).stroke(edge, 2.5);
    }
  }
  const place = focus && focus.kind !== "link" && placeOf(layout, messages, focus, grid);
  if (!place) {
    return;
  }
  const { x, y, r } = place;
  if (focus.kind === "entry") {
    const width = (grid?.cell(focus.replica, focus.index)?.w ?? 0) + 2;
    brush.box(x - width / 2 - 1, y - r - 2, width + 1, 2 * r + 4);
  } else if (focus.kind === "client" || place.halfWidth) {
    const box = boxAround(place);
    brush.box(box.x - 4, box.y - 4, box.w + 8, box.h + 8, 8);
  } else {
    // Make the ring large enough to clear the badges of a large replica.
    brush.circle(x, y, r + (r < NAMED_INSIDE ? 7 : 16));
  }
  brush.stroke(edge, 2, [5, 3]);
}
