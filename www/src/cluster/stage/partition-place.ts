/** Puts the buttons that partition and heal where they cover nothing. */

import { type Disc, discIn, type Layout } from "../../picture/paint/layout.js";
import type { Stage } from "../../picture/paint/stage.js";
import { freePlace, insideOf } from "./menu/placing.js";

/** The widths that the buttons try in turn. Narrow buttons wrap, and the narrowest have a short label. */
const WIDTHS = ["11rem", "7rem", "4.75rem", "min-content"];

export class PartitionPlace {
  /** The layout and the buttons' text at the last placing. */
  #layout: Layout | undefined;
  #text = "";

  /**
   * Moves the buttons to a free corner, and never resizes the stage. If no corner is free, the
   * buttons of a selection go inside the ring or hang below the stage. The button that heals is
   * then hidden, as the menus have it too.
   */
  update(root: ParentNode, stage: Stage): void {
    const { layout } = stage;
    const buttons = root.querySelector("raft-partition");
    const text = buttons?.shadowRoot?.querySelector("div")?.textContent ?? "";
    const isPlaced = layout === this.#layout && text === this.#text;
    this.#layout = layout;
    this.#text = text;
    if (!buttons || text === "" || isPlaced) {
      return;
    }
    buttons.hidden = false;
    const taken = takenIn(stage);
    const fits =
      putInside(buttons, stage, [...taken, ...middleOf(layout.replicas)]) ||
      (buttons.isChoosing && putInside(buttons, stage, taken));
    if (!fits) {
      buttons.hidden = !buttons.isChoosing;
      Object.assign(buttons.style, { maxWidth: "100%", left: "0", top: "100%" });
    }
  }
}

/** Moves the buttons to the free place nearest to the lower left corner. Returns false if there is none. */
function putInside(buttons: HTMLElement, { layout, zoom }: Stage, taken: readonly Disc[]): boolean {
  const area = insideOf({ width: layout.width * zoom, height: layout.height * zoom });
  const inPixels = taken.map(({ x, y, r, halfWidth }) => ({
    x: x * zoom,
    y: y * zoom,
    r: r * zoom,
    ...(halfWidth === undefined ? {} : { halfWidth: halfWidth * zoom }),
  }));
  for (const width of WIDTHS) {
    buttons.style.maxWidth = width;
    buttons.toggleAttribute("brief", width === WIDTHS.at(-1));
    const size = { w: buttons.offsetWidth, h: buttons.offsetHeight };
    const place = freePlace(size, area, inPixels, { x: 0, y: area.h });
    if (place) {
      Object.assign(buttons.style, { left: `${place.x}px`, top: `${place.y}px` });
      return true;
    }
  }
  return false;
}

/** Returns everything that a layout has room for, in layout units. */
function takenIn({ layout, drawing }: Stage): Disc[] {
  const { logs, stores, storeBoxes = [], regions = [], machines = [] } = layout;
  const areas = [
    logs?.area,
    logs?.title,
    logs?.footer,
    stores,
    layout.storeList,
    ...storeBoxes,
    ...regions,
    ...machines.flatMap(({ memory, disk }) => [memory, disk]),
  ];
  return [
    ...layout.replicas,
    ...layout.clients,
    ...(drawing?.legend ? [drawing.legend] : []),
    ...areas.flatMap((area) => (area ? discIn(area) : [])),
  ];
}

/** Returns the inside of the ring, which belongs to the links and the messages. */
function middleOf(replicas: readonly Disc[]): Disc[] {
  const mean = (axis: "x" | "y") =>
    replicas.reduce((sum, seat) => sum + seat[axis], 0) / replicas.length;
  const [x, y] = [mean("x"), mean("y")];
  const r = Math.min(...replicas.map((seat) => Math.hypot(seat.x - x, seat.y - y) - seat.r / 2));
  return replicas.length > 0 && r > 0 ? [{ x, y, r }] : [];
}
