/** The signs of a harm leave every text legible, in each arrangement and size. */
import { test } from "@playwright/test";
import type { Harm } from "../../src/picture/scene/harm.js";
import { illegible } from "./legibility.js";
import { MOMENTS, sceneNow } from "./moments.js";
import {
  ARRANGEMENTS,
  expectNoFaults,
  inBothLanguages,
  inEverySize,
  STAGES,
  stagesAt,
} from "./pictures.js";

const HARM: Harm = {
  kind: "committed_lost",
  wrong: { replica: 3, caption: "new leader has", text: "no x = 1", index: 2 },
  against: { replica: 1, caption: "committed", text: "x = 1", index: 2 },
};

test(
  "the stamp and the evidence of a harm cover no text",
  { tag: "@wide" },
  inBothLanguages(() => {
    for (const count of [3, 5, 7]) {
      const partition = sceneNow(MOMENTS["a partition"](count));
      // The lowest stage has room for evidence only among five replicas.
      const stages = STAGES.filter(({ height }) => count <= 5 || height !== 200);
      for (const replica of [2, 3]) {
        const harm = { ...HARM, wrong: HARM.wrong && { ...HARM.wrong, replica } };
        const scene = { ...partition, harm };
        const pictures = (["ring", "rows", "disk", "logs alone"] as const).flatMap((name, at) =>
          inEverySize(name, ARRANGEMENTS[name], scene, {}, stagesAt(count + replica + at, stages)),
        );
        expectNoFaults(pictures, illegible);
      }
    }
  }),
);
