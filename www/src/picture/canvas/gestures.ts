/**
 * Turns mouse, touch and wheel events on a canvas with a time axis into panning, zooming and
 * clicks.
 */

import type { Point } from "./hit.js";
import type { Surface } from "./surface.js";
import { ZOOM_STEP } from "./time-scale.js";

/** A press counts as a click if the pointer moves fewer pixels than this horizontally. */
const SLACK = 5;
/**
 * Two fingers count as at least this many pixels apart. Otherwise a move of one pixel would make
 * the zoom jump.
 */
const PINCH_MIN = 20;
/**
 * The wheel movement, in pixels, that zooms by one step. A single wheel event never zooms by more
 * than one step.
 */
const WHEEL_STEP = 40;
/** The number of pixels per line, for a wheel that reports its movement in lines. */
const WHEEL_LINE = 30;

/** True if a pointer has moved sideways since its press. Until then, a finger may be about to scroll the page. */
export function hasMovedSideways(press: PointerEvent, now: PointerEvent): boolean {
  const across = Math.abs(now.clientX - press.clientX);
  return across >= SLACK && across > Math.abs(now.clientY - press.clientY);
}

interface Actions {
  /** Pans the view. A positive `pixels` shows later times. */
  pan(pixels: number): void;
  /** Zooms in by a factor, around the moment at `x`. */
  zoom(by: number, x: number): void;
  click?(point: Point, event: PointerEvent): void;
  /** Called when a pointer moves without being pressed. */
  hover?(point: Point, event: PointerEvent): void;
}

/** A listener for `wheel`, `pointerdown`, `pointermove`, `pointerup` and `pointercancel`. */
export class Gestures {
  readonly #surface: Surface;
  readonly #actions: Actions;
  /** The x coordinate of each pressed pointer at its press, or at its last pan or zoom. */
  readonly #pointers = new Map<number, number>();
  #isClick = false;

  constructor(surface: Surface, actions: Actions) {
    this.#surface = surface;
    this.#actions = actions;
  }

  handleEvent(event: PointerEvent | WheelEvent): void {
    const point = this.#surface.pointOf(event);
    if ("deltaY" in event) {
      this.#wheel(event, point.x);
    } else if (event.type === "pointermove") {
      this.#move(event, point);
    } else if (event.type !== "pointerdown") {
      if (this.#pointers.delete(event.pointerId) && event.type === "pointerup" && this.#isClick) {
        this.#actions.click?.(point, event);
      }
    } else if (event.button === 0) {
      (event.currentTarget as Element).setPointerCapture(event.pointerId);
      if (event.isPrimary) {
        // A pointer whose release was missed must not turn the next drag into a pinch.
        this.#pointers.clear();
      }
      this.#pointers.set(event.pointerId, point.x);
      this.#isClick = this.#pointers.size === 1;
    }
  }

  #move(event: PointerEvent, point: Point): void {
    const before = this.#pointers.get(event.pointerId);
    if (before === undefined) {
      this.#actions.hover?.(point, event);
    } else if (!this.#isClick || Math.abs(point.x - before) >= SLACK) {
      this.#isClick = false;
      this.#pointers.set(event.pointerId, point.x);
      const other = [...this.#pointers].find(([id]) => id !== event.pointerId)?.[1];
      if (other === undefined) {
        this.#actions.pan(before - point.x);
      } else {
        const gap = (x: number) => Math.max(PINCH_MIN, Math.abs(x - other));
        this.#actions.zoom(gap(point.x) / gap(before), other);
      }
    }
  }

  /**
   * Pans if the wheel moves mostly sideways or Shift is held. Otherwise zooms if Ctrl or Meta is
   * held. In all other cases, lets the page scroll.
   */
  #wheel(event: WheelEvent, x: number): void {
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : WHEEL_LINE;
    const [across, down] = [event.deltaX * unit, event.deltaY * unit];
    if (event.shiftKey || Math.abs(across) > Math.abs(down)) {
      this.#actions.pan(across || down);
    } else if (event.ctrlKey || event.metaKey) {
      this.#actions.zoom(ZOOM_STEP ** -Math.max(-1, Math.min(1, down / WHEEL_STEP)), x);
    } else {
      return;
    }
    event.preventDefault();
  }
}
