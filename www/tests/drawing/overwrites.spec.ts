/** An overwritten entry says so for three seconds of the reader's time, at any speed and in every layout. */
import words from "../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../src/base/text/say.js";
import { LESSON_STYLE } from "../../src/features/guide/stage/style.js";
import { COMMANDS } from "../../src/model/commands.js";
import { Overwrites } from "../../src/model/describe/overwrites.js";
import type { Overwrite } from "../../src/picture/scene/scene.js";
import { expect } from "../cluster.js";
import { isIn, middleOf } from "../geometry/ink.js";
import { illegible } from "../geometry/legibility.js";
import { after, sceneIn } from "../geometry/partitions.js";
import { ARRANGEMENTS, expectNoFaults, inEverySize } from "../geometry/pictures.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { posterOf, stopsOf } from "./stops.js";

/** Leaves two puts at a leader that is cut off, and heals. Returns that leader, and what each frame shows. */
function healStaleLeader(lab: Laboratory) {
  lab.open({ replicas: 5, seed: 1, workload: { clients: 1, operations_per_second: 0 } }, 1_000_000);
  const stale = lab.view.leader ?? 0;
  lab.apply({ isolate: { replica: stale } });
  for (const client of [1, 2]) {
    const operation = { put: { key: "x", value: `${client}` } };
    lab.apply({ mislead: { client, replica: stale } });
    lab.apply({ request: { client, operation } });
  }
  lab.goTo(3_000_000);
  const { controller } = lab;
  const overwrites = new Overwrites();
  const frames: { ms: number; shown: readonly Overwrite[] }[] = [];
  controller.observe({
    moved: () => overwrites.reset(),
    drawFrame: () =>
      frames.push({ ms: controller.platform.nowMs(), shown: overwrites.see(controller) }),
  });
  lab.apply({ rejoin: { replica: stale } });
  return { stale, frames, shownNow: () => frames.at(-1)?.shown ?? [] };
}

for (const speed of [1 / 100, 1 / 10, 1, 100]) {
  test(`at ${speed}×, overwritten entries are named for three seconds`, ({ lab }) => {
    const { stale, frames, shownNow } = healStaleLeader(lab);
    lab.controller.speed = speed;
    lab.controller.play();
    for (let frame = 0; frame < 600 && shownNow().length === 0; frame += 1) {
      lab.drawFrame();
    }
    expect(shownNow()).toMatchObject([{ replica: stale, first: 2, last: 3 }]);
    const sinceMs = frames.at(-1)?.ms ?? 0;
    lab.playUntil(() => shownNow().length === 0);
    expect(frames.find(({ ms, shown }) => ms > sinceMs && !shown[0])?.ms).toBe(sinceMs + 3000);
  });
}

test("the word stays while paused, and belongs to its moment after a seek", ({ lab }) => {
  const { shownNow } = healStaleLeader(lab);
  lab.controller.speed = 1 / 10;
  lab.playUntil(() => shownNow().length > 0);
  const us = lab.view.now_us;
  lab.controller.redraw();
  lab.drawFrame(10_000);
  expect(shownNow()).toHaveLength(1);
  const counts = [us - 100_000, us, us + 1_000_000].map((moment) => {
    lab.goTo(moment);
    return shownNow().length;
  });
  expect(counts).toEqual([0, 1, 0]);
});

test("a figure marks the same replaced entries going forward, going back and in a poster", ({
  lab,
}) => {
  const forward = stopsOf(lab, "log-repair").map(({ scene }) => scene.overwrites);
  const both = [{ replica: 2, first: 2, last: 3 }];
  expect(forward).toContainEqual(both.map((it) => expect.objectContaining(it)));
  const ranges = (all: readonly Overwrite[] = []) => all.map(({ first, last }) => [first, last]);
  for (const expected of forward.slice(-4, -1).reverse()) {
    COMMANDS.stepBack.run(lab.controller);
    lab.awaitSeek();
    lab.drawFrame();
    expect(ranges(new Overwrites().see(lab.controller))).toEqual(ranges(expected));
  }
  const tag = { name: "log-repair", posterUs: 580_000, parts: ARRANGEMENTS.ring };
  expect(posterOf(lab, tag).scene.overwrites).toMatchObject(both);
});

test("an entry that is appended and overwritten between two frames is named", ({ lab }) => {
  lab.open({ replicas: 3, seed: 1 }, 1_000_000);
  const stale = lab.view.leader ?? 0;
  const overwrites = new Overwrites();
  overwrites.see(lab.controller);
  lab.apply({ isolate: { replica: stale } });
  lab.apply({ mislead: { client: 1, replica: stale } });
  lab.apply({ request: { operation: { put: { key: "x", value: "1" } } } });
  lab.goTo(3_000_000);
  lab.apply({ rejoin: { replica: stale } });
  lab.playUntil(() => lab.view.counters.truncations > 0);
  expect(overwrites.see(lab.controller)).toMatchObject([{ replica: stale, first: 2, last: 2 }]);
});

test("a flaw's truncation that drops nothing names no entry", ({ lab }) => {
  lab.open({ replicas: 3, seed: 1, flaw: "snapshot-drops-tail" }, 1_000_000);
  const overwrites = new Overwrites();
  overwrites.see(lab.controller);
  lab.apply({ take_snapshot: { replica: 1 } });
  expect(lab.controller.frame?.recent.some(({ what }) => "log_truncated" in what)).toBe(true);
  expect(overwrites.see(lab.controller)).toEqual([]);
});

test("every layout names an overwritten entry, and the tag covers no term or command", () => {
  const world = after(5);
  const regions = {
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
    client: 0,
    names: [],
    distances: [],
  };
  const scene = { ...sceneIn(world), regions, overwrites: [{ replica: 2, first: 3, last: 3 }] };
  world.free();
  const pictures = (["ring", "rows", "disk", "regions", "logs alone"] as const).flatMap((name) => [
    ...inEverySize(name, ARRANGEMENTS[name], scene),
    ...inEverySize(`${name} in a lesson`, { ...ARRANGEMENTS[name], style: LESSON_STYLE }, scene),
  ]);
  expectNoFaults(pictures, ({ grid, texts, inks, sketch }) => {
    const cell = grid?.cell(2, 3);
    const wanted = [say(words.entry_replaced, { index: 3 }), cell && words.replaced];
    const tag = texts.find(({ mark }) => wanted.includes(mark.text));
    if (!tag) {
      return ["the tag is missing"];
    }
    const { x } = middleOf(tag.box);
    const isClear = tag.mark.text !== words.replaced || (cell && x > cell.x && x < cell.x + cell.w);
    const inCells = texts.filter(
      (text) => text !== tag && grid?.rows.some(({ strip }) => isIn(middleOf(text.box), strip)),
    );
    const ground = inks.slice(inks.indexOf(tag) - 1, inks.indexOf(tag));
    return [
      ...(isClear ? [] : ["the tag neither names its entry nor is in its column"]),
      ...illegible({ sketch, inks: [...inCells, ...ground] }, /./),
    ];
  });
});
