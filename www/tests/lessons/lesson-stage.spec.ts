/** The stage of a lesson: its layout, and the words on its messages. */
import { expect, test } from "@playwright/test";
import type { Notice } from "../../pkg/raftarium.js";
import { outlinesOf } from "../../src/features/guide/stage/overlays/highlights.js";
import { planLessonRing } from "../../src/features/guide/stage/ring.js";
import { LESSON_STYLE } from "../../src/features/guide/stage/style.js";
import { flashesOf } from "../../src/model/describe/simulated-flashes.js";
import { gapToLine } from "../../src/picture/canvas/hit.js";
import { boxAround, type Disc } from "../../src/picture/paint/layout.js";
import { spotOnTrack, trackBetween } from "../../src/picture/paint/world/tracks.js";
import { type Learner, withLearner } from "./learner.js";
import { pictureOf, textsOn } from "./lesson-sketch.js";
import { lessonWith, SHOW } from "./sample-lessons.js";

const WITH_LOGS = { ring: true, logs: true, stores: true, style: LESSON_STYLE };

/** Plays a lesson of one step, and returns its picture. */
function pictureWith(learner: Learner, step: object, actions: object[]) {
  expect(learner.controller.open(JSON.stringify(lessonWith(step, actions)))).toBe(true);
  learner.watch();
  return pictureOf(learner);
}

test("the learner's card and the replicas never overlap, and stay on the stage", () => {
  const sizes = [
    [360, 200],
    [360, 340],
    [390, 480],
    [436, 250],
    [700, 300],
    [872, 654],
    [1100, 520],
  ] as const;
  for (const [width, height] of sizes) {
    for (const count of [1, 2, 3, 4, 5, 7]) {
      for (const logs of [false, true]) {
        const plan = planLessonRing({ width, height }, count, 2, { ...WITH_LOGS, logs });
        const where = `${count} replicas on ${width} × ${height}, logs: ${logs}`;
        const gap = (card: Disc, disc: Disc) =>
          Math.hypot(
            Math.max(0, Math.abs(card.x - disc.x) - (card.halfWidth ?? 0)),
            Math.max(0, Math.abs(card.y - disc.y) - card.r),
          ) - disc.r;
        const gaps = plan.clients.flatMap((card) => plan.replicas.map((disc) => gap(card, disc)));
        expect(Math.min(...gaps), where).toBeGreaterThan(0);
        const boxes = [...plan.replicas, ...plan.clients]
          .map(boxAround)
          .concat(plan.logs?.area ?? []);
        const isInside = boxes.every(
          ({ x, y, w, h }) => x >= 0 && y >= 0 && x + w <= width && y + h <= height,
        );
        expect(isInside, where).toBe(true);
      }
    }
  }
});

test("the first two clients have a seat, however many there are", () => {
  const seats = [1, 2, 3, 20].map(
    (clients) => planLessonRing({ width: 490, height: 560 }, 5, clients, WITH_LOGS).clients.length,
  );
  expect(seats).toEqual([1, 2, 2, 2]);
});

test("the logs leave a large ring", () => {
  expect(
    planLessonRing({ width: 872, height: 654 }, 3, 1, WITH_LOGS).replicas[0]?.r,
  ).toBeGreaterThanOrEqual(60);
  expect(
    planLessonRing({ width: 872, height: 654 }, 5, 1, WITH_LOGS).replicas[0]?.r,
  ).toBeGreaterThanOrEqual(50);
});

test("a message travels on the line of its link", () => {
  const layout = planLessonRing({ width: 872, height: 654 }, 5, 1, WITH_LOGS);
  const track = trackBetween(layout, { cuts: [], clogs: [] }, { from: 1, to: 3 });
  const { x, y } = track ? spotOnTrack(track, 0.5) : { x: 0, y: 0 };
  expect(track && gapToLine(track.from, track.to, x, y)).toBeCloseTo(0);
});

test("losses on a link leave one fading mark, and none on top of a cut", () => {
  const agesOf = (cause: "chance" | "cut", nowUs: number) => {
    const lost = {
      from: { replica: 1 },
      to: { replica: 2 },
      kind: "append_entries",
      way_ppm: 500_000,
      cause,
    } as const;
    const recent = [1, 2, 3, 4, 5].map(
      (id): Notice => ({
        at_us: 1000 * id,
        event: id,
        what: { message_lost: { ...lost, message: id } },
      }),
    );
    return flashesOf(
      { view: { broken: [], offers: { clocks: true } } as never, recent, nowUs },
      { speed: 1 },
    ).map(({ age }) => age);
  };
  expect(agesOf("chance", 5000)).toEqual([0]);
  expect(agesOf("chance", 455_000)).toEqual([0.5]);
  expect(agesOf("chance", 905_000)).toEqual([]);
  expect(agesOf("cut", 5000)).toEqual([]);
});

test(
  "messages say what they ask, and a lost reply stays in the picture",
  withLearner((learner) => {
    const about = (from: number | "client") => [{ message: { from } }];
    const cut = { at_us: 201_000, do: { isolate: { replica: 3 } } };
    const moments: [object, object[], string[]][] = [
      [{ at_us: 17_000, show: SHOW, about: about(1) }, [], ["Vote for me in term 1?"]],
      [{ at_us: 205_000, about: about("client") }, [], ["Put x=7", "You", "Saving x = 7 …"]],
      [
        { at_us: 216_000, show: SHOW, about: [...about(1), { cell: { replica: 2, index: 1 } }] },
        [],
        ["Do you have entry 1", "from term 1?", "Then store x=7"],
      ],
      [{ at_us: 260_000, about: ["client"] }, [], ["✓ x = 7 saved"]],
      [{ at_us: 260_000, about: [{ message: { to: 3 } }] }, [cut], ["✕ Entries lost"]],
    ];
    for (const [step, actions, expected] of moments) {
      expect(textsOn(pictureWith(learner, step, actions))).toEqual(
        expect.arrayContaining(expected),
      );
    }
    // The test of all lessons relies on this: a thing that is not there has no box.
    const drawn = pictureOf(learner);
    expect(outlinesOf(drawn, { message: { to: 3 } })).toHaveLength(1);
    expect(outlinesOf(drawn, { message: { to: 2 } })).toEqual([]);
    expect(outlinesOf(drawn, { cell: { replica: 1, index: 1 } })).toEqual([]);
  }),
);

test(
  "a joint configuration is written out in full",
  withLearner((learner) => {
    const change = { at_us: 300_000, do: { change_membership: { voters: [1] } } };
    const drawn = pictureWith(learner, { at_us: 305_000, show: SHOW }, [change]);
    expect(textsOn(drawn)).toEqual(expect.arrayContaining(["R1–R3", "→R1"]));
  }),
);
