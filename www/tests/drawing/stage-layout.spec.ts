/** The stage's plan, without a browser: for every cluster and many sizes nothing overlaps. */
import { expect, test } from "@playwright/test";
import { type Disc, NAMED_INSIDE, planStage } from "../../src/stage/paint/layout.js";
import { planSubject } from "../../src/stage/paint/lesson/layouts.js";

const SIZES = [
  [340, 420],
  [340, 600],
  [360, 900],
  [600, 500],
  [768, 1000],
  [850, 430],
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
        const plan = planStage(width, height, replicas, clients);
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
    const shown = { ring: true, logs: true, stores: false, round: true, layout: "rows" } as const;
    const { evidence, replicas } = planSubject({ width, height, count: 3 }, 1, shown, undefined);
    const left = Math.min(...replicas.map(({ x, r }) => x - r));
    expect(evidence?.map(({ x, w }) => x >= 0 && x + w <= left)).toEqual([true, true, true]);
  });

  test(`the tables stay on the canvas of ${width} × ${height}`, () => {
    const boxes = REPLICAS.flatMap((replicas) => {
      const { logs, stores } = planStage(width, height, replicas, 3);
      const cells = logs && { ...logs.area, w: logs.labelWidth + logs.columns * logs.cellWidth };
      return [logs?.area, cells, stores].flatMap((box) => (box ? [{ ...box, replicas }] : []));
    });
    expect(boxes.length).toBeGreaterThan(0);
    const isOnCanvas = ({ x, y, w, h }: (typeof boxes)[number]) =>
      x >= 0 && y >= 0 && x + w <= width && y + h <= height;
    expect(boxes.filter((box) => !isOnCanvas(box))).toEqual([]);
  });
}

test("the cluster that everyone starts with has its logs and stores beside it", () => {
  for (const [width, height] of SIZES) {
    const plan = planStage(width, height, 5, 3);
    // There are fewer columns where cells are wide enough to show their entries' contents.
    const { columns = 0, cellWidth = 0 } = plan.logs ?? {};
    expect(columns, `${width} × ${height}`).toBeGreaterThanOrEqual(
      cellWidth >= 45 || width < 400 ? 6 : 10,
    );
    // If logs and stores do not both fit, the logs take priority.
    expect(plan.stores?.columns ?? 0, `${width} × ${height}`).toBeGreaterThanOrEqual(
      height < 430 ? 0 : 2,
    );
  }
});

test("on a phone each replica of a small cluster has its name in it", () => {
  for (const replicas of [1, 2, 3, 4, 5]) {
    for (const clients of [1, 3, 5]) {
      const { r = 0 } = planStage(344, 420, replicas, clients).replicas[0] ?? {};
      expect(r, `${replicas} replicas, ${clients} clients`).toBeGreaterThanOrEqual(NAMED_INSIDE);
    }
  }
});

test("the logs are there wherever there is room for both tables", () => {
  for (const width of [304, 344]) {
    for (let height = 360; height < 700; height += 10) {
      expect(planStage(width, height, 5, 3).logs, `${width} × ${height}`).toBeDefined();
    }
  }
});

test("nothing moves but when replicas or clients come and go", () => {
  expect(planStage(850, 560, 5, 3)).toEqual(planStage(850, 560, 5, 3));
});

function inside({ x, y, r }: Disc, width: number, height: number): boolean {
  return x - r >= 0 && x + r <= width && y - r >= 0 && y + r <= height;
}

/**
 * True if two discs do not overlap. Clients are squares, but their corners are far from any
 * replica.
 */
function apart(a: Disc, b: Disc): boolean {
  return Math.hypot(a.x - b.x, a.y - b.y) > a.r + b.r + 1;
}
