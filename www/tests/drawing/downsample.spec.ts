/** Tests the downsampling of many events for drawing, without a browser. */
import { expect, test } from "@playwright/test";
import { HappeningField, HappeningKind, type MessageKind } from "../../pkg/raftarium.js";
import { Downsampler } from "../../src/cluster/spacetime/downsample.js";
import type { Trace } from "../../src/model/world/trace.js";

const KINDS: readonly MessageKind[] = ["heartbeat", "vote_denied"];

/**
 * Returns a trace in which sends and receives alternate, and every thousandth event is a denied
 * vote.
 */
function crowd(count: number) {
  const looked = { times: 0 };
  const isVote = (row: number) => row % 1000 === 501;
  const trace = {
    count,
    kind: (row: number) => {
      looked.times += 1;
      return row % 2 === 0 ? HappeningKind.Sent : HappeningKind.Received;
    },
    at: (row: number, field: HappeningField) =>
      field === HappeningField.MessageKind && isVote(row) ? 1 : 0,
  };
  return { crowd: new Downsampler(trace as unknown as Trace, KINDS), looked, isVote };
}

test("few happenings are drawn all, and of very many as many as there is room for", () => {
  const { crowd: all } = crowd(500_000);
  expect(all.drawn(100, 300)).toEqual(Array.from({ length: 200 }, (_, at) => 100 + at));
  for (const count of [5000, 50_000, 500_000]) {
    const rows = all.drawn(0, count);
    expect(rows.length).toBeGreaterThan(128);
    expect(rows.length).toBeLessThan(400);
    expect([...rows].sort((a, b) => a - b)).toEqual(rows);
    expect(new Set(rows).size).toBe(rows.length);
  }
});

test("what matters is drawn however many there are, and found without a look at all of them", () => {
  const { crowd: all, looked, isVote } = crowd(500_000);
  const votes = (rows: readonly number[]) => rows.filter(isVote).length;
  expect(votes(all.drawn(0, 100_000))).toBe(100);
  const before = looked.times;
  expect(votes(all.drawn(100_000, 200_000))).toBe(100);
  expect(votes(all.importantRows(300_000, 400_000))).toBe(100);
  expect(looked.times).toBe(before);
});

test("of what comes after a stretch, which may have begun in it, no more is looked at than there is time for", () => {
  const { crowd: all } = crowd(500_000);
  expect(all.later(100, 200, 1200)).toEqual(Array.from({ length: 1000 }, (_, at) => 200 + at));
  expect(all.later(100, 200, 500_000).length).toBeLessThan(2048 + 128 + 1);
});
