/** What a mouse, a finger or a wheel does to the logs on the stage: pulls them along, or their map. */
import type { LogScroller } from "../core/log-window.js";
import type { Stage } from "./paint/stage.js";

/** So many pixels of a wheel are an entry. */
const WHEEL_PX = 40;

/** What dragging needs of the canvas. */
export interface LogHost {
  logs(): LogScroller;
  stage(): Stage | undefined;
  /** Where an event is on the canvas. */
  onCanvas(event: MouseEvent): { x: number; y: number };
  /** From now on the canvas hears of the pointer wherever it is. */
  capture(pointer: number): void;
}

export class LogDrag {
  readonly #host: LogHost;
  /** The logs or their map, as they are held: where, and what was in their first column then. */
  #held: { kind: "entry" | "map"; x: number; first: number; moved: boolean } | undefined;

  constructor(host: LogHost) {
    this.#host = host;
  }

  /** The logs, or their map, are taken hold of. Returns whether that has moved them already. */
  take(event: PointerEvent): boolean {
    const [logs, stage] = [this.#host.logs(), this.#host.stage()];
    const { x, y } = this.#host.onCanvas(event);
    const at = stage?.atLogs(x, y);
    if (!at || (event.pointerType === "mouse" && event.button !== 0)) {
      return false;
    }
    const { first, columns } = logs.inSight;
    this.#held = { kind: at.kind, x, first, moved: false };
    if (at.kind === "map") {
      this.#host.capture(event.pointerId);
      logs.pin(at.index - columns / 2);
    }
    return at.kind === "map";
  }

  /** They are pulled along. Returns whether they were. */
  pull(event: PointerEvent): boolean {
    const [logs, stage] = [this.#host.logs(), this.#host.stage()];
    const held = this.#held;
    const grid = stage?.grid;
    if (!held || !stage || !grid || event.buttons === 0) {
      this.#held = undefined;
      return false;
    }
    const { x, y } = this.#host.onCanvas(event);
    if (held.kind === "map") {
      const map = grid.plan.map;
      const middle = map ? map.y + map.h / 2 : y / stage.zoom;
      const at = stage.atLogs(x, middle * stage.zoom);
      if (at?.kind === "map") {
        logs.pin(at.index - grid.columns / 2);
      }
      return true;
    }
    const by = Math.round((held.x - x) / stage.zoom / grid.cellWidth);
    if (by === 0 && !held.moved) {
      return false;
    }
    held.moved = true;
    this.#host.capture(event.pointerId);
    logs.pin(held.first + by);
    return true;
  }

  letGo(): void {
    this.#held = undefined;
  }

  /** Over the logs the wheel moves them, and zooms with the key that zooms everywhere. */
  wheel(event: WheelEvent): void {
    const [logs, stage] = [this.#host.logs(), this.#host.stage()];
    const { x, y } = this.#host.onCanvas(event);
    if (!stage?.grid || !stage.atLogs(x, y)) {
      return;
    }
    const { first, columns, last, rowsAway } = logs.inSight;
    if (event.ctrlKey) {
      event.preventDefault();
      logs.zoom(event.deltaY < 0 ? 1.1 : 1 / 1.1);
      return;
    }
    if (rowsAway > 0 && event.deltaX === 0 && !event.shiftKey) {
      if (logs.scroll(Math.sign(event.deltaY))) {
        event.preventDefault();
      }
      return;
    }
    const by = event.deltaX === 0 ? event.deltaY : event.deltaX;
    const canMove = by < 0 ? first > 1 : first + columns <= last;
    if (canMove) {
      event.preventDefault();
      logs.pin(first + Math.sign(by) * Math.max(1, Math.round(Math.abs(by) / WHEEL_PX)));
    }
  }
}
