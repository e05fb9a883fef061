/** Chooses the painters and the messages for a lesson's layout. */

import type { Brush } from "../../../canvas/brush.js";
import type { Picture } from "../stage.js";
import type { PlacedMessage } from "../world/flight.js";
import { drawRunningCount } from "./disc-texts.js";
import type { Scene } from "./highlights.js";
import { drawOutlines } from "./highlights.js";
import { drawMachines } from "./machines.js";
import type { PlacedGrid } from "./placed-grid.js";
import { drawRegions } from "./regions.js";
import { drawRowNotes } from "./rows.js";
import { drawTable } from "./table.js";

/** Draws the things that only a lesson's layouts have. They go behind the replicas and the messages. */
export function drawSubject(brush: Brush, scene: Scene, grid: PlacedGrid | undefined): void {
  const { layout, picture } = scene;
  const { plain, regions, harm } = picture;
  if (!plain) {
    return;
  }
  if (layout.machines) {
    drawMachines(brush, layout, picture, plain);
  } else if (grid) {
    drawTable(brush, layout, grid, picture, plain);
  } else if (layout.regions && regions) {
    drawRegions(brush, layout, regions);
  } else if (!plain.terms && !harm) {
    drawRunningCount(brush, layout, picture.view);
  }
  if (layout.kind === "rows") {
    drawRowNotes(brush, scene, plain);
  }
  if (!harm) {
    drawOutlines(brush, scene);
  }
}

/** True unless a lesson leaves the message out, because it would distract from the step. */
export function isDrawn(message: PlacedMessage, { plain, spotlight, view }: Picture): boolean {
  if (!plain || plain.messages === "all" || message.held || spotlight.lights(message)) {
    return true;
  }
  const leader = view.replicas[message.to - 1];
  const isIdleReply =
    message.kind === "append_accepted" && leader?.commit_index === leader?.log.last_index;
  return plain.messages === "notable" && message.kind !== "heartbeat" && !isIdleReply;
}
