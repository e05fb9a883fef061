/** Plays, pauses and finishes the animation of a story's step. It needs no wasm and no words, so built notes use it too. */
import { clamp, StepPicture } from "./step-picture.js";

/** A column takes less time in a long step. */
const PACE = { columnMsMax: 1200, columnMsMin: 600, stepMs: 12_000 };
/** A tab that was hidden does not jump ahead by more than this. */
const FRAME_MS_MAX = 100;

/** A built page returns to its pictures, which must be prepared only once. */
const pictures = new WeakMap<Element, StepPicture>();

export type Motion = "playing" | "paused" | "ended";

/** Calls `move` for the left and right arrow keys, and keeps them from a book that would turn its page. */
export function stepByArrows(event: KeyboardEvent, move: (by: 1 | -1) => void): void {
  const by = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
  if (by && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    event.stopPropagation();
    // The picture is about to be replaced, and would take the focus with it.
    if ((event.target as Element).closest(".picture")) {
      (event.currentTarget as HTMLElement).focus({ preventScroll: true });
    }
    move(by);
  }
}

export class Stepper {
  readonly #changed: () => void;
  #picture: StepPicture | undefined;
  #motion: Motion = "ended";
  /** The number of columns that have played, with a fraction. */
  #position = Number.POSITIVE_INFINITY;
  #frame = 0;

  /** `changed` is called whenever `motion` may have changed. */
  constructor(changed: () => void) {
    this.#changed = changed;
  }

  get motion(): Motion {
    return this.#motion;
  }

  /** Takes a new `div.picture`. A step that is playing goes on in it, as after a change of width. */
  attach(element: HTMLElement | null): void {
    if (element !== this.#picture?.element) {
      this.#picture = element ? prepared(element) : undefined;
      this.#picture?.draw(this.#position);
    }
  }

  /** Plays from the beginning or from a pause. With reduced motion, shows the end. */
  play(): void {
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) {
      this.finish();
      return;
    }
    this.#enter("playing", this.#motion === "paused" ? this.#position : 0);
    let lastMs = performance.now();
    const advance = (nowMs: number) => {
      const count = this.#picture?.columns.length ?? 0;
      const columnMs = clamp(PACE.columnMsMin, PACE.stepMs / count, PACE.columnMsMax);
      this.#position += clamp(0, nowMs - lastMs, FRAME_MS_MAX) / columnMs;
      lastMs = nowMs;
      if (this.#position < count) {
        this.#picture?.draw(this.#position);
        this.#frame = requestAnimationFrame(advance);
      } else {
        this.finish();
      }
    };
    this.#frame = requestAnimationFrame(advance);
  }

  pause(): void {
    if (this.#motion === "playing") {
      this.#enter("paused", this.#position);
    }
  }

  finish(): void {
    if (this.#motion !== "ended") {
      this.#enter("ended", Number.POSITIVE_INFINITY);
    }
  }

  #enter(motion: Motion, position: number): void {
    cancelAnimationFrame(this.#frame);
    this.#motion = motion;
    this.#position = position;
    this.#picture?.draw(position);
    this.#changed();
  }
}

function prepared(element: HTMLElement): StepPicture {
  const picture = pictures.get(element) ?? new StepPicture(element);
  pictures.set(element, picture);
  return picture;
}
