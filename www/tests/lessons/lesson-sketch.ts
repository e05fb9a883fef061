/** Draws a lesson's stage as data, so that the checks of `../geometry` apply to it. */
import { StepLink } from "../../src/features/guide/stage/step-link.js";
import { LESSON_STYLE, stepParts } from "../../src/features/guide/stage/style.js";
import { boxAround, contains, type Size } from "../../src/picture/paint/layout.js";
import { evidenceOf } from "../../src/picture/scene/harm.js";
import { Spotlight } from "../../src/picture/scene/spotlight.js";
import { type Cluster, call } from "../cluster.js";
import { isText } from "../geometry/ink.js";
import { illegible } from "../geometry/legibility.js";
import { type Drawn, draw } from "../geometry/pictures.js";
import type { Learner } from "./learner.js";

/** The stages of a phone and of a laptop. */
export const PHONE = { width: 374, height: 440 };
export const LAPTOP = { width: 870, height: 740 };

/** Draws the shown step in Node, in each of some sizes. Returns no picture if the stage is hidden. */
export function picturesOf(learner: Learner, name: string, sizes: readonly Size[]): Drawn[] {
  const { controller, guide, state } = learner;
  const { run, frame } = controller;
  if (!run || !frame || guide.school.hidesStageAt(state)) {
    return [];
  }
  const parts = stepParts(state);
  const setting = { parts, reducedMotion: true };
  const { scene, look } = new StepLink(controller).describe(controller, run, frame, setting);
  return sizes.map((size) => draw(name, size, parts, scene, look));
}

/** Draws the shown step in Node. Throws if the stage is hidden. */
export function pictureOf(learner: Learner, size = LAPTOP): Drawn {
  const [drawn] = picturesOf(learner, "lesson", [size]);
  if (!drawn) {
    throw new Error("The step shows no stage.");
  }
  return drawn;
}

export function textsOn({ texts }: Drawn): string[] {
  return texts.map(({ mark }) => mark.text);
}

/** Returns the last frame in a browser, or `undefined` if the stage is hidden. */
export async function sketchOf(cluster: Cluster): Promise<Drawn | undefined> {
  const json = await call(cluster, ({ shadowRoot }) => {
    const stage = shadowRoot?.querySelector("raft-stage");
    const { scene, look, layout } = stage?.drawing ?? {};
    return stage?.clientWidth
      ? JSON.stringify({
          scene,
          look,
          size: { width: layout?.width, height: layout?.height },
          parts: stage.shown,
        })
      : undefined;
  });
  if (json === undefined) {
    return undefined;
  }
  const { scene, look, size, parts } = JSON.parse(json);
  // JSON has dropped the functions of the spotlight and the style.
  const spotlight = new Spotlight(look.spotlight.about, look.spotlight.strength);
  return draw("lesson", size, { ...parts, style: LESSON_STYLE }, scene, { ...look, spotlight });
}

/** Returns the illegible texts, except those that are struck out or replaced on purpose. */
export function illegibleIn(drawn: Drawn): string[] {
  const {
    scene: { harm, facts },
    layout,
    grid,
  } = drawn;
  const torn = harm?.lost && layout.clients[harm.lost.client - 1];
  const skipped = facts?.cells.filter(({ isSkipped }) => isSkipped) ?? [];
  const underChips = harm && harm.wrong?.replica === harm.against?.replica ? evidenceOf(harm) : [];
  const exempt = [...skipped, ...underChips]
    .flatMap(({ replica, index = 0 }) => grid?.cell(replica, index) ?? [])
    .concat(torn ? boxAround(torn) : []);
  const inks = drawn.inks.filter(
    (ink) =>
      !isText(ink) ||
      !exempt.some((box) => contains(box, ink.box.x + ink.box.w / 2, ink.box.y + ink.box.h / 2)),
  );
  return illegible({ ...drawn, inks });
}
