/** Puts the buttons that partition and heal where they cover nothing. */
import { freePlace, insideOf } from "./menu/placing.js";
import { type Disc, discIn, type Layout } from "./paint/layout.js";
import type { Stage } from "./paint/stage.js";

/** The widths that the buttons try in turn. Narrow buttons wrap, and fit a corner beside the ring. */
const WIDTHS = ["11rem", "7rem", "4.75rem"];
/** The distance from the stage to buttons below it, in pixels. */
const GAP = 4;

export class PartitionPlace {
  /** The layout and the buttons' text at the last placing. */
  #layout: Layout | undefined;
  #text = "";
  /**
   * The stage's width when the buttons went below it. They stay there at this width, because their
   * row changes the layout, which could otherwise send them back and forth.
   */
  #belowAt: number | undefined;

  /** Moves the buttons to a free corner of the stage. A full stage gets a row for them below it. */
  update(stage: HTMLElement, canvas: Stage): void {
    const { layout } = canvas;
    const buttons = stage.shadowRoot?.querySelector("raft-partition");
    const text = buttons?.shadowRoot?.querySelector("div")?.textContent ?? "";
    if (layout === this.#layout && text === this.#text) {
      return;
    }
    this.#layout = layout;
    this.#text = text;
    if (
      !buttons ||
      text === "" ||
      (this.#belowAt !== stage.clientWidth && putInside(buttons, canvas))
    ) {
      this.#belowAt = undefined;
      stage.style.marginBlockEnd = "";
      return;
    }
    this.#belowAt = stage.clientWidth;
    Object.assign(buttons.style, { maxWidth: "100%", left: "0", top: `calc(100% + ${GAP}px)` });
    stage.style.marginBlockEnd = `${buttons.offsetHeight + GAP}px`;
  }
}

/** Moves the buttons to the free place nearest to the lower left corner. Returns false if there is none. */
function putInside(buttons: HTMLElement, canvas: Stage): boolean {
  const { layout, zoom } = canvas;
  const area = insideOf({ width: layout.width * zoom, height: layout.height * zoom });
  const taken = takenIn(canvas);
  for (const width of WIDTHS) {
    buttons.style.maxWidth = width;
    const size = { w: buttons.offsetWidth, h: buttons.offsetHeight };
    const place = freePlace(size, area, taken, { x: 0, y: area.h });
    if (place) {
      Object.assign(buttons.style, { left: `${place.x}px`, top: `${place.y}px` });
      return true;
    }
  }
  return false;
}

/** Returns everything that a layout has room for, in CSS pixels. */
function takenIn({ layout, zoom, drawing }: Stage): Disc[] {
  const { logs, stores, storeBoxes = [], regions = [], machines = [] } = layout;
  const areas = [
    logs?.area,
    logs?.title,
    logs?.footer,
    stores,
    ...storeBoxes,
    ...regions,
    ...machines.flatMap(({ memory, disk }) => [memory, disk]),
  ];
  return [
    ...layout.replicas,
    ...layout.clients,
    ...(drawing?.legend ? [drawing.legend] : []),
    ...middleOf(layout.replicas),
    ...areas.flatMap((area) => (area ? discIn(area) : [])),
  ].map(({ x, y, r, halfWidth }: Disc) => ({
    x: x * zoom,
    y: y * zoom,
    r: r * zoom,
    ...(halfWidth === undefined ? {} : { halfWidth: halfWidth * zoom }),
  }));
}

/** Returns the inside of the ring, which belongs to the links and the messages. */
function middleOf(replicas: readonly Disc[]): Disc[] {
  const mean = (axis: "x" | "y") =>
    replicas.reduce((sum, seat) => sum + seat[axis], 0) / replicas.length;
  const [x, y] = [mean("x"), mean("y")];
  const r = Math.min(...replicas.map((seat) => Math.hypot(seat.x - x, seat.y - y) - seat.r / 2));
  return replicas.length > 0 && r > 0 ? [{ x, y, r }] : [];
}
