/** Marks the selected replicas, and the subject that the pointer or the keyboard is on. */
import type { Brush } from "../../canvas/brush.js";
import type { Subject } from "../../scene/subject.js";
import type { Drawing } from "../drawing.js";
import { boxAround, type Disc, discIn, NAMED_INSIDE, seatOfClient } from "../layout.js";
import { storeRow } from "../logs/stores.js";
import { linkTrack, spotAt } from "./tracks.js";

/** The size of the name at the start of a row, which stands for the replica where it has no disc. */
const ROW_NAME = { w: 40, h: 24 };

/** Returns the current position of a subject. */
export function placeOf({ layout, grid, plates }: Drawing, subject: Subject): Disc | undefined {
  switch (subject.kind) {
    case "replica": {
      const row =
        grid?.rowOf(subject.id)?.box ?? (layout.stores && storeRow(layout.stores, subject.id - 1));
      const isAbove = layout.logs?.label === "above";
      return (
        layout.replicas[subject.id - 1] ??
        (row && discIn({ ...row, w: ROW_NAME.w, h: isAbove ? ROW_NAME.h : row.h }))
      );
    }
    case "client":
      return seatOfClient(layout, subject.id);
    case "message":
      return plates.find(({ ids, message }) => ids.includes(subject.id) && !message.isLost);
    case "entry": {
      const box = grid?.cell(subject.replica, subject.index);
      return box && discIn(box);
    }
    case "link": {
      const track = linkTrack(layout, subject);
      return track && { ...spotAt(track, 0.5), r: 12 };
    }
  }
}

/** Draws a solid line around each selected replica, and around the inspected entry. */
export function drawSelected(
  brush: Brush,
  { layout, look: { selected = [], inspected }, grid }: Drawing,
): void {
  const { edge } = brush.theme.accent;
  for (const { x, y, r } of selected.flatMap((id) => layout.replicas[id - 1] ?? [])) {
    brush.circle(x, y, r + (r < NAMED_INSIDE ? 6 : 10)).stroke(edge, 2.5);
  }
  const cell = inspected?.kind === "entry" && grid?.cell(inspected.replica, inspected.index);
  if (cell) {
    brush.box(cell.x - 2, cell.y - 2, cell.w + 4, cell.h + 4, 8).stroke(edge, 2.5);
  }
}

/** Draws a dashed line around the subject with the focus. A link is marked on the backdrop instead. */
export function drawFocus(brush: Brush, drawing: Drawing): void {
  const { focus } = drawing.look;
  const place = focus && focus.kind !== "link" && placeOf(drawing, focus);
  if (!place) {
    return;
  }
  if (focus.kind === "client" || place.halfWidth) {
    const [{ x, y, w, h }, reach] = [boxAround(place), focus.kind === "entry" ? 2 : 4];
    brush.box(x - reach, y - reach, w + 2 * reach, h + 2 * reach, 8);
  } else {
    // The ring clears the timer of a large replica.
    brush.circle(place.x, place.y, place.r + (place.r < NAMED_INSIDE ? 7 : 13));
  }
  brush.stroke(brush.theme.accent.edge, 2, [5, 3]);
}
