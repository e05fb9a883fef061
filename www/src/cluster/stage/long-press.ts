/** Detects a long press: a finger that stays in one place. */

const LONG_PRESS_MS = 500;
/** A finger that moves more pixels than this cancels the long press. */
const STILL_PX = 10;

export class LongPress {
  #start: { x: number; y: number } | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Calls `pressed` if the finger stays where it is. */
  begin({ x, y }: PointerEvent, pressed: () => void): void {
    this.#start = { x, y };
    this.#timer = setTimeout(() => {
      this.#start = undefined;
      pressed();
    }, LONG_PRESS_MS);
  }

  /** True if a long press is pending and the finger has moved too far. */
  hasLeft({ x, y }: PointerEvent): boolean {
    return this.#start !== undefined && Math.hypot(x - this.#start.x, y - this.#start.y) > STILL_PX;
  }

  end(): void {
    clearTimeout(this.#timer);
    this.#start = undefined;
  }
}
