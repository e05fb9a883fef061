/** The places of menus, computed for every layout without a browser. */

import {
  gutterOf,
  placeMenu,
  placeNextTo,
  tetherOf,
} from "../../src/cluster/stage/menu/placing.js";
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
const WIDTHS = [360, 390, 560, 700, 784, 1050, 1216, 1920];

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
  return { ...layout, subject, gutter: gutterOf(layout, 1) };
}

/** Returns the sizes of a replica's menu, as it opens and under “More”. */
function menusAt(width: number) {
  const w = Math.min(400, width - 8);
  return [
    { column: { w: 184, h: 270 }, row: { w, h: 160 } },
    { column: { w: 184, h: 540, leastH: 280 }, row: { w, h: 400, leastH: 230 } },
  ] as const;
}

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
    [
      ...menusAt(layout.width).map((sizes) => placeMenu(sizes, around(layout, subject))),
      placeNextTo({ w: 144, h: 140 }, around(layout, subject)),
    ].filter((box) => {
      const isClear = [subject, ...layout.replicas].every(
        (disc) => gapBetween(discIn(box), disc) > 4,
      );
      return !(isClear && box.x >= 0 && box.y >= 0 && box.x + box.w <= layout.width);
    }),
  );
}

for (const [name, parts] of Object.entries(PARTS)) {
  test(`no menu covers a replica or its subject: ${name}`, () => {
    for (const count of [3, 5, 7]) {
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

test("a menu opens in the gutter, or else over the logs, or on a phone below the ring", () => {
  const cases: [Layout, (menu: Rect, disc: Disc) => boolean][] = [
    [plan(1216, 492, 5, ALL), ({ x, w }, disc) => x + w < disc.x - disc.r],
    [plan(784, 440, 5, ALL), ({ x }, disc) => x > disc.x + disc.r],
    [plan(374, 536, 5, ALL), ({ y }, disc) => y > disc.y + disc.r],
  ];
  for (const [layout, isOnItsSide] of cases) {
    for (const subject of layout.replicas) {
      const menu = placeMenu(menusAt(layout.width)[0], around(layout, subject));
      expect(layout.replicas.filter((disc) => !isOnItsSide(menu, disc))).toEqual([]);
      expect(menu.y + menu.h).toBeLessThan(layout.height);
    }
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
