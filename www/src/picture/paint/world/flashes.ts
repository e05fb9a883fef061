/** Draws flashes, which mark an event and fade: a commit, or a lost message. */
import type { Brush } from "../../canvas/brush.js";
import type { Flash } from "../../scene/scene.js";
import type { Drawing } from "../drawing.js";
import { CROSS } from "../marks/shapes.js";
import { spotOnTrack, trackBetween } from "./tracks.js";

export function drawFlashes(brush: Brush, drawing: Drawing): void {
  for (const flash of drawing.scene.flashes ?? []) {
    brush.faded(1 - flash.age ** 2, () => drawFlash(brush, drawing, flash));
  }
}

/** Draws the small cross that a lost message leaves for a moment. */
export function drawLost(brush: Brush, x: number, y: number): void {
  brush.shape(CROSS, x, y, 3.5).stroke(brush.theme.danger.edge, 1.75);
}

function drawFlash(brush: Brush, { scene, layout, grid }: Drawing, flash: Flash): void {
  if (flash.kind === "lost") {
    const track = trackBetween(layout, scene, flash);
    if (track) {
      const { x, y } = spotOnTrack(track, flash.share);
      drawLost(brush, x, y);
    }
    return;
  }
  const box = grid?.cells(flash.replica, flash.first, flash.last);
  if (box) {
    const { x, y, w, h } = box;
    brush.box(x - 1, y - 1, w + 2, h + 2, h / 6).stroke(brush.theme.success.edge, 2.5);
  }
}
