/** Each client that the user has used keeps its answer in the picture, in every layout and size. */
import { expect, test } from "@playwright/test";
import type { Simulation } from "../../pkg/raftarium.js";
import { LESSON_STYLE } from "../../src/features/guide/stage/style.js";
import { sceneNow } from "../../src/model/describe/simulated.js";
import { hit } from "../../src/picture/paint/hit.js";
import { boxAround, gapBetween, seatOfClient } from "../../src/picture/paint/layout.js";
import { isIn, middleOf } from "./ink.js";
import { illegible } from "./legibility.js";
import { runFor, started } from "./moments.js";
import { ARRANGEMENTS, type Drawn, expectNoFaults, inEverySize, stagesAt } from "./pictures.js";

const { ring, rows, disk, regions } = ARRANGEMENTS;
const LAYOUTS = {
  ring,
  rows,
  disk,
  regions,
  "lesson's ring": { ...ring, logs: false, style: LESSON_STYLE },
  "lesson's logs": { ...ring, style: LESSON_STYLE },
};

/** Sends this many puts from further clients at once. The second goes to a follower, and is not confirmed. */
function afterPuts(count: number): Simulation {
  const world = runFor(started({ replicas: 5 }), 500_000);
  for (let value = 1; value <= count; value += 1) {
    const operation = { put: { key: "x", value: String(value) } };
    const to = value === 2 ? "follower" : "leader";
    world.apply({ request: { operation, to, new_client: true } });
  }
  return runFor(world, 3_000_000);
}

function* faultsIn(drawn: Drawn) {
  const { scene, layout, texts } = drawn;
  const used = scene.clients.filter(({ usedAt }) => usedAt);
  for (const { id, state } of used) {
    const seat = seatOfClient(layout, id);
    const shown = texts.filter((ink) => seat && isIn(middleOf(ink.box), boxAround(seat)));
    if (
      !seat ||
      !shown.some(({ mark }) => mark.text.startsWith(state?.kind === "done" ? "✓" : "✕"))
    ) {
      yield `C${id} does not show its answer`;
    } else if (
      [...layout.replicas, ...layout.clients].some((it) => it !== seat && gapBetween(it, seat) < 0)
    ) {
      yield `C${id} overlaps another place`;
    } else if (
      JSON.stringify(hit(drawn, seat.x, seat.y)) !== JSON.stringify({ kind: "client", id })
    ) {
      yield `a press misses C${id}`;
    } else if (id === used.at(-1)?.id && !seat.halfWidth) {
      yield "the newest client has no card";
    }
  }
}

for (const [turn, count] of [1, 3, 10].entries()) {
  test(`${count} further clients keep their answers`, { tag: "@wide" }, () => {
    const scene = {
      ...sceneNow(afterPuts(count)),
      messages: [],
      regions: {
        groups: [[1, 2], [3, 4], [5]],
        client: 1,
        names: ["A", "B", "C"],
        distances: ["9 ms", "9 ms"],
      },
    };
    expect(scene.clients.filter(({ usedAt }) => usedAt)).toHaveLength(count);
    for (const [at, [name, parts]] of Object.entries(LAYOUTS).entries()) {
      expectNoFaults(inEverySize(name, parts, scene, {}, stagesAt(turn + at)), (drawn) => [
        ...faultsIn(drawn),
        ...illegible(drawn),
      ]);
    }
  });
}
