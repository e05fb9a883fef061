/** The places of menus, computed for every layout without a browser. */

import { placeMenu, placeNextTo, REACH, tetherOf } from "../../src/cluster/stage/menu/placing.js";
import { LESSON_STYLE } from "../../src/features/guide/stage/style.js";
import {
  type Disc,
  discIn,
  gapBetween,
  type Layout,
  type Rect,
} from "../../src/picture/paint/layout.js";
import { goodHeightFor, heightFor, planStage } from "../../src/picture/paint/layouts/plan.js";
import type { StageParts } from "../../src/picture/paint/look.js";
import { expect, test } from "../cluster.js";

const ALL = { ring: true, logs: true, stores: true };
const PARTS: Record<string, StageParts> = {
  ring: ALL,
  "ring alone": { ...ALL, logs: false },
  rows: { ...ALL, layout: "rows" },
  disk: { ...ALL, layout: "disk" },
  regions: { ...ALL, layout: "regions" },
  lesson: { ...ALL, style: LESSON_STYLE, client: true },
};
const WIDTHS = [360, 784, 1216];

function plan(width: number, height: number, count: number, parts: StageParts): Layout {
  const ids = Array.from({ length: count }, (_, at) => at + 1);
  const groups = [0, 1, 2].map((region) => ids.filter((id) => id % 3 === region));
  return planStage({ width, height }, count, 1, parts, {
    regions: {
      groups,
      client: 0,
      names: [],
      distances: [],
    },
  });
}

function around(layout: Layout, subject: Disc) {
  return { ...layout, subject, logs: layout.logs?.area };
}

/** The sizes of a replica's menu as it opens, under “More”, and in a lesson. */
const SIZES = [
  { w: 204, h: 220 },
  { w: 204, h: 400 },
  { w: 144, h: 140 },
] as const;

/** Returns the replicas, the clients, and the middles of the first replica's links. */
function subjectsIn({ replicas, clients }: Layout): Disc[] {
  const first = replicas[0] as Disc;
  const links = replicas
    .slice(1)
    .map(({ x, y }) => ({ x: (x + first.x) / 2, y: (y + first.y) / 2, r: 8 }));
  return [...replicas, ...clients, ...links];
}

function misplacedIn(layout: Layout): Rect[] {
  return subjectsIn(layout).flatMap((subject) =>
    SIZES.map((size) => placeNextTo(size, around(layout, subject))).filter((box) => {
      const gap = gapBetween(discIn(box), subject);
      return !(
        gap > 4 &&
        gap <= REACH &&
        box.x >= 0 &&
        box.y >= 0 &&
        box.x + box.w <= layout.width
      );
    }),
  );
}

for (const [name, parts] of Object.entries(PARTS)) {
  test(`a box opens next to its subject: ${name}`, () => {
    for (const count of [3, 7]) {
      for (const width of WIDTHS) {
        for (const height of [heightFor(width, count, parts), goodHeightFor(width, count, parts)]) {
          const layout = plan(width, height, count, parts);
          expect(layout.replicas).toHaveLength(count);
          expect(misplacedIn(layout), `${count} in ${width} × ${height}`).toEqual([]);
        }
      }
    }
  });
}

for (const [name, parts] of Object.entries(PARTS)) {
  test(`no menu covers a replica or its subject: ${name}`, () => {
    for (const count of [3, 5, 7]) {
      for (const width of WIDTHS) {
        const layout = plan(width, goodHeightFor(width, count, parts), count, parts);
        // The rows of controls are below the stage.
        const visible = { x: 0, y: 0, w: width, h: layout.height + 240 };
        const covered = subjectsIn(layout).flatMap((subject) => {
          const surroundings = { ...around(layout, subject), logs: undefined, visible };
          const menu = discIn(placeMenu({ w: 204, h: 400, leastH: 220 }, surroundings));
          return [subject, ...layout.replicas].filter((disc) => gapBetween(menu, disc) <= 4);
        });
        expect(covered, `${count} in ${width}`).toEqual([]);
      }
    }
  });
}

test("on a laptop, a replica's variables spare the logs, and touch other replicas at most at their rims", () => {
  const layout = plan(1216, 492, 5, ALL);
  for (const subject of layout.replicas) {
    const menu = placeMenu(SIZES[0], around(layout, subject));
    expect(layout.replicas.filter((disc) => gapBetween(discIn(menu), disc) < -8)).toEqual([]);
    expect(menu.x + menu.w).toBeLessThanOrEqual(layout.logs?.area.x ?? 0);
  }
});

test("a tether ends at its subject's rim, and passes behind other replicas", () => {
  const [between, subject] = [
    { x: 200, y: 50, r: 40 },
    { x: 400, y: 50, r: 40 },
  ];
  const stage = { width: 500, height: 100, subject, replicas: [between, subject] };
  const dots = tetherOf({ x: 0, y: 0, w: 100, h: 100 }, stage);
  expect(dots.at(-1)).toEqual({ x: 352, y: 50 });
  expect(dots.filter(({ x }) => x >= 160 && x <= 240)).toEqual([]);
});
