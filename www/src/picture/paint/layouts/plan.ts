/**
 * Chooses the stage's layout. It depends on the stage's size, the wanted parts, and the numbers of
 * replicas and clients, so events in the cluster move no replica. `needs.ts` has the exceptions.
 */

import { type Layout, LINKED_MAX, type Size } from "../layout.js";
import type { StageParts } from "../look.js";
import { DEFAULT_STYLE } from "../style.js";
import { storeWidthInDisc } from "../world/store-box.js";
import { DISK_HEIGHTS, fitsDisks, planDisks } from "./disks.js";
import type { Needs } from "./needs.js";
import { planRegions, REGIONS_HEIGHTS, REGIONS_MAX } from "./regions.js";
import { planRing, ringHeights } from "./ring.js";
import { planRows, rowsHeights } from "./rows.js";
import { planListApart } from "./store-list.js";

export const SIZE_MIN = { width: 240, height: 200 };
/** The share of a memory's width that its margins and the word “store” leave. */
const STORE_IN_MEMORY = 0.6;

/** Returns the wanted layout, or the nearest one that has room. */
export function planStage(
  room: Size,
  count: number,
  clients: number,
  parts: StageParts,
  needs: Needs = {},
): Layout {
  const layout = planKind(room, count, clients, parts, needs);
  return (needs.storeWidth ?? 0) > storeWidthIn(layout)
    ? planKind(room, count, clients, parts, { ...needs, hasStoreList: true, hasFewKeys: false })
    : layout;
}

/** Returns the width of the box that holds a replica's store. A table of stores sets no limit. */
function storeWidthIn({
  replicas: [seat],
  hasStoresInDiscs,
  storeBoxes,
  machines,
}: Layout): number {
  if (machines?.[0]) {
    return STORE_IN_MEMORY * machines[0].memory.w;
  }
  return hasStoresInDiscs && seat ? storeWidthInDisc(seat.r) : (storeBoxes?.[0]?.w ?? Infinity);
}

function planKind(
  room: Size,
  count: number,
  clients: number,
  parts: StageParts,
  needs: Needs,
): Layout {
  const { regions } = needs;
  // Below these sizes, rows and cells would have less than no room.
  const size = {
    width: Math.max(SIZE_MIN.width, room.width),
    height: Math.max(parts.ring ? SIZE_MIN.height : 0, room.height),
  };
  const { style = DEFAULT_STYLE } = parts;
  const kind = kindOf(size.width, count, parts);
  const apart =
    kind !== "ring" &&
    parts.stores &&
    needs.hasStoreList &&
    planListApart(size, heightFor(size.width, count, parts), needs.listWidth);
  if (apart) {
    const without = { ...needs, hasStoreList: false, gainedWidth: apart.gainedWidth };
    const rest = planKind(apart.rest, count, clients, parts, without);
    return { ...rest, ...size, storeList: apart.storeList };
  }
  if (kind === "regions" && regions && regions.groups.length <= REGIONS_MAX) {
    return planRegions(size, count, style, regions, needs.cast);
  }
  if (kind === "disk") {
    return planDisks(size, count, style, needs.cast);
  }
  if (kind === "rows") {
    return planRows(size, count, parts, needs);
  }
  return (style.planRing ?? planRing)(size, count, clients, parts, needs);
}

/** Returns the least height at which all wanted parts are shown. */
export function heightFor(width: number, count: number, parts: StageParts): number {
  return parts.style?.leastHeight?.(width, count, parts) ?? heightsOf(width, count, parts).least;
}

/** Returns the least height, up to that of `size`, at which a style's ring does not give way to rows. */
export function ringHeightIn({ width, height }: Size, count: number, parts: StageParts): number {
  let least = heightFor(width, count, parts);
  while (least < height && planStage({ width, height: least }, count, 1, parts).kind) {
    least += 1;
  }
  return least;
}

/** Returns the height of a figure that may be as high as it likes. */
export function goodHeightFor(width: number, count: number, parts: StageParts): number {
  const { least, good } = heightsOf(width, count, parts);
  return Math.round(Math.max(least, good));
}

function heightsOf(width: number, count: number, parts: StageParts) {
  switch (kindOf(width, count, parts)) {
    case "ring":
      return ringHeights(width, count, parts);
    case "rows":
      return rowsHeights(width, count);
    case "disk":
      return DISK_HEIGHTS;
    case "regions":
      return REGIONS_HEIGHTS;
  }
}

function kindOf(width: number, count: number, { layout = "ring" }: StageParts) {
  const fits = count > 0 && count <= LINKED_MAX && (layout !== "disk" || fitsDisks(width, count));
  return fits ? layout : "ring";
}
