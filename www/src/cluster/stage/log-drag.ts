/**
 * Scrolls the logs on the stage by mouse, touch or wheel. The user can drag the logs themselves, or
 * their map (the one-line overview below them).
 */
import type { LogScroller } from "../../model/input/log-window.js";
import { hasMovedSideways } from "../../picture/canvas/gestures.js";
import type { Stage } from "../../picture/paint/stage.js";

/** The number of wheel pixels that scroll the logs by one entry. */
const WHEEL_PX = 40;

/** The operations that dragging needs from the stage's canvas. */
export interface LogHost {
  logs(): LogScroller;
  stage(): Stage | undefined;
  /** Returns the position of an event on the canvas. */
  onCanvas(event: MouseEvent): { x: number; y: number };
  /** Captures the pointer, so that the canvas receives its events wherever it moves. */
  capture(pointer: number): void;
}

export class LogDrag {
  readonly #host: LogHost;
  /**
   * The drag in progress: its target (the logs or their map), its starting position, and the first
   * visible index at its start.
   */
  #held: { kind: "entry" | "map"; x: number; first: number; moved: boolean } | undefined;
  /** The press of a finger or a pen, until it turns out to be a tap, a drag or a scroll. */
  #touch: PointerEvent | undefined;

  constructor(host: LogHost) {
    this.#host = host;
  }

  /**
   * Starts a drag on the logs or their map. Returns true for a press on the map, where a mouse
   * scrolls the logs at once.
   */
  take(event: PointerEvent): boolean {
    const [logs, stage] = [this.#host.logs(), this.#host.stage()];
    const { x, y } = this.#host.onCanvas(event);
    const at = stage?.atLogs(x, y);
    if (!at || (event.pointerType === "mouse" && event.button !== 0)) {
      return false;
    }
    const { first, columns } = logs.inSight;
    this.#held = { kind: at.kind, x, first, moved: false };
    this.#touch = event.pointerType === "mouse" ? undefined : event;
    if (at.kind === "map" && !this.#touch) {
      this.#host.capture(event.pointerId);
      logs.pin(at.index - columns / 2);
    }
    return at.kind === "map";
  }

  /** Continues a drag. Returns true if it scrolled the logs. */
  pull(event: PointerEvent): boolean {
    const [logs, stage] = [this.#host.logs(), this.#host.stage()];
    const held = this.#held;
    const grid = stage?.grid;
    if (!held || !stage || !grid || event.buttons === 0) {
      this.#held = undefined;
      return false;
    }
    if (this.#touch && !hasMovedSideways(this.#touch, event)) {
      return false;
    }
    this.#touch = undefined;
    const { x, y } = this.#host.onCanvas(event);
    if (held.kind === "map") {
      const map = grid.map;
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

  /** Ends a drag. A tap on the map scrolls the logs only now. */
  letGo(event?: PointerEvent): void {
    const tap = event?.type === "pointerup" ? this.#touch : undefined;
    this.#touch = undefined;
    if (tap && this.#held?.kind === "map") {
      this.pull(tap);
    }
    this.#held = undefined;
  }

  /**
   * Scrolls the logs when the wheel turns sideways or with Shift, and zooms them with Ctrl. Any other
   * turn scrolls the page.
   */
  wheel(event: WheelEvent): void {
    const [logs, stage] = [this.#host.logs(), this.#host.stage()];
    const { x, y } = this.#host.onCanvas(event);
    if (!stage?.grid || !stage.atLogs(x, y)) {
      return;
    }
    const { first, columns, last } = logs.inSight;
    if (event.ctrlKey) {
      event.preventDefault();
      logs.zoom(event.deltaY < 0 ? 1.1 : 1 / 1.1);
      return;
    }
    if (!event.shiftKey && Math.abs(event.deltaX) <= Math.abs(event.deltaY)) {
      return;
    }
    const by = event.deltaX || event.deltaY;
    const canMove = by < 0 ? first > 1 : first + columns <= last;
    if (canMove) {
      event.preventDefault();
      logs.pin(first + Math.sign(by) * Math.max(1, Math.round(Math.abs(by) / WHEEL_PX)));
    }
  }
}
