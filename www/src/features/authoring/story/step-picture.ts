/**
 * Shows a story's step at one moment of its animation, and the details of the messages at which the reader points.
 *
 * A *column* is one exchange of messages, and a long step wraps into several *bands* of columns.
 * `src/extras/figures/story/painter/screen.rs` describes the markup, and `stepper.css.ts` has its style.
 */

/** A column is drawn in this share of its time, and then the logs change. */
const DRAWING_SHARE = 0.65;

/** An exchange, with its edges as shares of its band's width. Shares also hold in a scaled slide. */
interface Column {
  readonly group: SVGGElement;
  readonly band: SVGSVGElement;
  readonly left: number;
  readonly right: number;
}

export class StepPicture {
  readonly element: HTMLElement;
  readonly columns: readonly Column[];
  readonly #bands: readonly SVGSVGElement[];
  readonly #tip = Object.assign(document.createElement("div"), { className: "tip", hidden: true });
  #revealed = "";

  constructor(element: HTMLElement) {
    this.element = element;
    this.#bands = [...element.querySelectorAll<SVGSVGElement>(".columns")];
    this.columns = this.#bands.flatMap(columnsIn);
    element.append(this.#tip);
    for (const column of this.columns) {
      this.#offerDetails(column);
    }
    // A screen reader gets all of this from the exchanges.
    const repeated = ".tip, .names, .continuation, .columns > g > :not(.exchange)";
    for (const part of element.querySelectorAll(repeated)) {
      part.setAttribute("aria-hidden", "true");
    }
  }

  /** Shows the picture after this many columns. */
  draw(position: number): void {
    const at = Math.min(Math.floor(position), this.columns.length);
    const column = this.columns[at];
    const share = column ? Math.min(1, (position - at) / DRAWING_SHARE) : 0;
    this.#reveal(at + Math.floor(share), at);
    // The bands above the playing column are complete, and those below it are still covered.
    let isBelow = false;
    for (const band of this.#bands) {
      if (band === column?.band) {
        const edge = column.left + share * (column.right - column.left);
        band.style.clipPath = `inset(0 ${100 * (1 - edge)}% 0 0)`;
        isBelow = true;
      } else {
        band.style.clipPath = isBelow ? "inset(0 100% 0 0)" : "";
      }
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

  #showTip({ group, band, left, right }: Column, texts: readonly Element[]): void {
    this.#hideTip();
    group.classList.add("pointed");
    const tip = this.#tip;
    const lines = texts.map(({ classList, textContent }) =>
      Object.assign(document.createElement("p"), { className: classList.value, textContent }),
    );
    tip.replaceChildren(...lines);
    tip.hidden = false;
    // The tip goes below its column. A deck scales the boxes on screen, but not the lengths in a style.
    const pictureBox = this.element.getBoundingClientRect();
    const bandBox = band.getBoundingClientRect();
    const scale = pictureBox.width / this.element.offsetWidth;
    const middle = (bandBox.left - pictureBox.left + ((left + right) / 2) * bandBox.width) / scale;
    const free = this.element.clientWidth - tip.offsetWidth;
    tip.style.left = `${clamp(0, middle - tip.offsetWidth / 2, free)}px`;
    tip.style.top = `${(bandBox.bottom - pictureBox.top) / scale}px`;
  }

  #hideTip(): void {
    this.#tip.hidden = true;
    this.element.querySelector(".pointed")?.classList.remove("pointed");
  }
}

function columnsIn(band: SVGSVGElement): Column[] {
  const bandWidth = band.viewBox.baseVal.width;
  return [...band.querySelectorAll<SVGGElement>(".exchange")].map((group) => {
    const x = group.transform.baseVal.getItem(0).matrix.e;
    const width = Number(group.querySelector(".area")?.getAttribute("width"));
    return { group, band, left: x / bandWidth, right: (x + width) / bandWidth };
  });
}

export function clamp(least: number, value: number, most: number): number {
  return Math.max(least, Math.min(value, most));
}
