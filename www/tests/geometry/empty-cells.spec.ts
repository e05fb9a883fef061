/** Empty cells show where a log ends, and timers show their term. */
import { expect, test } from "@playwright/test";
import { contrast, mix } from "../../src/picture/canvas/colour.js";
import { defaultTheme, termPaint } from "../../src/picture/canvas/palette.js";
import type { Log, Replica, Scene } from "../../src/picture/scene/scene.js";
import { isIn, middleOf, rgbOf } from "./ink.js";
import { ARRANGEMENTS, type Drawn, draw, inEverySize, THEME } from "./pictures.js";

function sceneWith(states: Partial<Replica>[]): Scene {
  const replicas = states.map(
    (state, at): Replica => ({ id: at + 1, name: `R${at + 1}`, status: "running", ...state }),
  );
  return { replicas, clients: [], messages: [], cuts: [] };
}

function logOf(last: number): Log {
  return { last, entries: Array.from({ length: last }, () => ({ term: 1, command: "x=1" })) };
}

/** Returns the boxes of the unfilled outlines in a replica's row. */
function emptyCells({ inks, grid }: Drawn, id: number) {
  const strip = grid?.rowOf(id)?.strip;
  return inks
    .filter(({ mark }) => mark.kind === "shape" && !mark.fill && mark.outline.kind === "box")
    .map(({ box }) => box)
    .filter((box) => strip && isIn(middleOf(box), strip));
}

test("empty cells reach from the end of each known log across its row", () => {
  for (const lengths of [
    [0, 0],
    [1, 0],
    [4, 2],
  ]) {
    const scene = sceneWith([...lengths.map((last) => ({ log: logOf(last) })), {}]);
    for (const drawn of inEverySize("empty cells", ARRANGEMENTS.ring, scene)) {
      expect(emptyCells(drawn, 3), drawn.name).toEqual([]);
      for (const [at, last] of lengths.entries()) {
        const { x = 0, w = 0 } = drawn.grid?.rowOf(at + 1)?.strip ?? {};
        const entry = drawn.grid?.cell(at + 1, last);
        const empty = emptyCells(drawn, at + 1);
        const cells = entry ? [entry, ...empty] : empty;
        const widest = Math.max(0, ...cells.map((cell) => cell.w));
        // No cell overlaps the next one or the row's end, and none would fit in between.
        const starts = [...cells.slice(1).map((cell) => cell.x), x + w];
        const gaps = cells.map((cell, place) => (starts[place] ?? 0) - cell.x - cell.w);
        expect(cells.length, drawn.name).toBeGreaterThan(0);
        expect(Math.min(...gaps), drawn.name).toBeGreaterThanOrEqual(0);
        expect(Math.max(...gaps), drawn.name).toBeLessThan(1.2 * widest);
      }
    }
  }
});

test("empty cells and idle links are faint, but can be seen in both themes", () => {
  const scene = sceneWith([{ log: logOf(2) }, { log: logOf(0) }, { log: logOf(2) }]);
  const size = { width: 1216, height: 446 };
  for (const theme of [defaultTheme("light"), defaultTheme("dark")]) {
    const drawn = draw("faint", size, ARRANGEMENTS.ring, scene, {}, theme);
    const boxes = emptyCells(drawn, 2);
    const cells = drawn.inks.filter(({ box }) => boxes.includes(box));
    const [first, second] = drawn.layout.replicas;
    const between = first && second && { x: (first.x + second.x) / 2, y: (first.y + second.y) / 2 };
    const links = drawn.inks.filter((ink) => between && ink.distanceTo(between) < 0);
    const ground = rgbOf(theme.ground);
    for (const inks of [cells, links]) {
      const ratios = inks.flatMap(({ mark, opacity }) =>
        mark.kind === "shape" && mark.stroke
          ? contrast(mix(ground, rgbOf(mark.stroke.colour), opacity), ground)
          : [],
      );
      expect(ratios.length).toBeGreaterThan(0);
      expect(Math.min(...ratios)).toBeGreaterThan(1.3);
      expect(Math.max(...ratios)).toBeLessThan(3);
    }
  }
});

test("a timer has its term's colour, and is red and broader near its end", () => {
  const scene = sceneWith([
    { term: 1, timer: 0.8 },
    { term: 2, timer: 0.5 },
    { term: 2, timer: 0.1 },
  ]);
  const { inks, layout } = draw("timers", { width: 1216, height: 446 }, ARRANGEMENTS.ring, scene);
  const [first, second, late] = layout.replicas.map(({ x, y }) => {
    const arc = inks.find(
      ({ mark, box }) =>
        mark.kind === "shape" &&
        mark.outline.kind === "path" &&
        mark.stroke !== undefined &&
        Math.abs(box.y - (y - (layout.replicas[0]?.r ?? 0))) < 8 &&
        x >= box.x &&
        x <= box.x + box.w,
    );
    return arc?.mark.kind === "shape" ? arc.mark.stroke : undefined;
  });
  expect([first?.colour, second?.colour, late?.colour]).toEqual([
    termPaint(THEME, 1).strong,
    termPaint(THEME, 2).strong,
    THEME.danger.edge,
  ]);
  expect(late?.width).toBeGreaterThan(second?.width ?? 0);
});

test("no term's timer has less contrast than the grey one in the legend", () => {
  for (const { terms, muted, ground } of [defaultTheme("light"), defaultTheme("dark")]) {
    const onGround = (colour: string) => contrast(rgbOf(colour), rgbOf(ground));
    const least = Math.min(...terms.map(({ strong }) => onGround(strong)));
    // The colours are rounded to bytes.
    expect(least).toBeGreaterThan(onGround(muted) - 0.05);
  }
});
