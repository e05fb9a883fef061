/** Steps through a figure in Node, and returns the picture at each stop. */
import { readFileSync } from "node:fs";
import { COMMANDS } from "../../src/model/core/commands.js";
import { FIRST_SPEED } from "../../src/model/core/speed.js";
import { pictureFor } from "../../src/model/describe/narrator-picture.js";
import { Overwrites } from "../../src/model/describe/overwrites.js";
import type { Look } from "../../src/picture/paint/look.js";
import type { Scene } from "../../src/picture/scene/scene.js";
import { FRAMES_MAX } from "../driver.js";
import { ARRANGEMENTS, type Drawn, draw } from "../geometry/pictures.js";
import type { Laboratory } from "../laboratory/model.js";

/** The stages of a figure in the gallery's column of 750 px, and in a window of 360 px. */
export const COLUMN = { width: 734, height: 414 };
export const PHONE = { width: 344, height: 452 };
const STOPS_MAX = 20;

const gallery = readFileSync(new URL("../../../docs/src/gallery.md", import.meta.url), "utf8");
export const GALLERY = [...new Set(gallery.match(/(?<=scenario=")[^"]+/g))];

export interface Stop {
  readonly text: string;
  readonly scene: Scene;
  readonly look: Look;
}

/** Presses “Step forward” until the figure ends. */
export function stopsOf(lab: Laboratory, source: Parameters<Laboratory["open"]>[0]): Stop[] {
  const { controller } = lab;
  const overwrites = new Overwrites();
  controller.narrator.room = { line: "reserved", ends: true };
  controller.pace.speed = FIRST_SPEED;
  lab.open(source);
  const stops: Stop[] = [];
  while (!controller.state.hasEnded && stops.length < STOPS_MAX) {
    COMMANDS.stepForward.run(controller);
    for (let frames = 0; frames === 0 || (controller.playing && frames < FRAMES_MAX); frames += 1) {
      lab.drawFrame();
      overwrites.see(controller);
    }
    lab.drawFrame();
    stops.push(stopOf(lab, overwrites));
  }
  return stops;
}

/** Returns the present stop. By default, it is drawn as after a seek. */
export function stopOf({ controller }: Laboratory, overwrites = new Overwrites()): Stop {
  const { run, frame } = controller.shown;
  if (!run || !frame) {
    throw new Error("No figure is open.");
  }
  const setting = { parts: ARRANGEMENTS.ring, reducedMotion: false };
  const { scene, look } = pictureFor(controller)(controller, run, frame, setting);
  const text = controller.state.line?.text ?? "";
  return { text, scene: { ...scene, overwrites: overwrites.see(controller) }, look };
}

export function drawStop({ text, scene, look }: Stop, size = COLUMN): Drawn {
  return draw(text.slice(0, 40), size, ARRANGEMENTS.ring, scene, look);
}
