/** Draws the laboratory's stage in Node. */
import { stageParts } from "../../src/app/element/arrangements.js";
import { partsIn } from "../../src/app/element/options.js";
import { entryItems } from "../../src/cluster/stage/entry-items.js";
import { type Drawn, draw } from "../geometry/pictures.js";
import type { Laboratory } from "../laboratory/model.js";
import { stopOf } from "./stops.js";

/** The stage in a laptop's window, with the side panel open. */
export const BESIDE_PANEL = { width: 890, height: 480 };

/** Draws a frame, and returns its picture in the layout that the user has chosen. */
export function drawStage(lab: Laboratory): Drawn {
  lab.awaitSeek();
  const parts = stageParts(partsIn(null, "all"), lab.controller.state.stageMode);
  const { scene, look } = stopOf(lab, parts);
  return draw("laboratory", BESIDE_PANEL, parts, scene, look);
}

export function textsOnStage(lab: Laboratory): string[] {
  return drawStage(lab).texts.map(({ mark }) => mark.text);
}

/** Returns the names that a screen reader has for the visible log entries. */
export function entryNames(lab: Laboratory): string[] {
  const { grid, scene } = drawStage(lab);
  const { details } = lab.controller.session.world();
  return grid ? entryItems(grid, scene, lab.view, details).map(({ label }) => label) : [];
}
