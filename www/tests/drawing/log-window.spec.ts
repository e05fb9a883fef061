/** Tests which log entries get a column, without a browser. */

import { mock } from "node:test";
import { expect, test } from "@playwright/test";
import {
  CALM_MS,
  CalmPanes,
  choosePanes,
  type Heads,
  type Pane,
} from "../../src/picture/paint/logs/window.js";
import { FOLLOWING } from "../../src/picture/paint/look.js";
import { EVERY_CASE } from "../wide.js";

const CALM: Heads = {
  last: 100,
  commit: 99,
  differ: undefined,
  selected: undefined,
  ends: [100],
  named: [],
};

function columnOf(panes: readonly Pane[], index: number): number | undefined {
  const pane = panes.find(({ first, count }) => index >= first && index < first + count);
  return pane && pane.at + index - pane.first;
}

function shows(heads: Heads, columns: number, index: number): boolean {
  return columnOf(choosePanes(heads, columns, FOLLOWING), index) !== undefined;
}

test("short logs are shown whole, and long ones by their ends", () => {
  expect(choosePanes({ ...CALM, last: 9, commit: 9, ends: [9] }, 12, FOLLOWING)).toEqual([
    { first: 1, count: 12, at: 0 },
  ]);
  for (let last = 20; last < 400; last += 1) {
    const heads = { ...CALM, last, commit: last - 1, ends: [last, last - 1] };
    expect(shows(heads, 12, last), `${last}`).toBe(true);
    expect(shows(heads, 12, last - 1), `${last}`).toBe(true);
  }
});

test("where logs differ, the commit index and the chosen entry stay in sight", () => {
  for (const columns of [10, 12, 16, 24, 40]) {
    for (const last of [41, 60, 95, 300, 20_000]) {
      for (const selected of [undefined, 1, 30, last]) {
        const differ = { first: 21, last: 24 };
        const heads = { ...CALM, last, commit: last - 2, differ, selected, ends: [last, last - 1] };
        const panes = choosePanes(heads, columns, FOLLOWING);
        const told = `${columns} columns of ${last}, ${selected}`;
        const inSight = (index: number) => columnOf(panes, index) !== undefined;
        expect(inSight(last), told).toBe(true);
        if (selected !== undefined) {
          expect(inSight(selected), told).toBe(true);
        }
        // With the fewest columns, these entries do not all fit.
        if (columns >= 12) {
          expect([20, 21].every(inSight), told).toBe(true);
          expect(inSight(last - 2), told).toBe(true);
        }
      }
    }
  }
});

test("in six columns there is still room for the place where logs part", () => {
  const heads = { ...CALM, last: 50, commit: 50, differ: { first: 21, last: 26 }, ends: [26, 50] };
  expect([20, 21, 50].every((index) => shows(heads, 6, index))).toBe(true);
});

test("in six columns there is still room for the inspected entry", () => {
  for (let selected = 1; selected <= CALM.last; selected += 1) {
    expect(shows({ ...CALM, selected }, 6, selected), `${selected}`).toBe(true);
  }
});

test("the end of a log that is far behind is in sight", () => {
  const heads = { ...CALM, last: 19_200, commit: 19_199, ends: [19_200, 19_198, 19_149] };
  expect(shows(heads, 12, 19_149)).toBe(true);
  expect(shows(heads, 12, 19_200)).toBe(true);
});

test("panes never overlap, have a fold between them, and fill the columns", {
  tag: "@wide",
}, () => {
  // Collect the faults for one `expect`, which takes a thousand times as long as each check here.
  const faults: string[] = [];
  for (let last = 1; last < 200; last += EVERY_CASE ? 1 : 7) {
    for (let first = 1; first < last; first += EVERY_CASE ? 1 : 11) {
      for (const columns of [8, 12, 20]) {
        const heads = {
          ...CALM,
          last,
          commit: first,
          differ: { first, last: Math.min(last, first + 5) },
          selected: Math.max(1, first - 9),
          ends: [last, Math.max(1, last - 30)],
        };
        const panes = choosePanes(heads, columns, FOLLOWING);
        let at = 0;
        let index = 0;
        for (const pane of panes) {
          const after = pane.first > (index === 0 ? 0 : index + 1);
          if (pane.at !== at || !after) {
            faults.push(`${JSON.stringify(heads)}: ${JSON.stringify(panes)}`);
          }
          at += pane.count + 1;
          index = pane.first + pane.count - 1;
        }
        if (at !== columns + 1) {
          faults.push(`${JSON.stringify(heads)}: ${at} of ${columns} columns`);
        }
      }
    }
  }
  expect(faults).toEqual([]);
});

test("pinned columns stay where they are, whatever happens", () => {
  for (const last of [50, 60, 9_000]) {
    const heads = { ...CALM, last, commit: last, differ: { first: 2, last: 3 } };
    expect(choosePanes(heads, 12, { first: 30, zoom: 1, row: 0 })).toEqual([
      { first: 30, count: 12, at: 0 },
    ]);
  }
});

test("while time runs, columns rest for half a second, and leave room for what comes", () => {
  const now = mock.method(performance, "now", () => 0);
  const panes = new CalmPanes();
  const at = (last: number) => ({ ...CALM, last, commit: last, ends: [last] });
  const first = panes.choose(at(100), 12, FOLLOWING, true);
  now.mock.mockImplementation(() => CALM_MS - 1);
  expect(panes.choose(at(140), 12, FOLLOWING, true)).toBe(first);
  // When the user pauses or selects something, the panes update at once.
  expect(panes.choose(at(140), 12, FOLLOWING, false)).toEqual(choosePanes(at(140), 12, FOLLOWING));
  const asked = { ...at(150), selected: 20 };
  expect(columnOf(panes.choose(asked, 12, FOLLOWING, true), 20)).toBeDefined();
  now.mock.mockImplementation(() => 2 * CALM_MS);
  const next = panes.choose({ ...at(156), selected: 20 }, 12, FOLLOWING, true);
  expect(columnOf(next, 156)).toBeDefined();
  expect(columnOf(next, 159)).toBeDefined();
  // Columns that no longer fit move at once, and a few columns still show the newest entry.
  expect(panes.choose(at(157), 2, FOLLOWING, true)).toEqual([{ first: 156, count: 2, at: 0 }]);
  now.mock.mockImplementation(() => 3 * CALM_MS);
  expect(columnOf(panes.choose(at(170), 2, FOLLOWING, true), 170)).toBeDefined();
  now.mock.restore();
});

test("the entries that a step names are never folded away", () => {
  for (let first = 1; first <= 60; first += 1) {
    for (let second = first; second <= 60; second += 1) {
      const heads = {
        last: 60,
        commit: 40,
        differ: { first: 22, last: 45 },
        selected: undefined,
        ends: [30, 60],
      };
      const panes = choosePanes({ ...heads, named: [first, second] }, 8, FOLLOWING);
      const folded = [first, second].filter((index) => columnOf(panes, index) === undefined);
      if (folded.length > 0) {
        expect(folded, `of ${first} and ${second}`).toEqual([]);
      }
    }
  }
});
