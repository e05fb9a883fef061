/** The stage's plan, without a browser: for every cluster and many sizes nothing overlaps. */

import { expect, test } from "@playwright/test";
import { LESSON_STYLE } from "../../src/features/guide/stage/style.js";
import { boxAround, type Disc, gapBetween, NAMED_INSIDE } from "../../src/picture/paint/layout.js";
import { heightFor, planStage } from "../../src/picture/paint/layouts/plan.js";
import { EVERY_SIZE } from "../wide.js";

const ALL = { ring: true, logs: true, stores: true };

const SIZES = [
  [340, 420],
  [340, 600],
  [360, 900],
  [600, 500],
  [768, 1000],
  [830, 290],
  [850, 430],
  [1216, 446],
  [1280, 500],
  [1280, 800],
  [2000, 700],
] as const;
const CLIENTS = [1, 3, 17, 65];
const REPLICAS = Array.from({ length: 51 }, (_, place) => place + 1);

for (const [width, height] of SIZES) {
  test(`nothing overlaps on ${width} × ${height}`, () => {
    // Collect the faults for one `expect`, which takes longer than planning a stage.
    const found: string[] = [];
    for (const replicas of REPLICAS) {
      for (const clients of CLIENTS) {
        const plan = planStage({ width, height }, replicas, clients, ALL);
        const discs = [...plan.replicas, ...plan.clients];
        const faults = discs.flatMap((disc, at) => [
          ...(inside(disc, width, height) ? [] : [`${at} is outside`]),
          ...discs
            .slice(at + 1)
            .flatMap((other, after) =>
              apart(disc, other) ? [] : [`${at} lies on ${at + 1 + after}`],
            ),
        ]);
        if (plan.replicas.length !== replicas || plan.clients.length !== clients) {
          faults.push("the number of discs is wrong");
        }
        found.push(...faults.map((fault) => `${replicas} replicas, ${clients} clients: ${fault}`));
      }
    }
    expect(found).toEqual([]);
  });

  test(`in rows on ${width} × ${height}, a harm's evidence covers no replica, log or store`, () => {
    const shown = { ...ALL, style: LESSON_STYLE, layout: "rows" } as const;
    const { evidence, replicas } = planStage({ width, height }, 3, 1, shown);
    const left = Math.min(...replicas.map(({ x, r }) => x - r));
    expect(evidence?.map(({ x, w }) => x >= 0 && x + w <= left)).toEqual([true, true, true]);
  });

  test(`the tables stay on the canvas of ${width} × ${height}`, () => {
    const boxes = REPLICAS.flatMap((replicas) => {
      const { logs, stores } = planStage({ width, height }, replicas, 3, ALL);
      return [logs?.area, logs?.footer, stores].flatMap((box) =>
        box ? [{ ...box, replicas }] : [],
      );
    });
    expect(boxes.length).toBeGreaterThan(0);
    const isOnCanvas = ({ x, y, w, h }: (typeof boxes)[number]) =>
      x >= 0 && y >= 0 && x + w <= width && y + h <= height;
    expect(boxes.filter((box) => !isOnCanvas(box))).toEqual([]);
  });
}

test("five discs are 80 px wide and hold their stores: in the frame, a text column and on a phone", () => {
  for (const [width, height] of [
    [784, 422],
    [684, 400],
    [374, 498],
    [358, 520],
  ] as const) {
    const { replicas, hasStoresInDiscs, logs } = planStage({ width, height }, 5, 3, ALL);
    expect(Math.min(...replicas.map(({ r }) => 2 * r)), `${width}`).toBeGreaterThanOrEqual(80);
    expect([hasStoresInDiscs, logs?.rows], `${width}`).toEqual([true, 5]);
  }
});

test("on a phone each replica of a small cluster has its name in it", () => {
  for (const replicas of [1, 2, 3, 4, 5]) {
    for (const clients of [1, 3, 5]) {
      const { r = 0 } =
        planStage({ width: 344, height: 420 }, replicas, clients, ALL).replicas[0] ?? {};
      expect(r, `${replicas} replicas, ${clients} clients`).toBeGreaterThanOrEqual(NAMED_INSIDE);
    }
  }
});

test("from its least height on, a stage has its logs and its stores", { tag: "@wide" }, () => {
  const stride = EVERY_SIZE ? 1 : 23;
  const lacking: string[] = [];
  for (const width of [304, 344, 599, 600, 784, 1216]) {
    for (const count of [1, 3, 5, 7, 9, 10, 51]) {
      for (let height = heightFor(width, count, ALL); height < 900; height += stride) {
        const { logs, hasStoresInDiscs, storeBoxes, stores } = planStage(
          { width, height },
          count,
          3,
          ALL,
        );
        if (!logs || !(hasStoresInDiscs || storeBoxes || stores)) {
          lacking.push(`${count} on ${width} × ${height}`);
        }
      }
    }
  }
  expect(lacking).toEqual([]);
});

function inside(disc: Disc, width: number, height: number): boolean {
  const { x, y, w, h } = boxAround(disc);
  return x >= 0 && x + w <= width && y >= 0 && y + h <= height;
}

/** True if two items do not overlap. A client's square counts as a disc. */
function apart(a: Disc, b: Disc): boolean {
  if (a.halfWidth || b.halfWidth) {
    return (a.halfWidth ? gapBetween(a, b) : gapBetween(b, a)) > 1;
  }
  return Math.hypot(a.x - b.x, a.y - b.y) > a.r + b.r + 1;
}
