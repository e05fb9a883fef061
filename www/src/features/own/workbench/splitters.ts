/** The three splitters between the workbench's parts. Each sets a custom property of the grid, in percent. */
import { html, type LitElement } from "lit";
import words from "../../../../../src/text/en/workbench.json" with { type: "json" };
import { stored } from "../../../cluster/ui/storage.js";

const KEY = "raftarium.bench-split.";
const PERCENT_PER_KEY = 2;

/** For each splitter: its name, the edge from which it is measured, and its least, usual and greatest size. */
const SPLITTERS = {
  task: { label: words.task_width, edge: "left", min: 14, usual: 24, max: 36 },
  cluster: { label: words.cluster_width, edge: "right", min: 22, usual: 31, max: 46 },
  step: { label: words.step_height, edge: "bottom", min: 20, usual: 33, max: 70 },
} as const;
type Name = keyof typeof SPLITTERS;
const NAMES = Object.keys(SPLITTERS) as Name[];

/** The keys that make the part at each edge smaller and larger. */
const KEYS = {
  left: ["ArrowLeft", "ArrowRight"],
  right: ["ArrowRight", "ArrowLeft"],
  bottom: ["ArrowDown", "ArrowUp"],
};

export class Splitters {
  readonly #host: LitElement;
  readonly #sizes = new Map<Name, number | undefined>();

  constructor(host: LitElement) {
    this.#host = host;
  }

  restore(): void {
    for (const name of NAMES) {
      this.#set(name, Number(stored((storage) => storage.getItem(KEY + name))) || undefined);
    }
  }

  render(name: Name) {
    const { label, edge, min, usual, max } = SPLITTERS[name];
    const sizeAt = (x: number, y: number) => {
      const { left, right, bottom, width, height } = this.#host.getBoundingClientRect();
      return (
        100 *
        { left: (x - left) / width, right: (right - x) / width, bottom: (bottom - y) / height }[
          edge
        ]
      );
    };
    const grab = (event: PointerEvent) =>
      (event.target as Element).setPointerCapture(event.pointerId);
    const drag = ({ target, pointerId, clientX, clientY }: PointerEvent) => {
      if ((target as Element).hasPointerCapture(pointerId)) {
        this.#set(name, sizeAt(clientX, clientY));
      }
    };
    const press = (event: KeyboardEvent) => {
      const { x, y, width, height } = (event.target as Element).getBoundingClientRect();
      const by = [-PERCENT_PER_KEY, PERCENT_PER_KEY][KEYS[edge].indexOf(event.key)];
      if (by || event.key === "Enter") {
        event.preventDefault();
        this.#set(name, by && sizeAt(x + width / 2, y + height / 2) + by);
      }
    };
    return html`<div class="splitter of-${name}" role="separator" tabindex="0" aria-label=${label}
      aria-orientation=${edge === "bottom" ? "horizontal" : "vertical"}
      aria-valuemin=${min} aria-valuemax=${max} aria-valuenow=${Math.round(this.#sizes.get(name) ?? usual)}
      @pointerdown=${grab} @pointermove=${drag} @keydown=${press} @dblclick=${() => this.#set(name, undefined)}></div>`;
  }

  /** Sets a size. Without one, the style sheet's applies. */
  #set(name: Name, wanted: number | undefined): void {
    const { min, max } = SPLITTERS[name];
    const size = wanted === undefined ? undefined : Math.max(min, Math.min(max, wanted));
    this.#sizes.set(name, size);
    this.#host.style.setProperty(`--_${name}-size`, size ? `${size}%` : null);
    stored((storage) =>
      size ? storage.setItem(KEY + name, `${size}`) : storage.removeItem(KEY + name),
    );
    this.#host.requestUpdate();
  }
}
