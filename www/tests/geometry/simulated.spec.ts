/** The pictures of real runs, for each size of cluster, each arrangement and each size of stage. */

import { test } from "@playwright/test";
import type { Simulation } from "../../pkg/raftarium.js";
import { currentLanguage, ENGLISH } from "../../src/base/text/language.js";
import { entryReader, sceneOf } from "../../src/model/describe/simulated.js";
import { DetailCache } from "../../src/model/world/detail-cache.js";
import type { StageParts } from "../../src/picture/paint/look.js";
import type { Regions } from "../../src/picture/scene/scene.js";
import { EVERY_SIZE } from "../wide.js";
import { illegible } from "./legibility.js";
import { MOMENTS, OVERLONG } from "./moments.js";
import { ARRANGEMENTS, expectNoFaults, inBothLanguages, inEverySize, STAGES } from "./pictures.js";
import { stateOf } from "./state.js";
import { untrue } from "./truth.js";

/**
 * The default ring is drawn in every size at every moment. To save time, the other arrangements
 * take the sizes in turns, unless `RAFTARIUM_EVERY_SIZE` is set.
 */
const STRIDE = { layout: 2, subset: 4 };
/** A crowd is a ring in every layout. */
const OF_A_CROWD = { ring: ARRANGEMENTS.ring, "logs alone": ARRANGEMENTS["logs alone"] };

for (const [turn, [moment, reach]] of Object.entries(MOMENTS).entries()) {
  test(
    `${moment}: every text is legible, and the picture equals the state`,
    { tag: "@wide" },
    inBothLanguages(() => {
      // Each language takes the sizes of cluster in turns.
      const taken = (turn + (currentLanguage() === ENGLISH ? 1 : 3)) % 4;
      for (const count of [3, 5, 7, 51].filter((_, at) => EVERY_SIZE || at === taken)) {
        const world = reach(count);
        const state = stateOf(world);
        const pictures = Object.entries(count === 51 ? OF_A_CROWD : ARRANGEMENTS).flatMap(
          ([name, parts]) => picturesOf(world, name, parts, turn + (count - 1) / 2),
        );
        expectNoFaults(pictures, (drawn) => [
          ...illegible(drawn, OVERLONG),
          ...untrue(drawn, state),
        ]);
        world.free();
      }
    }),
  );
}

function picturesOf(world: Simulation, name: string, parts: StageParts, turn: number) {
  const stride = name === "ring" ? 1 : parts.layout ? STRIDE.layout : STRIDE.subset;
  const stages = STAGES.filter((_, at) => EVERY_SIZE || (at + turn) % stride === 0);
  const details = new DetailCache((look) => look(world));
  const view = world.view();
  const frame = { view, messages: world.messages(), nowUs: world.nowUs, recent: [] };
  const regions =
    parts.layout === "regions" ? threeRegions(view.replicas.map(({ id }) => id)) : undefined;
  const look = {
    readEntries: entryReader(view, details),
    hidesIdleLinks: parts.layout !== undefined,
  };
  return inEverySize(
    name,
    parts,
    { ...sceneOf(frame, details, { parts, comparesStores: true }), regions },
    look,
    stages,
  );
}

function threeRegions(ids: readonly number[]): Regions {
  return {
    groups: [0, 1, 2].map((region) =>
      ids.filter((id) => Math.floor((3 * (id - 1)) / ids.length) === region),
    ),
    client: 0,
    names: ["Region 1", "Region 2", "Region 3"],
    distances: ["40 ms", "120 ms"],
  };
}
