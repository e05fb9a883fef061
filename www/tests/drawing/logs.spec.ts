/** The logs on the laboratory's stage: which entries are visible, and what their cells and rows say. */

import { COMMANDS } from "../../src/model/commands.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { planStage } from "../../src/picture/paint/layouts/plan.js";
import { Painter } from "../../src/picture/paint/painter.js";
import { expect } from "../cluster.js";
import { inkOf, isIn, isText, middleOf } from "../geometry/ink.js";
import { ARRANGEMENTS, type Drawn, draw, THEME } from "../geometry/pictures.js";
import { DEJAVU } from "../geometry/ruler.js";
import { test } from "../laboratory/model.js";
import { BESIDE_PANEL, drawStage, entryNames } from "./laboratory-stage.js";
import { stopOf } from "./stops.js";

function cellOf({ grid }: Drawn, replica: number, index: number) {
  const cell = grid?.cell(replica, index);
  if (!cell) {
    throw new Error(`Entry ${index} of R${replica} is not in sight.`);
  }
  return cell;
}

/** Returns the colour that fills an entry, which is that of its term. */
function colourOf(drawn: Drawn, replica: number, index: number): string | undefined {
  const cell = cellOf(drawn, replica, index);
  const fills = drawn.inks.flatMap(({ mark, box }) =>
    mark.kind === "shape" && mark.fill && box.h > cell.h / 2 && isIn(middleOf(cell), box)
      ? mark.fill
      : [],
  );
  return fills.at(-1);
}

test("where the logs part is in sight all the time, and the repair too", ({ lab }) => {
  lab.open("diverging-log", 1_250_000);
  for (const us of [1_690_000, 1_770_000, 2_100_000, 2_490_000, 2_560_000]) {
    lab.goTo(us);
    const drawn = drawStage(lab);
    // Index 21 is the first that differs, and 20 the last that is equal.
    expect(colourOf(drawn, 1, 20), `${us}`).toBe(colourOf(drawn, 2, 20));
    expect(colourOf(drawn, 1, 21), `${us}`).not.toBe(colourOf(drawn, 2, 21));
    const last = Math.max(...lab.view.replicas.map(({ log }) => log.last_index));
    expect(drawn.grid?.cell(3, last), `${us}`).toBeDefined();
  }
  lab.goTo(2_600_000);
  // The logs no longer differ, so the columns have moved on.
  const { scene, look } = stopOf(lab);
  const window = { first: 20, zoom: 1, row: 0 };
  const drawn = draw("pinned", BESIDE_PANEL, ARRANGEMENTS.ring, scene, { ...look, window });
  expect(colourOf(drawn, 1, 21)).toBe(colourOf(drawn, 2, 21));
});

test("among the narrowest entries, no text is too small", ({ lab }) => {
  lab.open("leader-crash", 4_000_000);
  const before = drawStage(lab).grid?.columns ?? Infinity;
  for (let presses = 0; presses < 4; presses += 1) {
    COMMANDS.narrowerEntries.run(lab.controller);
  }
  const { grid, texts } = drawStage(lab);
  expect(grid?.columns).toBeGreaterThan(1.5 * before);
  const sizes = texts.map(({ mark }) => mark.size);
  expect(sizes.length).toBeGreaterThan(10);
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(11);
});

test("a cell says what its entry holds, in another branch too, as long as it is wide enough", ({
  lab,
}) => {
  const times = (text: string) => {
    const { texts, grid } = drawStage(lab);
    return texts.filter(
      ({ mark, box }) =>
        mark.text === text && grid?.rows.some(({ strip }) => isIn(middleOf(box), strip)),
    ).length;
  };
  lab.open("first-election");
  // The second request is made at an earlier moment than the first.
  for (const [value, us] of [
    ["1", 900_000],
    ["2", 850_000],
  ] as const) {
    lab.goTo(us);
    lab.apply({ request: { operation: { put: { key: "x", value } } } });
    lab.goTo(1_200_000);
    expect(times(`x = ${value}`)).toBe(5);
  }
  expect(times("x = 1")).toBe(0);
  expect(times("no-op")).toBe(5);
  expect(entryNames(lab)).toContainEqual(expect.stringMatching(/^Entry 2 of R1, .*: x=2$/));
  lab.controller.logs.zoom(0.5);
  expect(times("x = 2")).toBe(0);
});

test("while the leader is inspected, a dot marks each follower's match index", ({ lab }) => {
  lab.open("leader-crash", 900_000);
  const { leader = 0 } = lab.view;
  lab.controller.selection.inspect({ kind: "replica", id: leader });
  const drawn = drawStage(lab);
  const dots = drawn.inks.filter(
    ({ mark }) =>
      mark.kind === "shape" && mark.outline.kind === "circle" && mark.fill === THEME.ink,
  );
  const marked = lab.simulation.replica(leader, 0).followers.map(({ id, match_index }) => {
    const { x, y, w, h } = cellOf(drawn, id, match_index);
    const corner = { x: x + w - 10, y: y + h - 5, w: 10, h: 12 };
    return dots.some(({ box }) => isIn(middleOf(box), corner));
  });
  expect(marked).toEqual([true, true, true, true]);
});

test("the logs of a crowd share rows, which stay as they are while requests come", ({ lab }) => {
  const { controller } = lab;
  // One painter draws all frames, as on the stage.
  const painter = new Painter();
  const rows = () => {
    lab.awaitSeek();
    const { scene, look, parts } = stopOf(lab);
    const layout = planStage(BESIDE_PANEL, scene.replicas.length, scene.clients.length, parts);
    const back = new SketchBrush(DEJAVU, THEME);
    const { grid } = painter.paint(back, new SketchBrush(DEJAVU, THEME), { scene, look, layout });
    return inkOf(back.sketch(layout.width, layout.height))
      .filter(isText)
      .filter(({ box }) => grid?.rows.some((row) => isIn(middleOf(box), row.box)))
      .map(({ mark }) => mark.text)
      .filter((text) => /^(R\d+|\d+ (in sync|crashed|behind))$/.test(text));
  };
  const workload = { clients: 8, operations_per_second: 500, reads: 0, keys: 20 } as const;
  lab.open({ replicas: 51, seed: 3, workload }, 1_500_000);
  const { leader } = lab.view;
  const calm = [`R${leader}`, "50 in sync"];
  expect(rows()).toEqual(calm);
  controller.speed = 0.1;
  controller.play();
  for (let frame = 0; frame < 15; frame += 1) {
    expect(rows()).toEqual(calm);
  }
  controller.pause();

  // The inspected replica and the diverging replicas get their own rows.
  const [watched = 0, ...crashed] = [2, 3, 4, 5].filter((id) => id !== leader);
  for (const replica of crashed.slice(0, 2)) {
    lab.apply({ crash: { replica } });
  }
  controller.selection.inspect({ kind: "replica", id: watched });
  expect(rows()).toEqual([`R${leader}`, `R${watched}`, "47 in sync", "2 crashed"]);

  // Screen readers get the same grouping.
  expect(entryNames(lab)).toContainEqual(
    expect.stringMatching(/^Entry \d+ of R.* to R51, term \d+: \d+ of 47 have it, /),
  );
});
