/** A scene together with the places at which it is drawn. */
import type { Theme } from "../canvas/palette.js";
import type { Scene } from "../scene/scene.js";
import type { Disc, Layout } from "./layout.js";
import type { LogGrid } from "./logs/grid.js";
import type { Look } from "./look.js";
import type { StoreList } from "./store/arrange.js";
import type { Plate } from "./world/plates.js";

/** The input of the painters. */
export interface Picture {
  readonly scene: Scene;
  readonly look: Look;
  readonly layout: Layout;
}

/** A picture with the positions of its entries and messages, which change from frame to frame. */
export interface Drawing extends Picture {
  readonly grid: LogGrid | undefined;
  readonly storeList?: StoreList | undefined;
  readonly plates: readonly Plate[];
  /** The place of the ring's legend, if it is drawn. */
  readonly legend: Disc | undefined;
}

/** Returns the stage's background, and the colour that shades a group of replicas on it. */
export function groundsOf(theme: Theme, { style }: Layout) {
  return { ground: theme[style.grounds.ground], group: theme[style.grounds.group] };
}

/** True if the replica is selected or has the focus. */
export function isLit({ selected, focus }: Look, id: number): boolean {
  return selected?.includes(id) || (focus?.kind === "replica" && focus.id === id);
}
