/** Draws a moment as a still picture, with the stage's own scene, layout and painters. */
import words from "../../../src/text/en/stage.json" with { type: "json" };
import { defaultTheme } from "../canvas/palette.js";
import { SketchBrush } from "../canvas/sketch-brush.js";
import { svgText } from "../canvas/svg.js";
import type { Frame } from "../core/session.js";
import type { DetailCache } from "../core/world/detail-cache.js";
import { seconds } from "../text/names.js";
import { say } from "../text/say.js";
import { goodHeightFor } from "./paint/layouts/plan.js";
import { paintStill } from "./paint/painter.js";
import { entryReader, sceneOf } from "./scene/simulated.js";

/** The width of a column of text. */
const WIDTH = 700;
const PARTS = { ring: true, logs: true, stores: true };

/** Returns the moment as the text of an SVG file. */
export function pictureOf(frame: Frame, details: DetailCache, title: string): string {
  const ruler = document.createElement("canvas").getContext("2d");
  if (!ruler) {
    return "";
  }
  const scene = sceneOf(frame, details);
  const height = goodHeightFor(WIDTH, scene.replicas.length, PARTS);
  const brush = new SketchBrush(ruler, defaultTheme("light"));
  const look = { readEntries: entryReader(frame.view, details) };
  paintStill(brush, { width: WIDTH, height }, PARTS, scene, look);
  const time = seconds(frame.view.now_us);
  const caption = say(words.picture_of, { title: title || words.a_cluster, time });
  return svgText(brush.sketch(WIDTH, height), caption);
}
