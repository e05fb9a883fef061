/** The eye finds what the narrator names, because the mark has the narrator's colour and few rivals. */
import { expect, test } from "@playwright/test";
import words from "../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../src/base/text/say.js";
import { sceneOf } from "../../src/model/describe/simulated.js";
import { DetailCache } from "../../src/model/world/detail-cache.js";
import { Spotlight } from "../../src/picture/scene/spotlight.js";
import { isIn, middleOf } from "./ink.js";
import {
  followersOf,
  leaderOf,
  MOMENTS,
  runFor,
  sceneNow,
  started,
  withValues,
} from "./moments.js";
import { ARRANGEMENTS, type Drawn, draw, THEME } from "./pictures.js";

const STAGE = { width: 1216, height: 446 };

/** Returns the colours of the whole circles around a replica's disc. A timer is only an arc. */
function ringsOf({ inks, layout }: Drawn, id: number) {
  const { x = 0, y = 0, r = 0 } = layout.replicas[id - 1] ?? {};
  return inks.flatMap(({ mark }) => {
    const circle = mark.kind === "shape" && mark.outline.kind === "circle" && mark.outline;
    return circle && circle.x === x && circle.y === y && circle.r !== r ? mark.stroke?.colour : [];
  });
}

test("a new leader wears no ring, and a named replica only the narrator's", () => {
  const world = started({ replicas: 5 });
  while (!world.view().leader) {
    runFor(world, 100);
  }
  const [leader, [named = 0, other = 0]] = [leaderOf(world).id, followersOf(world)];
  const { nowUs } = world;
  const frame = { view: world.view(), messages: world.messages(), nowUs, recent: world.recent(0) };
  const scene = sceneOf(frame, new DetailCache((look) => look(world)), { speed: 0.1 });
  world.free();
  const marks = new Spotlight([{ replica: named }, { cell: { replica: leader, index: 1 } }], 1);
  const drawn = draw("marks", STAGE, ARRANGEMENTS.ring, scene, { marks });
  expect([leader, named, other].map((id) => ringsOf(drawn, id))).toEqual([
    [],
    [THEME.accent.edge],
    [],
  ]);
  const cell = middleOf(drawn.grid?.cell(leader, 1) ?? { x: 0, y: 0, w: 0, h: 0 });
  const frames = drawn.inks.filter(
    ({ mark, box }) => mark.kind === "shape" && !mark.fill && isIn(cell, box),
  );
  expect(frames).toMatchObject([{ mark: { stroke: { colour: THEME.accent.edge } } }]);
});

test("the count of copies stands above its entry", () => {
  const world = MOMENTS["a write on its way"](5);
  const { id, log } = leaderOf(world);
  const { texts, grid } = draw("copies", STAGE, ARRANGEMENTS.ring, sceneNow(world));
  world.free();
  const { x = 0, y = 0, w = 0, h = 0 } = grid?.cell(id, log.last_index) ?? {};
  const note = texts.find(
    ({ mark }) => mark.text === say(words.copies_known, { count: 1, needed: 3 }),
  );
  expect(note && isIn(middleOf(note.box), { x: x - w / 4, y: y - h, w: 1.5 * w, h })).toBe(true);
});

test("only a slow disk says that it is writing", () => {
  const writing = [1000, 200_000].map((us) => {
    const world = withValues({ replicas: 3 });
    const { id } = leaderOf(world);
    world.apply({ set_disk: { replica: id, disk: { write_latency: { fixed: { us } } } } });
    world.apply({ request: { operation: { put: { key: "x", value: "9" } } } });
    while (!leaderOf(world).writing) {
      runFor(world, 100);
    }
    const { texts } = draw("disk", STAGE, ARRANGEMENTS.ring, sceneNow(world));
    world.free();
    return texts.some(({ mark }) => mark.text === words.pill_writing_to_disk);
  });
  expect(writing).toEqual([false, true]);
});

test("a disk that turns slow after a vote says so at its next write", () => {
  const world = started({ replicas: 3 });
  const details = new DetailCache((look) => look(world));
  const nextWrite = () => {
    while (world.replica(1, 0).view.writing) {
      runFor(world, 100);
    }
    while (!world.replica(1, 0).view.writing) {
      runFor(world, 100);
    }
    const frame = {
      view: world.view(),
      messages: world.messages(),
      nowUs: world.nowUs,
      recent: [],
    };
    return sceneOf(frame, details).replicas[0]?.isWriting;
  };
  const vote = nextWrite();
  world.apply({ set_disk: { replica: 1, disk: { write_latency: { fixed: { us: 100_000 } } } } });
  expect([vote, nextWrite()]).toEqual([false, true]);
  world.free();
});

test("an empty log outlines each column, also where the other logs are folded", () => {
  const world = started({ replicas: 3 });
  world.apply({ isolate: { replica: 3 } });
  const outlines = [2, 100].map((puts) => {
    for (let left = puts; left > 0; left -= 1) {
      world.apply({ request: { operation: { put: { key: "x", value: "1" } } } });
      runFor(world, 100_000);
    }
    const scene = sceneNow(runFor(world, 2_000_000));
    const { inks, grid } = draw("empty log", STAGE, ARRANGEMENTS.ring, scene);
    const { strip = { x: 0, y: 0, w: 0, h: 0 }, columns = [] } = grid?.rowOf(3) ?? {};
    const shapes = inks.filter(({ mark }) => mark.kind === "shape" && !mark.fill);
    return columns.map(({ x, w }) =>
      shapes.some(({ box }) => box.w <= w && isIn(middleOf({ ...strip, x, w }), box)),
    );
  });
  world.free();
  expect(outlines.map((row) => [...new Set(row)])).toEqual([[true], [true]]);
});
