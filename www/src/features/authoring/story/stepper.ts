/**
 * Plays the picture of a story's step, by revealing its groups. `src/story/painter/screen.rs` describes the markup, and
 * `stepper.css.ts` has its style. This file imports nothing and has no words, so that a page can use it alone.
 */

/** A column takes less time in a long step. It is drawn in the first share of that time, and then the logs change. */
const PACE = { columnMsMax: 1200, columnMsMin: 600, stepMs: 12_000, drawing: 0.65 };
/** A tab that was hidden does not jump ahead by more than this. */
const FRAME_MS_MAX = 100;
/** The share of the lifelines' window that stays free after the column that is being drawn. */
const AHEAD = 0.15;
/** A column counts as hidden if this much of it is. */
const HIDDEN_PX = 12;

/** A built page returns to its pictures, which must be prepared only once. */
const pictures = new WeakMap<Element, Picture>();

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
  #picture: Picture | undefined;
  #motion: Motion = "ended";
  /** The number of columns that have played, with a fraction. */
  #position = Number.POSITIVE_INFINITY;
  #frame = 0;
  /** A hidden picture cannot scroll, so it is drawn again when it appears. */
  readonly #sizes = new ResizeObserver(() => this.#picture?.draw(this.#position));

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
      this.#picture = element ? (pictures.get(element) ?? new Picture(element)) : undefined;
      this.#picture?.draw(this.#position);
      this.#sizes.disconnect();
      if (element) {
        this.#sizes.observe(element);
      }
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

/** An exchange, with its edges as shares of the lifelines' width. Shares also hold in a scaled slide. */
interface Column {
  readonly group: SVGGElement;
  readonly left: number;
  readonly right: number;
}

class Picture {
  readonly element: HTMLElement;
  readonly columns: readonly Column[];
  readonly #window: HTMLElement | null;
  readonly #lifelines: SVGSVGElement | null;
  readonly #tip: HTMLElement;
  readonly #hints: readonly HTMLElement[];
  #revealed = "";

  constructor(element: HTMLElement) {
    this.element = element;
    pictures.set(element, this);
    this.#window = element.querySelector(".lifelines");
    this.#lifelines = element.querySelector(".columns");
    const whole = this.#lifelines?.viewBox.baseVal.width ?? 1;
    this.columns = [...element.querySelectorAll<SVGGElement>(".exchange")].map((group) => {
      const x = group.transform.baseVal.getItem(0).matrix.e;
      const width = Number(group.querySelector(".area")?.getAttribute("width"));
      return { group, left: x / whole, right: (x + width) / whole };
    });
    this.#tip = this.#add("tip");
    this.#hints = [this.#addHint("before", -1), this.#addHint("after", 1)];
    this.#window?.addEventListener("scroll", () => this.#countHidden());
    for (const column of this.columns) {
      this.#offerDetails(column);
    }
    for (const repeated of element.querySelectorAll(".names, .columns > g > :not(.exchange)")) {
      repeated.setAttribute("aria-hidden", "true");
    }
  }

  /** Shows the picture after this many columns. */
  draw(position: number): void {
    const at = Math.min(Math.floor(position), this.columns.length);
    const column = this.columns[at];
    const share = column ? Math.min(1, (position - at) / PACE.drawing) : 0;
    this.#reveal(at + Math.floor(share), at);
    if (this.#window && this.#lifelines) {
      const edge = column ? column.left + share * (column.right - column.left) : 1;
      this.#lifelines.style.clipPath = column ? `inset(0 ${100 * (1 - edge)}% 0 0)` : "";
      const { scrollWidth, clientWidth } = this.#window;
      this.#window.scrollLeft = edge * scrollWidth - (1 - AHEAD) * clientWidth;
      this.#countHidden();
    }
  }

  #reveal(played: number, playing: number): void {
    if (this.#revealed !== `${played} ${playing}`) {
      this.#revealed = `${played} ${playing}`;
      for (const group of this.element.querySelectorAll<SVGGElement>("[data-from], [data-until]")) {
        const { from = 0, until = Number.POSITIVE_INFINITY } = group.dataset;
        const isPlaying = group.classList.toggle("playing", group === this.columns[playing]?.group);
        const isShown = isPlaying || (Number(from) <= played && played < Number(until));
        group.setAttribute("display", isShown ? "inline" : "none");
      }
    }
  }

  #addHint(side: string, direction: number): HTMLElement {
    const hint = this.#add(`more ${side}`);
    hint.addEventListener("click", () =>
      this.#window?.scrollBy((direction * this.#window.clientWidth * 2) / 3, 0),
    );
    return hint;
  }

  /** Writes the number of columns that have scrolled away at each side. */
  #countHidden(): void {
    const { scrollLeft = 0, scrollWidth = 0, clientWidth = 0 } = this.#window ?? {};
    const drawn = this.columns.filter(({ group }) =>
      group.matches("[display=inline]:not(.playing)"),
    );
    const hidden = [
      drawn.filter(({ left }) => left * scrollWidth < scrollLeft - HIDDEN_PX),
      drawn.filter(({ right }) => right * scrollWidth > scrollLeft + clientWidth + HIDDEN_PX),
    ];
    for (const [side, hint] of this.#hints.entries()) {
      hint.dataset.count = String(hidden[side]?.length);
      hint.hidden = !hidden[side]?.length;
    }
  }

  /** A tap focuses the exchange, so its details stay until the next tap elsewhere. */
  #offerDetails(column: Column): void {
    const { group } = column;
    const texts = [...group.querySelectorAll("desc")].filter(({ textContent }) => textContent);
    if (texts.length === 0) {
      return;
    }
    group.tabIndex = 0;
    group.setAttribute("role", "img");
    group.setAttribute("aria-label", texts.map(({ textContent }) => textContent).join(" "));
    for (const type of ["pointerenter", "focus", "click"]) {
      group.addEventListener(type, () => this.#showTip(column, texts));
    }
    for (const type of ["pointerleave", "blur"]) {
      group.addEventListener(type, () => group.matches(".pointed:not(:focus)") && this.#hideTip());
    }
    group.addEventListener("keydown", (event) => {
      if (event.key === "Escape" && !this.#tip.hidden) {
        event.preventDefault();
        event.stopPropagation();
        this.#hideTip();
      }
    });
  }

  #showTip({ group, left, right }: Column, texts: readonly Element[]): void {
    this.#hideTip();
    group.classList.add("pointed");
    const tip = this.#tip;
    const lines = texts.map(({ classList, textContent }) =>
      Object.assign(document.createElement("p"), { className: classList.value, textContent }),
    );
    tip.replaceChildren(...lines);
    tip.hidden = false;
    const {
      offsetLeft = 0,
      offsetHeight = 0,
      scrollLeft = 0,
      scrollWidth = 0,
    } = this.#window ?? {};
    const middle = offsetLeft + ((left + right) / 2) * scrollWidth - scrollLeft;
    const free = this.element.clientWidth - tip.offsetWidth;
    tip.style.left = `${clamp(0, middle - tip.offsetWidth / 2, free)}px`;
    tip.style.top = `${offsetHeight}px`;
  }

  #hideTip(): void {
    this.#tip.hidden = true;
    this.element.querySelector(".pointed")?.classList.remove("pointed");
  }

  /** Adds a hidden part. Screen readers and keyboards need none, because they reach each exchange. */
  #add(className: string): HTMLElement {
    const part = Object.assign(document.createElement("div"), { className, hidden: true });
    part.setAttribute("aria-hidden", "true");
    return this.element.appendChild(part);
  }
}

function clamp(least: number, value: number, most: number): number {
  return Math.max(least, Math.min(value, most));
}
