/**
 * A larger stage never has lower log cells, whose height decides the size of their letters. The list of keys
 * takes its room from the logs, so stages are compared only if the list has the same place in them.
 */
import { expect, test } from "@playwright/test";
import type { Size } from "../../src/picture/paint/layout.js";
import { heightFor, planStage } from "../../src/picture/paint/layouts/plan.js";
import type { StageParts } from "../../src/picture/paint/look.js";
import { zoomFor } from "../../src/picture/paint/stage.js";
import { EVERY_SIZE } from "../wide.js";
import { ARRANGEMENTS } from "./pictures.js";

const steps = (from: number, to: number, step: number) =>
  Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, at) => from + at * step);
const WIDTHS = [...steps(304, 1000, 29), ...steps(1060, 2560, 150)];
const HEIGHTS = [...steps(200, 800, 7), ...steps(850, 1400, 50)];

for (const [name, lines, sampled] of [
  ["ring", 0, 5],
  ["ring", 5, 7],
  ["ring", 14, 3],
  ["rows", 0, 9],
] as const) {
  test(`${name}${lines > 0 ? ` and ${lines} lines of keys` : ""}: no larger stage has lower cells`, {
    tag: "@wide",
  }, () => {
    const faults = (EVERY_SIZE ? [3, 5, 7, 9] : [sampled]).flatMap((count) => {
      const grid = WIDTHS.map((width) =>
        HEIGHTS.map((height) => cellIn({ width, height }, count, ARRANGEMENTS[name], lines)),
      );
      return grid.flatMap((column, x) =>
        column.flatMap((cell, y) =>
          [grid[x - 1]?.[y], column[y - 1]].flatMap((smaller) =>
            cell && smaller?.list === cell.list && cell.height < smaller.height - 0.01
              ? `${count} on ${WIDTHS[x]} × ${HEIGHTS[y]}: ${cell.height} after ${smaller.height}`
              : [],
          ),
        ),
      );
    });
    expect(faults).toEqual([]);
  });
}

/** Returns a cell's height in CSS pixels, and the list's place. The element never makes a stage too low for its parts. */
function cellIn(size: Size, count: number, parts: StageParts, listLines: number) {
  if (size.height < heightFor(size.width, count, parts)) {
    return undefined;
  }
  const zoom = zoomFor(size, count, parts);
  const units = { width: size.width / zoom, height: size.height / zoom };
  const needs = { hasStoreList: listLines > 0, listLines };
  const { logs, storeList } = planStage(units, count, 1, parts, needs);
  const list = !storeList ? "none" : storeList.x > (logs?.area.x ?? 0) ? "beside" : "below";
  return { height: zoom * (logs?.cellHeight ?? 0), list };
}
