/** The stage of a lesson: its layout,  the words on its messages, and the names in a step's text. */
import type { Locator, Page } from "@playwright/test";
import type { Notice, StepSubject } from "../../pkg/raftarium.js";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { planLessonRing } from "../../src/features/guide/stage/ring.js";
import { LESSON_STYLE } from "../../src/features/guide/stage/style.js";
import { flashesOf } from "../../src/model/describe/simulated-flashes.js";
import { gapToLine } from "../../src/picture/canvas/hit.js";
import { boxAround, type Disc } from "../../src/picture/paint/layout.js";
import { spotOnTrack, trackBetween } from "../../src/picture/paint/world/tracks.js";
import { call, expect, laidOut, openPage, replica, test } from "../cluster.js";
import { boxOf, textsOf } from "../looks.js";

test.use({ everyFrame: true, reducedMotion: "reduce" });

const WITH_LOGS = { ring: true, logs: true, stores: true, style: LESSON_STYLE };
const SHOW = ["logs", "terms"];
const put = (at_us: number, value: string) => ({
  at_us,
  do: { request: { operation: { put: { key: "x", value } } } },
});

/** R1 leads three replicas. Each message takes 10 ms, and the learner saves x = 7 at 200 ms. */
function lessonWith(step: object, actions: object[] = []) {
  const network = { latency: { fixed: { us: 10_000 } } };
  const scenario = {
    seed: 1,
    replicas: 3,
    network,
    client_network: network,
    timing: {
      heartbeat_ticks: 30,
      election_timeout_ticks_min: 200,
      election_timeout_ticks_max: 300,
    },
    workload: { clients: 0 },
    actions: [{ at_us: 10_000, do: { time_out: { replica: 1 } } }, put(200_000, "7"), ...actions],
  };
  return {
    title: "A test",
    recording: { format: 1, behaviour: 4, seed: 1, scenario, interventions: [] },
    steps: [{ say: "A step.", ...step }],
  };
}

async function show(cluster: Locator, lesson: ReturnType<typeof lessonWith>): Promise<void> {
  await cluster.evaluate(async (element, lesson) => {
    const { controller } = element as RaftCluster;
    const before = controller.run;
    controller.open(lesson as never);
    while (controller.run === before || controller.state.guide?.phase !== "waiting") {
      await new Promise(requestAnimationFrame);
    }
  }, lesson);
}

async function openLesson(page: Page, lesson: ReturnType<typeof lessonWith>): Promise<Locator> {
  const cluster = await openPage(page, "#learn.lesson-1.1");
  await show(cluster, lesson);
  return cluster;
}

function boxesOf(cluster: Locator, subject: StepSubject | "named") {
  return cluster.evaluate(
    (element, subject) => element.shadowRoot?.querySelector("raft-stage")?.boxesOf(subject) ?? [],
    subject,
  );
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
    return flashesOf({ view: { broken: [] } as never, recent, nowUs }, { speed: 1 }).map(
      ({ age }) => age,
    );
  };
  expect(agesOf("chance", 5000)).toEqual([0]);
  expect(agesOf("chance", 455_000)).toEqual([0.5]);
  expect(agesOf("chance", 905_000)).toEqual([]);
  expect(agesOf("cut", 5000)).toEqual([]);
});

test("in the dark, the dashes around a leader's value have the colour of text", async ({
  sharedPage: page,
}) => {
  await page.emulateMedia({ colorScheme: "dark" });
  const cluster = await openLesson(page, lessonWith({ at_us: 216_000 }));
  const dashed = await cluster
    .locator("canvas.front")
    .evaluateHandle((canvas: HTMLCanvasElement) => {
      const ctx = canvas.getContext("2d") as CanvasRenderingContext2D;
      const colours = new Set<unknown>();
      ctx.stroke = () => {
        if (ctx.getLineDash()[0] === 4) {
          colours.add(ctx.strokeStyle);
        }
      };
      return colours;
    });
  await call(cluster, ({ controller }) => controller.redraw());
  await expect.poll(() => dashed.evaluate((colours) => [...colours])).toEqual(["#e9eef4"]);
});

test("messages say what they ask, and a lost reply stays in the picture", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "#learn.lesson-1.1");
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
    await show(cluster, lessonWith(step, actions));
    expect(await textsOf(cluster, "front")).toEqual(expect.arrayContaining(expected));
  }
  // The test of all lessons relies on this: a thing that is not there has no box.
  expect(await boxesOf(cluster, { message: { to: 3 } })).toHaveLength(1);
  expect(await boxesOf(cluster, { message: { to: 2 } })).toEqual([]);
  expect(await boxesOf(cluster, { cell: { replica: 1, index: 1 } })).toEqual([]);
});

test("pointing at a name lights the thing, and pointing at the thing lights the name", async ({
  sharedPage: page,
}) => {
  const say = "R2 has x = 7 as entry 2 from term 1, and you know it. Do you see R3?";
  const cluster = await openLesson(
    page,
    lessonWith({ say, at_us: 700_000, show: SHOW, about: ["client"] }),
  );
  const text = cluster.locator("raft-guide p", { hasText: "R2 has" });
  const names = text.locator(".name");
  await expect(text).toHaveText(say);
  await expect(text).toMatchAriaSnapshot(`- paragraph: ${JSON.stringify(say)}`);
  await expect(names).toHaveText(["R2", "x = 7", "entry 2", "term 1", "R3"]);

  await names.getByText("R2").hover();
  await expect
    .poll(() => boxesOf(cluster, "named"))
    .toEqual(await boxesOf(cluster, { replica: 2 }));
  // Three cells, then also three discs, and then six cells and three discs.
  for (const [name, count] of [
    ["entry 2", 3],
    ["x = 7", 6],
    ["term 1", 9],
  ] as const) {
    await names.getByText(name).hover();
    await expect.poll(() => boxesOf(cluster, "named"), name).toHaveLength(count);
  }

  await laidOut(cluster);
  await replica(cluster, 3).hover({ force: true });
  await expect(text.locator("[data-lit]")).toHaveText(["x = 7", "term 1", "R3"]);
  await expect.poll(() => boxesOf(cluster, "named")).toEqual([]);
  await page.mouse.move(1, 1);
  await expect(text.locator("[data-lit]")).toHaveCount(0);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true });

  test("a touch lights a name and its thing, and the newest cell shows its command", async ({
    page,
  }) => {
    const writes = [1, 2, 3, 4, 5, 6].map((value) => put(250_000 + 50_000 * value, `${value}`));
    const cluster = await openLesson(
      page,
      lessonWith({ say: "R2 and R3.", at_us: 700_000, show: SHOW }, writes),
    );
    expect(await textsOf(cluster, "back")).toEqual(expect.arrayContaining(["1", "8", "x=6"]));
    await cluster.locator("raft-guide .name", { hasText: "R2" }).tap();
    await expect.poll(() => boxesOf(cluster, "named")).toHaveLength(1);
    await laidOut(cluster);
    await replica(cluster, 3).tap({ force: true });
    await expect(cluster.locator("raft-guide [data-lit]")).toHaveText("R3");
    await expect.poll(() => boxesOf(cluster, "named")).toEqual([]);
  });
});

test("a joint configuration is written out in full", async ({ sharedPage: page }) => {
  const change = { at_us: 300_000, do: { change_membership: { voters: [1] } } };
  const cluster = await openLesson(page, lessonWith({ at_us: 305_000, show: SHOW }, [change]));
  expect(await textsOf(cluster, "back")).toEqual(expect.arrayContaining(["R1–R3", "→R1"]));
});

test("with a font twice as large, the picture's labels are twice as large", async ({
  sharedPage: page,
}) => {
  const cluster = await openLesson(page, lessonWith({ at_us: 260_000 }));
  await cluster.evaluate((element) => element.style.setProperty("font-size", "32px"));
  const canvas = cluster.locator("canvas.front");
  await expect
    .poll(() => canvas.evaluate((it: HTMLCanvasElement) => it.getContext("2d")?.getTransform().a))
    .toBeCloseTo(2, 1);
  await expect.poll(async () => (await boxOf(replica(cluster, 1))).height).toBeGreaterThan(120);
});
