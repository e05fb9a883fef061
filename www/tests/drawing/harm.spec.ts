/** The picture of a harm, the two endings of a lesson, and the layouts outside the lessons. */
import { call, choose, clickOnStage, expect, goTo, openPage, replica, test } from "../cluster.js";
import { CHAPTERS } from "../lessons/lesson-files.js";
import { openScreen, press } from "../lessons/lesson-screens.js";
import { boxOf, textsOf } from "../looks.js";
import { use } from "../menus.mjs";

test.use({ everyFrame: true });

const BAD_ENDINGS = [
  "Replicas disagree. R3: applied x = 2; R2: applied x = 1. You were told that x = 1 was saved.",
  "Two leaders. R2: leader of term 1; R1: leader of term 1; R3: voted for R1 and R2.",
  "Saved value lost. R3: new leader has no x = 1; R1: committed x = 1. You were told that x = 1 was saved.",
  "Replicas disagree. R1: applied x = 2; R2: applied x = 1. You were told that x = 1 was saved.",
  "Committed, then lost. R5: new leader has no x = 1; R1: committed x = 1.",
  "R3: Candidate, term 4. No leader",
  "Leader deposed",
  "Saved value lost. R2: new leader has no x = 1; R1: committed x = 1. You were told that x = 1 was saved.",
  "Applied twice. R1: applied again x = 1; R1: applied x = 1. You were told that x = 2 was saved.",
  "Stale read. R1: read returned x = 1; R2: already saved x = 2.",
  "Replicas disagree. R2: applied x = 2; R1: applied x = 1. You were told that x = 1 was saved.",
];

test("each run without its rule ends in its harm, beside a run without any", async ({ page }) => {
  const all = CHAPTERS.flatMap(({ endings = [] }, chapter) =>
    endings.map((pair) => ({ ...pair, chapter })),
  );
  expect(all).toHaveLength(BAD_ENDINGS.length);
  const cluster = await openScreen(page, "#learn.lesson-2");
  for (const [at, { chapter, on, good }] of all.entries()) {
    await page.goto(`./#learn.lesson-${chapter + 1}.${on}.64`);
    await expect(cluster.locator("raft-endings canvas").first()).toHaveAccessibleName(
      new RegExp(`^Rule off.*${BAD_ENDINGS[at]}$`),
    );
    await expect(cluster.locator("raft-endings canvas").last()).toHaveAccessibleName(
      new RegExp(`^Rule on.*${good}$`),
    );
  }
});

test("one slider moves both endings, which stack on a phone and can be saved", async ({ page }) => {
  const cluster = await openScreen(page, "#learn.lesson-3.8.7");
  const [off, on] = [
    cluster.getByRole("img", { name: "Rule off" }),
    cluster.getByRole("img", { name: "Rule on" }),
  ];
  expect((await boxOf(off)).y).toBe((await boxOf(on)).y);
  await cluster.getByRole("slider").fill("290000");
  for (const panel of [off, on]) {
    await expect(panel).toHaveAccessibleName(/R1: x = 1. R2: x = 1. R3: x = 1$/);
  }
  const saved = page.waitForEvent("download");
  await press(cluster, "Save this picture");
  expect((await saved).suggestedFilename()).toBe("raftarium-two-endings.png");
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(async () => (await boxOf(off)).x - (await boxOf(on)).x).toBe(0);
});

test("the laboratory draws the harm in every layout, and only once it has occurred", async ({
  page,
}) => {
  const cluster = await openPage(page, "?scenario=ignores-older-log");
  await goTo(cluster, 800_000);
  expect(await textsOf(cluster, "front")).not.toContain("SAVED VALUE LOST");
  await goTo(cluster, 3_000_000);
  for (const [layout, own] of [
    ["Logs", "entry 2"],
    ["Disks", "Memory"],
    ["Regions", "Region 1"],
    ["Ring", "election timer"],
  ] as const) {
    await use(cluster, layout);
    expect([...(await textsOf(cluster, "back")), ...(await textsOf(cluster, "front"))]).toEqual(
      expect.arrayContaining(["SAVED VALUE LOST", "no x = 1", "saved", own]),
    );
    // The ring's logs have the same headings as the rows, so no text distinguishes the two.
    const kind = await call(
      cluster,
      ({ shadowRoot }) => shadowRoot?.querySelector("raft-stage")?.layout?.kind,
    );
    expect(kind === "rows", layout).toBe(layout === "Logs");
  }
});

test("the attribute `layout` arranges the stage, whose replicas keep their menus", async ({
  page,
}) => {
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);
  await call(cluster, (element) => element.setAttribute("layout", "rows"));
  await clickOnStage(cluster, 4);
  await choose(cluster, "Crash");
  await expect(replica(cluster, /^R4, crashed/)).toBeAttached();
  expect((await boxOf(replica(cluster, 1))).x).toBe((await boxOf(replica(cluster, 5))).x);
});

test("a question keeps its message on the stage once it is answered", async ({ page }) => {
  const cluster = await openScreen(page, "#learn.lesson-3.8.3");
  await press(cluster, "No");
  await expect(cluster.locator(".yes")).toBeVisible();
  expect((await textsOf(cluster, "front")).join(" ")).toContain("Do you have");
});

test("a phone shows the whole situation, above the stage", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openPage(page);
  await goTo(cluster, 1000);
  const sentence = cluster.locator("raft-situation").getByText("will ask for votes");
  await expect(sentence).toBeInViewport({ ratio: 1 });
  const { y, height } = await boxOf(sentence);
  expect(y + height).toBeLessThanOrEqual((await boxOf(cluster.locator("raft-stage"))).y + 1);
});
