/** Which replicas of a crowd share a row, without a browser. */
import { expect, test } from "@playwright/test";
import { RowSharing } from "../../src/picture/paint/logs/rows.js";
import type { Replica } from "../../src/picture/scene/scene.js";

const RUNS = [
  { first: 1, term: 1 },
  { first: 50, term: 3 },
];

interface Log {
  last: number;
  term?: number;
  leads?: boolean;
  crashed?: boolean;
}

function replicas(logs: readonly Log[]): Replica[] {
  return logs.map(({ last, term, leads, crashed }, at) => {
    const own = term ?? (last < 50 ? 1 : 3);
    return {
      id: at + 1,
      status: crashed ? "crashed" : "running",
      role: leads ? "leader" : "follower",
      term: 3,
      name: `R${at + 1}`,
      log: { last, lastTerm: own },
    };
  });
}

/**
 * Returns 51 logs. R31 leads, and each follower lacks a few entries, a different number in each
 * frame.
 */
function busy(frame: number): Log[] {
  return Array.from({ length: 51 }, (_, at) =>
    at === 30
      ? { last: 900 + frame * 8, leads: true }
      : { last: 900 + frame * 8 - ((at * 7 + frame * 5) % 23) },
  );
}

const crowd = (logs: readonly Log[], nowUs: number | undefined, watched?: number, row = 0) => ({
  replicas: replicas(logs),
  newest: { newest: 31, runs: RUNS },
  watched,
  nowMs: nowUs && nowUs / 1000,
  room: 8,
  row,
});

const told = (rows: ReturnType<RowSharing["rows"]>) =>
  rows.map(({ sharing, ids }) => `${sharing} ${ids.length > 3 ? ids.length : ids.join()}`);

test("while requests come, the rows of a crowd stay as they are", () => {
  const sharing = new RowSharing();
  for (let frame = 0; frame < 400; frame += 1) {
    const rows = sharing.rows(crowd(busy(frame), frame * 16_000));
    expect(told(rows), `frame ${frame}`).toEqual(["alone 31", "level 50"]);
  }
});

test("a log that ends within the newest log's snapshot is not said to differ", () => {
  const logs = busy(0).map((log, at) => (at === 2 ? { last: 20 } : log));
  const newest = { newest: 31, runs: [{ first: 800, term: 3 }] };
  const rows = new RowSharing().rows({ ...crowd(logs, 0), newest });
  expect(told(rows)).toEqual(["alone 31", "level 49", "behind 3"]);
});

test("whoever is behind, differs, is down or looked at has a row, and comes back after a second", () => {
  const sharing = new RowSharing();
  const odd = (frame: number) =>
    busy(frame).map((log, at) => {
      const strange: Record<number, Log> = {
        3: { last: 700 },
        4: { last: 47, term: 2 },
        5: { last: 48, term: 2 },
        6: { last: 800, crashed: true },
      };
      return strange[at + 1] ?? log;
    });
  const parted = ["alone 31", "alone 9", "level 45", "behind 3", "apart 4,5", "crashed 6"];
  expect(told(sharing.rows(crowd(odd(0), 0, 9)))).toEqual(parted);
  expect(told(sharing.rows(crowd(odd(1), 1000, 9)))).toEqual(parted);
  // After recovery, the running replica rejoins its row at once, and the others together after a
  // delay.
  const lingering = ["alone 31", "level 47", "behind 3", "apart 4,5"];
  expect(told(sharing.rows(crowd(busy(2), 2000)))).toEqual(lingering);
  expect(told(sharing.rows(crowd(busy(3), 900_000)))).toEqual(lingering);
  expect(told(sharing.rows(crowd(busy(4), 1_100_000)))).toEqual(["alone 31", "level 50"]);
  // A still picture has no lingering rows.
  sharing.rows(crowd(odd(5), 1_200_000));
  expect(told(sharing.rows(crowd(busy(1), undefined)))).toEqual(["alone 31", "level 50"]);
});

test("with more kinds of logs than rows, the last row is for the rest", () => {
  const logs = busy(0).map((log, at) => (at < 12 ? { last: 60 + at, term: 4 + at } : log));
  const rows = new RowSharing().rows(crowd(logs, 0));
  expect(rows).toHaveLength(8);
  expect(rows.at(-1)?.sharing).toBe("mixed");
  expect(rows.flatMap(({ ids }) => ids)).toHaveLength(51);

  // Scrolling shows each kind in turn. The leader stays, and no replica is left out.
  const sharing = new RowSharing();
  const seen = new Set<number>();
  for (let row = 0; row <= 20; row += 1) {
    const scrolled = sharing.rows(crowd(logs, 0, undefined, row));
    expect(sharing.away).toBe(7);
    expect(scrolled).toHaveLength(8);
    expect(scrolled[0]?.ids).toEqual([31]);
    expect(new Set(scrolled.flatMap(({ ids }) => ids)).size).toBe(51);
    for (const { sharing, head } of scrolled) {
      if (sharing !== "mixed") {
        seen.add(head);
      }
    }
  }
  expect(seen.size).toBe(14);
});
