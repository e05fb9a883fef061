/** Draws scenes in every arrangement and size, and reports the faults that a check finds in them. */
import { writeFileSync } from "node:fs";
import { env } from "node:process";
import { expect, test } from "@playwright/test";
import { currentLanguage, ENGLISH } from "../../src/base/text/language.js";
import { defaultTheme } from "../../src/picture/canvas/palette.js";
import type { Sketch, Text } from "../../src/picture/canvas/sketch.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { svgText } from "../../src/picture/canvas/svg.js";
import type { Drawing } from "../../src/picture/paint/drawing.js";
import type { Size } from "../../src/picture/paint/layout.js";
import { goodHeightFor, heightFor } from "../../src/picture/paint/layouts/plan.js";
import type { Look, StageParts } from "../../src/picture/paint/look.js";
import { paintStill } from "../../src/picture/paint/painter.js";
import type { Scene } from "../../src/picture/scene/scene.js";
import { CHINESE, inLanguage } from "../languages.js";
import { EVERY_SIZE } from "../wide.js";
import { type Ink, inkOf, isText } from "./ink.js";
import { DEJAVU } from "./ruler.js";

export const THEME = defaultTheme("light");

const ALL = { ring: true, logs: true, stores: true };
export const ARRANGEMENTS = {
  ring: ALL,
  rows: { ...ALL, layout: "rows" },
  disk: { ...ALL, layout: "disk" },
  regions: { ...ALL, logs: false, layout: "regions" },
  "ring and logs": { ...ALL, stores: false },
  "ring and stores": { ...ALL, logs: false },
  "logs and stores": { ...ALL, ring: false },
  "ring alone": { ring: true, logs: false, stores: false },
  "logs alone": { ring: false, logs: true, stores: false },
  "stores alone": { ring: false, logs: false, stores: true },
} satisfies Record<string, StageParts>;

/**
 * The stages in windows from 360 to 1920 pixels, less the element's margins. A height is that of a
 * phone's frame, the default frame or the laboratory. The others have a figure's natural height.
 */
export const STAGES: readonly { width: number; height?: number }[] = [
  { width: 344 },
  { width: 374, height: 498 },
  { width: 540 },
  { width: 604 },
  { width: 684 },
  { width: 784, height: 422 },
  { width: 1216, height: 446 },
  { width: 1904 },
  // The laboratory in windows of 844×390 and 853×480. From 1280×720 up, it scales the stage of 1216×446.
  { width: 830, height: 200 },
  { width: 837, height: 290 },
];

/** Returns every third stage; `turn` chooses which third. A test that calls this needs the tag `@wide`. */
export function stagesAt(turn: number, stages = STAGES): typeof STAGES {
  return stages.filter((_, at) => EVERY_SIZE || (at + turn) % 3 === 0);
}

/** A failure lists this many faults, unless `RAFTARIUM_FAULTS` asks for more. */
const LISTED = Number(env.RAFTARIUM_FAULTS ?? 12);

export interface Drawn extends Drawing {
  readonly name: string;
  readonly parts: StageParts;
  readonly sketch: Sketch;
  readonly inks: readonly Ink[];
  readonly texts: readonly Ink<Text>[];
}

export function draw(
  name: string,
  size: Size,
  parts: StageParts,
  scene: Scene,
  look: Look = {},
  theme = THEME,
): Drawn {
  const brush = new SketchBrush(DEJAVU, theme);
  const drawing = paintStill(brush, size, parts, scene, look);
  const sketch = brush.sketch(size.width, size.height);
  const fullName = `${scene.replicas.length} replicas, ${name}, ${size.width}x${size.height}, ${currentLanguage().code}`;
  const inks = inkOf(sketch);
  const texts = inks.filter(isText).filter(({ mark }) => mark.text !== "");
  return { ...drawing, name: fullName, parts, sketch, inks, texts };
}

export function inEverySize(
  name: string,
  parts: StageParts,
  scene: Scene,
  look: Look = {},
  stages = STAGES,
): Drawn[] {
  const count = scene.replicas.length;
  return stages.map(({ width, height = goodHeightFor(width, count, parts) }) =>
    draw(
      name,
      { width, height: Math.max(height, heightFor(width, count, parts)) },
      parts,
      scene,
      look,
    ),
  );
}

/** Fails the test if `check` finds a fault, and saves the listed pictures as SVG among the test's results. */
export function expectNoFaults(
  pictures: readonly Drawn[],
  check: (drawn: Drawn) => string[],
): void {
  const faults = pictures.flatMap((drawn) => check(drawn).map((fault) => ({ drawn, fault })));
  const listed = faults.slice(0, LISTED);
  for (const { name, sketch } of new Set(listed.map(({ drawn }) => drawn))) {
    writeFileSync(
      test.info().outputPath(`${name.replaceAll(/\W+/g, "-")}.svg`),
      svgText(sketch, name),
    );
  }
  const lines = listed.map(({ drawn, fault }) => `${drawn.name}: ${fault}`);
  expect
    .soft(faults.length, [`The pictures are in ${test.info().outputDir}`, ...lines].join("\n"))
    .toBe(0);
}

/** Makes the body of a test that runs in English and in Chinese. An untranslated text stays English. */
export function inBothLanguages(body: () => void) {
  return async () => {
    for (const language of [ENGLISH, CHINESE]) {
      await inLanguage(language, body);
    }
  };
}
