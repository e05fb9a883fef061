/** The pictures of membership, leases, reads and snapshots. */
import { type Lesson, Simulation } from "../../pkg/raftarium.js";
import { SLOWNESS, tryClock } from "../../src/features/guide/clock-trial/trial.js";
import { filterOf } from "../../src/features/guide/stage/filter.js";
import { LESSON_STYLE } from "../../src/features/guide/stage/style.js";
import { withSubjects } from "../../src/features/guide/stage/subjects.js";
import { sceneOf } from "../../src/model/describe/simulated.js";
import { goOn, inCopy } from "../../src/model/world/copies.js";
import { DetailCache } from "../../src/model/world/detail-cache.js";
import type { Look } from "../../src/picture/paint/look.js";
import { Spotlight } from "../../src/picture/scene/spotlight.js";
import { expect, test } from "../cluster.js";
import { type Ink, isIn } from "../geometry/ink.js";
import { illegible } from "../geometry/legibility.js";
import { loadCore, MOMENTS, runFor, sceneNow, withValues } from "../geometry/moments.js";
import {
  ARRANGEMENTS,
  type Drawn,
  draw,
  inBothLanguages,
  inEverySize,
  THEME,
} from "../geometry/pictures.js";
import { CHAPTERS } from "./lesson-files.js";

const ROWS = { ...ARRANGEMENTS.rows, style: LESSON_STYLE };
const DESKTOP = { width: 870, height: 740 };
const PHONE = { width: 344, height: 300 };
const partOf = (lesson: number, part: number) => CHAPTERS[lesson - 1]?.parts[part - 1] as Lesson;
const textsOf = ({ texts }: Drawn) => texts.map(({ mark }) => mark.text);
const including = (...texts: string[]) => expect.arrayContaining(texts);

function lessonScene(world: Simulation, { show = [], about }: Lesson["steps"][number] = {}) {
  const frame = { view: world.view(), messages: world.messages(), nowUs: world.nowUs, recent: [] };
  const details = new DetailCache((look) => look(world));
  const lesson = {
    timers: false,
    shortfalls: false,
    terms: show.includes("terms"),
    spotlight: new Spotlight(about),
    playsReplica: false,
    client: true,
    messages: "named",
    notes: undefined,
  } as const;
  return withSubjects(sceneOf(frame, details, filterOf(lesson, frame.view)), frame, details, {
    show,
    actions: 0,
    isMoving: true,
  });
}

function pictureAt({ recording, steps }: Lesson, ms: number, look: Look = {}): Drawn {
  return inCopy(recording, recording.seed, (world) => {
    goOn(world, 1000 * ms);
    const step = steps.findLast(({ at_us = 0 }) => at_us <= 1000 * ms);
    return draw("lesson", DESKTOP, ROWS, lessonScene(world, step), {
      hidesIdleLinks: true,
      spotlight: new Spotlight(step?.about, 1),
      ...look,
    });
  });
}

/** Returns the replicas inside each outline of a colour. */
function outlined({ inks, layout }: Drawn, colour: string): number[][] {
  return inks
    .filter(
      ({ mark }) =>
        mark.kind === "shape" &&
        mark.outline.kind === "path" &&
        mark.stroke?.colour === colour &&
        mark.stroke.width === 2.5,
    )
    .map(({ box }) => layout.replicas.flatMap((seat, at) => (isIn(seat, box) ? at + 1 : [])))
    .filter((ids) => ids.length > 0);
}

test.beforeAll(loadCore);

test("a split during a change has two sides, two outlines and two counters", () => {
  const drawn = pictureAt(partOf(9, 8), 680);
  expect(drawn.grid?.rows.map(({ head }) => head)).toEqual([4, 5, 1, 2, 3]);
  expect(outlined(drawn, THEME.client.fill)).toEqual([[1, 2, 3]]);
  expect(outlined(drawn, THEME.accent.fill)).toEqual([[1, 2, 3, 4, 5]]);
  expect(textsOf(drawn)).toEqual(
    including("The network is split", "old: 1 of 3", "new: 3 of 5", "R1 cannot commit entry 3 yet"),
  );
  expect(textsOf(pictureAt(partOf(9, 1), 637))).toContain("Entry 3 was committed too early");
});

test("a red line crosses the whole stage only if no replicas can talk across it", () => {
  const linesAcross = (...groups: number[][]) => {
    const world = withValues({ replicas: 5 });
    world.apply({ partition: { groups } });
    const { inks } = draw("split", DESKTOP, ROWS, lessonScene(world), { hidesIdleLinks: true });
    world.free();
    const linesIn = (colour: string) =>
      inks.filter(({ mark }) => mark.kind === "shape" && mark.stroke?.colour === colour);
    const isWide = ({ box }: Ink) => box.w > DESKTOP.width / 2;
    expect(linesIn(THEME.muted).filter(isWide).length).toBeGreaterThan(groups.length);
    return linesIn(THEME.danger.edge).filter(({ box }) => box.w > 0.85 * DESKTOP.width).length;
  };
  expect([linesAcross([1, 2]), linesAcross([2], [3]), linesAcross([2, 4])]).toEqual([1, 0, 0]);
});

test("each outline says how many voters it holds, so that it is not taken for a side of the split", () => {
  expect(textsOf(pictureAt(partOf(9, 8), 680))).toEqual(including("3 old voters", "5 new voters"));
});

test("without the rule there is one count, as the leader has", () => {
  const drawn = pictureAt(partOf(9, 1), 462);
  const texts = textsOf(drawn);
  expect(texts).toEqual(including("all voters: 3 of 5", "needs 3: enough"));
  expect(texts.join()).not.toMatch(/short|separately/);
  // A phone has no board. Its two counters give no verdict, because neither majority is needed.
  const small = textsOf(draw("phone", PHONE, ROWS, drawn.scene));
  expect(small).toEqual(including("old: 1 of 3", "new: 3 of 5"));
});

test("learners are not yet called new voters", () => {
  const texts = textsOf(pictureAt(partOf(9, 2), 338));
  expect(texts).toEqual(including("3 voters", "5 planned", "voters: 3 of 3", "planned: 5 of 5"));
  expect(texts.join()).not.toMatch(/new voters|separately/);
});

test("the counters do not answer an open question", () => {
  const texts = textsOf(pictureAt(partOf(9, 8), 462, { explains: false }));
  expect(texts).toContain("old: 1 of 3");
  expect(texts.join()).not.toMatch(/short|cannot/);
});

test("each phase of a change needs its own majorities, and they go when it is over", () => {
  const needs = (part: number, ...times: number[]) =>
    times.map((ms) => pictureAt(partOf(9, part), ms).scene.majorities?.needs);
  expect(needs(2, 290, 338, 355, 366, 460)).toEqual([undefined, "old", "both", "both", undefined]);
  expect(needs(9, 306, 420)).toEqual(["new", undefined]);
  expect(outlined(pictureAt(partOf(9, 7), 560), THEME.accent.fill)).toEqual([[1, 2], [4]]);
});

test("a removed replica's old configuration does not bring a finished change back", () => {
  const world = withValues({ replicas: 5 });
  const { leader, replicas } = world.view();
  const removed = replicas
    .map(({ id }) => id)
    .filter((id) => id !== leader)
    .slice(0, 2);
  world.apply({
    change_membership: { voters: [1, 2, 3, 4, 5].filter((id) => !removed.includes(id)) },
  });
  runFor(world, 100_000).apply({ crash: { replica: "leader" } });
  expect(world.view().replicas.some(({ membership }) => membership.outgoing.length > 0)).toBe(true);
  expect(sceneNow(world).majorities).toBeUndefined();
  world.free();
});

test("an entry that adds learners names them", () => {
  expect(textsOf(pictureAt(partOf(9, 2), 338))).toEqual(including("+ learners", "R4, R5"));
});

test("an entry that lists the voters says so", () => {
  expect(textsOf(pictureAt(partOf(9, 9), 306)).join()).toContain("voters:,R2–R3");
});

test("the legend says that a cell's digit is its term, unless the cells say so", () => {
  const { scene, texts } = pictureAt(partOf(3, 9), (partOf(3, 9).steps[2]?.at_us ?? 0) / 1000);
  expect(texts.filter(({ mark }) => /small digit/.test(mark.text))).toEqual([]);
  expect(textsOf(draw("narrow", { width: 374, height: 500 }, ROWS, scene))).toContain(
    "small digit: term",
  );
});

test("the machines have that legend only if a cell has a bare digit", () => {
  const disks = { ...ARRANGEMENTS.disk, style: LESSON_STYLE };
  const seen = new Set<boolean>();
  for (const us of [0, 300_000]) {
    const world = new Simulation(JSON.stringify({ replicas: 3 }), 1);
    goOn(world, us);
    for (const size of [DESKTOP, PHONE]) {
      const texts = textsOf(draw("disks", size, disks, sceneNow(world)));
      const isBare = texts.some((text) => /^\d+$/.test(text));
      expect(texts.includes("small digit: term"), texts.join()).toBe(isBare);
      seen.add(isBare);
    }
    world.free();
  }
  expect(seen.size).toBe(2);
});

test("the laboratory and the element show both counters in every layout and size", () => {
  for (const count of [3, 5, 7, 51]) {
    const world = MOMENTS["a joint configuration"](count);
    const scene = sceneNow(world);
    world.free();
    for (const name of count > 7 ? (["ring"] as const) : (["ring", "rows", "disk"] as const)) {
      for (const drawn of inEverySize(name, ARRANGEMENTS[name], scene)) {
        expect
          .soft(textsOf(drawn).join(), drawn.name)
          .toMatch(new RegExp(`old: 1 of ${count - 1}.*new: 0 of ${count - 1}`));
      }
    }
  }
});

test("a lease ends before the promises, and a new leader comes after them", () => {
  const drawn = pictureAt(partOf(8, 8), 1075);
  const { lease, promises = [], freeUs = 0, successors } = drawn.scene.leases ?? {};
  expect(lease && lease.toUs - lease.fromUs).toBe(400_000);
  expect(promises.map(({ fromUs }) => fromUs - (lease?.fromUs ?? 0))).toEqual([10_000, 10_000]);
  expect(promises.map(({ fromUs, toUs }) => Math.ceil((toUs - fromUs) / 10_000))).toEqual([50, 50]);
  expect(successors?.[0]?.fromUs).toBeGreaterThan(freeUs);
  expect(textsOf(drawn)).toEqual(including("safety margin", "400 ms"));
});

test(
  "a slower clock first uses up the margin, then outlasts the promises, and then gives a stale read",
  inBothLanguages(() => {
    const outcomes = [];
    for (let percent = 0; percent <= SLOWNESS.most; percent += SLOWNESS.step) {
      const { scene, outcome } = tryClock(partOf(8, 9), percent);
      outcomes.push(outcome);
      const stale = scene.leases?.replies.filter(
        ({ kind, atUs }) => kind === "stale" && atUs < (scene.leases?.lease.toUs ?? 0),
      );
      expect([scene.harm?.kind, stale?.length]).toEqual(
        outcome === "stale" ? ["stale_read", 1] : [undefined, 0],
      );
      for (const size of [
        { width: 328, height: 280 },
        { width: 328, height: 380 },
        { width: 1216, height: 500 },
      ]) {
        expect
          .soft(
            illegible(draw("trial", size, ROWS, scene, { hidesIdleLinks: true })),
            `${percent}%`,
          )
          .toEqual([]);
      }
    }
    expect(outcomes.join(" ")).toMatch(/^(safe ){5}(overrun ){3}(stale ?){5}$/);
  }),
);

test("a read index is marked on its entry, and a new leader's read waits for its no-op", () => {
  const [usual, early] = [pictureAt(partOf(8, 7), 295), pictureAt(partOf(8, 6), 330)];
  expect(usual.scene.readIndex).toEqual({ replica: 1, index: 2, isApplied: true });
  expect(textsOf(usual)).toContain("read index: 2");
  expect(early.scene.readIndex).toEqual({ replica: 2, index: 3, isApplied: false });
  expect(textsOf(early)).toContain("the read waits");
});

test("the three ways to read are bars with their times", () => {
  expect(textsOf(pictureAt(partOf(8, 5), 790)).join()).toContain(
    "log,60 ms,read index,40 ms,lease,20 ms",
  );
});

test("entries slide into a snapshot, which travels with its values", () => {
  const at = (ms: number) => pictureAt(partOf(10, 1), ms);
  const [early = 0, late = 0] = [503, 512].map(
    (ms) => at(ms).texts.find(({ mark }) => mark.text === "no-op")?.box.x,
  );
  expect(late).toBeGreaterThan(early + 50);
  const copies = (ms: number) => textsOf(at(ms)).filter((text) => text === "x = 3, y = 1").length;
  expect([450, 520, 630, 900].map(copies)).toEqual([0, 1, 2, 2]);
  expect(textsOf(at(826)).filter((text) => text === "Snapshot up to 5, term 1")).toHaveLength(2);
});

test("before terms are taught, a new leader keeps the colour, and slow entries stay in sight", () => {
  const world = withValues({ replicas: 3 });
  world.apply({ crash: { replica: "leader" } });
  expect(
    runFor(world, 2e6)
      .view()
      .replicas.some(({ term }) => term > 1),
  ).toBe(true);
  expect(lessonScene(world).replicas.map(({ term }) => term)).toEqual([1, 1, 1]);
  world.free();
  const writing = MOMENTS["a write on its way"](5);
  expect(lessonScene(writing, { about: ["client"] }).messages).toHaveLength(4);
  writing.free();
});
