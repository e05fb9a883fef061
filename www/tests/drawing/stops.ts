/** Steps through a figure in Node, and returns the picture at each stop. */
import { readFileSync } from "node:fs";
import { stageParts } from "../../src/app/element/arrangements.js";
import { layoutIn, partsIn } from "../../src/app/element/options.js";
import { COMMANDS } from "../../src/model/commands.js";
import { pictureFor } from "../../src/model/describe/narrator-picture.js";
import { Overwrites } from "../../src/model/describe/overwrites.js";
import { posterUsIn } from "../../src/model/time/poster.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { goodHeightFor } from "../../src/picture/paint/layouts/plan.js";
import type { Look, StageParts } from "../../src/picture/paint/look.js";
import type { Scene } from "../../src/picture/scene/scene.js";
import { FRAMES_MAX } from "../driver.js";
import { ARRANGEMENTS, type Drawn, draw } from "../geometry/pictures.js";
import type { Laboratory } from "../laboratory/model.js";

/** The widths of a figure's stage in the gallery's column of 750 px, and in a window of 360 px. */
export const COLUMN = 734;
export const PHONE = 344;
/** In that column, the caption's second line takes this much from the stage's height. */
const SECOND_LINE = 12;
const STOPS_MAX = 20;

/** The attributes of a `<raft-cluster>` that decide its pictures. */
export interface Tag {
  readonly name: string;
  readonly posterUs: number | undefined;
  readonly parts: StageParts;
}

export const GALLERY = tagsIn("docs/src/gallery.md");

export interface Stop {
  readonly text: string;
  readonly scene: Scene;
  readonly look: Look;
  readonly parts: StageParts;
}

/** Returns the tags of some pages that name a scenario, and not a test with its score. Equal tags count once. */
export function tagsIn(...pages: string[]): Tag[] {
  const texts = pages.map((page) => readFileSync(new URL(`../../../${page}`, import.meta.url)));
  const tags = new Set(texts.join().match(/(?<=<raft-cluster [^>]*)scenario=[^>]+/g));
  return [...tags]
    .filter((tag) => !/\bscore\b/.test(tag))
    .map((tag) => {
      const value = (attribute: string) => new RegExp(`${attribute}="(.*?)"`).exec(tag)?.[1];
      return {
        name: value("scenario") ?? "",
        // A figure that plays by itself shows no poster.
        posterUs: tag.includes(" paused") ? posterUsIn(value("data-poster")) : undefined,
        parts: stageParts(partsIn(value("parts"), "steps"), layoutIn(value("layout")) ?? "ring"),
      };
    });
}

/** Opens a figure without playing it, and returns its poster. */
export function posterOf(lab: Laboratory, { name, posterUs, parts }: Tag): Stop {
  const { controller } = lab;
  controller.set({ room: { line: "reserved", ends: true } });
  controller.pause();
  controller.host.posterUs = () => posterUs;
  controller.poster.renew();
  controller.wanted.open({ source: name }, undefined);
  lab.drawFrame();
  return stopOf(lab, parts);
}

/** Presses “Step forward” until the figure ends. */
export function stopsOf(
  lab: Laboratory,
  source: Parameters<Laboratory["open"]>[0],
  parts: StageParts = ARRANGEMENTS.ring,
  speed = FIRST_SPEED,
): Stop[] {
  const { controller } = lab;
  const overwrites = new Overwrites();
  controller.set({ room: { line: "reserved", ends: true } });
  controller.pace.speed = speed;
  lab.open(source);
  const stops: Stop[] = [];
  while (!controller.state.hasEnded && stops.length < STOPS_MAX) {
    COMMANDS.stepForward.run(controller);
    for (let frames = 0; frames === 0 || (controller.playing && frames < FRAMES_MAX); frames += 1) {
      lab.drawFrame();
      overwrites.see(controller);
    }
    lab.drawFrame();
    stops.push(stopOf(lab, parts, overwrites));
  }
  return stops;
}

/** Returns the present stop. By default, it is drawn as after a seek. */
export function stopOf(
  { controller }: Laboratory,
  parts: StageParts = ARRANGEMENTS.ring,
  overwrites = new Overwrites(),
): Stop {
  const { run, frame } = controller.shown;
  if (!run || !frame) {
    throw new Error("No figure is open.");
  }
  const setting = { parts, reducedMotion: false };
  const { scene, look } = pictureFor(controller)(controller, run, frame, setting);
  const text = controller.state.line?.text ?? "";
  return { text, scene: { ...scene, overwrites: overwrites.see(controller) }, look, parts };
}

export function drawStop({ text, scene, look, parts }: Stop, width = COLUMN): Drawn {
  const height =
    goodHeightFor(width, scene.replicas.length, parts) - (width === COLUMN ? SECOND_LINE : 0);
  return draw(text.slice(0, 40), { width, height }, parts, scene, look);
}
