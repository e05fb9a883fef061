import { Axis } from "../../picture/canvas/axis.js";
import { CanvasBrush } from "../../picture/canvas/canvas-brush.js";
import type { Theme } from "../../picture/canvas/palette.js";
import { sizeCanvas } from "../../picture/canvas/pixels.js";
import { LABELS } from "./layout.js";
import { drawStretch, type Picture } from "./paint.js";

/**
 * The width of a tile. A tile must take well under a frame to draw, because panning constantly
 * needs new ones.
 */
const TILE_PX = 64;
/** The number of tiles that are kept on each side of the visible ones, for panning back. */
const KEPT = 32;
/** The approximate time per frame for drawing tiles. Each frame draws at least one. */
const BUDGET_MS = 3;

export class Tiles {
  /** The cached tiles by number, counted from the start of the run. */
  readonly #tiles = new Map<number, HTMLCanvasElement>();
  /**
   * A key made of the zoom level, lane layout and pixel scale that the tiles were drawn for. The
   * tiles are discarded when it changes.
   */
  #sizes = "";
  #tileUs = 1;

  /** Discards the tiles from the given time on, or by default all tiles. */
  forget(fromUs = Number.NEGATIVE_INFINITY): void {
    this.#keep((number) => (number + 1) * this.#tileUs < fromUs);
  }

  /**
   * Draws the picture's time span from cached tiles, and renders missing tiles within a time
   * budget. Returns true if some tiles had to wait for the next frame.
   */
  draw(brush: CanvasBrush, picture: Picture): boolean {
    const { lanes, axis } = picture;
    const { span } = axis;
    const scale = brush.ctx.getTransform().a;
    this.#tileUs = (TILE_PX * (span.to_us - span.from_us)) / Math.max(1, lanes.width - LABELS);
    // Round the length, because panning changes its last digits, and that should not discard the
    // tiles.
    const sizes = [this.#tileUs.toPrecision(10), lanes.height, lanes.places.length, scale].join();
    const first = Math.floor(span.from_us / this.#tileUs);
    const last = Math.floor((span.to_us - 1) / this.#tileUs);
    this.#keep((number) => sizes === this.#sizes && number > first - KEPT && number < last + KEPT);
    this.#sizes = sizes;
    const untilMs = performance.now() + BUDGET_MS;
    let [missing, late] = [false, false];
    for (let number = first; number <= last; number += 1) {
      if (!this.#tiles.has(number) && !late) {
        this.#tiles.set(number, this.#make(brush.theme, picture, number, scale));
        late = performance.now() > untilMs;
      }
      const tile = this.#tiles.get(number);
      if (tile) {
        // Align to whole pixels, or the tile would be blurred.
        const x = Math.round(axis.x(number * this.#tileUs) * scale) / scale;
        brush.ctx.drawImage(tile, x, 0, TILE_PX, lanes.height);
      }
      missing ||= !tile;
    }
    return missing;
  }

  /**
   * Renders one tile on a new canvas. The tile is drawn like a narrow diagram, shifted left so that
   * the margin for the lane names is cut off.
   */
  #make(theme: Theme, picture: Picture, number: number, scale: number): HTMLCanvasElement {
    const lanes = { ...picture.lanes, width: LABELS + TILE_PX };
    const span = { from_us: number * this.#tileUs, to_us: (number + 1) * this.#tileUs };
    const canvas = document.createElement("canvas");
    const ctx = canvas.getContext("2d", { alpha: false });
    if (ctx) {
      sizeCanvas(ctx, TILE_PX, lanes.height, scale);
      ctx.translate(-LABELS, 0);
      drawStretch(new CanvasBrush(ctx, theme), {
        ...picture,
        lanes,
        axis: new Axis(span, LABELS, lanes.width),
      });
    }
    return canvas;
  }

  #keep(wanted: (number: number) => boolean): void {
    for (const number of this.#tiles.keys()) {
      if (!wanted(number)) {
        this.#tiles.delete(number);
      }
    }
  }
}
