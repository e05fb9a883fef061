/** Draws flashes, which mark an event and fade: an election, a commit, a truncated log, a lost message. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../canvas/brush.js";
import { evidenceOf } from "../../scene/harm.js";
import type { Flash } from "../../scene/scene.js";
import type { Drawing, Picture } from "../drawing.js";
import type { Rect } from "../layout.js";
import { CROSS } from "../marks/shapes.js";
import { spotOnTrack, trackBetween } from "./tracks.js";

/** The ring around a new leader grows from `start` times its radius. With reduced motion it keeps the size of one age. */
const RING = { start: 1.15, growth: 0.35, stillAge: 0.35 };

/** Draws a growing ring around each new leader. It goes behind the replicas, so that it hides no badge. */
export function drawElections(brush: Brush, { scene, look, layout }: Picture): void {
  for (const flash of scene.flashes ?? []) {
    const seat = flash.kind === "elected" && layout.replicas[flash.replica - 1];
    if (seat) {
      const r =
        seat.r * (RING.start + RING.growth * (look.reducedMotion ? RING.stillAge : flash.age));
      brush.faded(opacityOf(flash), () =>
        brush.circle(seat.x, seat.y, r).stroke(brush.theme.success.edge, 3),
      );
    }
  }
}

export function drawFlashes(brush: Brush, drawing: Drawing): void {
  for (const flash of drawing.scene.flashes ?? []) {
    brush.faded(opacityOf(flash), () => drawFlash(brush, drawing, flash));
  }
}

/** Draws the small cross that a lost message leaves for a moment. */
export function drawLost(brush: Brush, x: number, y: number): void {
  brush.shape(CROSS, x, y, 3.5).stroke(brush.theme.danger.edge, 1.75);
}

function opacityOf({ age }: Flash): number {
  return 1 - age * age;
}

function drawFlash(brush: Brush, { scene, layout, grid }: Drawing, flash: Flash): void {
  const { success, danger, ground } = brush.theme;
  const frame = (box: Rect | undefined, colour: string) =>
    box && brush.box(box.x - 1, box.y - 1, box.w + 2, box.h + 2, box.h / 6).stroke(colour, 2.5);
  if (flash.kind === "lost") {
    const track = trackBetween(layout, scene, flash);
    if (track) {
      const { x, y } = spotOnTrack(track, flash.share);
      drawLost(brush, x, y);
    }
  } else if (flash.kind === "committed") {
    frame(grid?.cells(flash.replica, flash.first, flash.last), success.edge);
  } else if (flash.kind === "truncated") {
    const cell = grid?.cell(flash.replica, flash.first);
    if (!cell || layout.kind !== "rows") {
      frame(cell, danger.edge);
      return;
    }
    // A harm frames the cell and names the loss itself.
    const evidence = scene.harm ? evidenceOf(scene.harm) : [];
    if (evidence.some(({ replica, index }) => replica === flash.replica && index === flash.first)) {
      return;
    }
    // Only rows have room for a word above the cell.
    const text =
      (scene.replicas[flash.replica - 1]?.log?.last ?? 0) >= flash.first
        ? words.replaced
        : words.deleted;
    const [x, y, width] = [
      cell.x + cell.w / 2,
      cell.y - 5,
      brush.font("center", 700).width(text) + 8,
    ];
    brush
      .box(x - width / 2, y - 7, width, 14, 7)
      .stroke(ground, 2)
      .fill(danger.fill);
    brush.text(text, x, y, danger.ink);
  }
}
