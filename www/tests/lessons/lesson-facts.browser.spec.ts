/** The facts that a lesson's stage states in words: sessions, slow links and disks, and a broken rule. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { latenciesAfter } from "../../src/model/core/world/latencies.js";
import { call, expect, openPage, test } from "../cluster.js";
import { textsOf } from "../looks.js";

test.use({ everyFrame: true, reducedMotion: "reduce" });

interface Part {
  title: string;
  recording?: { scenario: { flaw?: string } };
  steps?: { task?: { decide?: object } }[];
}

async function openCourse(page: Page): Promise<Locator> {
  const cluster = await openPage(page, "#learn.lesson-2.2");
  await expect
    .poll(() => call(cluster, ({ controller }) => controller.state.guide?.place?.chapter))
    .toBe(1);
  return cluster;
}

/** Returns the texts of a step. `lesson` and `step` count from 1, and lesson 11 is the exam. */
async function textsAt(
  cluster: Locator,
  lesson: number,
  wanted: string | ((part: Part) => unknown),
  step = 1,
): Promise<string[]> {
  const name = lesson > 10 ? "exam" : `${lesson}`.padStart(2, "0");
  const file = new URL(`../../../src/runs/lesson/chapters/${name}.json`, import.meta.url);
  const { parts }: { parts: Part[] } = JSON.parse(readFileSync(file, "utf8"));
  const part = parts.findIndex(
    typeof wanted === "string" ? ({ title }) => title === wanted : wanted,
  );
  expect(part).toBeGreaterThanOrEqual(0);
  await cluster.evaluate(
    async (element, { place, at }) => {
      const { controller } = element as RaftCluster;
      const before = controller.run;
      controller.guide.school?.open(place);
      while (controller.run === before || controller.state.guide?.place?.part !== place.part) {
        await new Promise(requestAnimationFrame);
      }
      controller.guide.show(at);
      while (controller.state.guide?.phase !== "waiting") {
        await new Promise(requestAnimationFrame);
      }
    },
    { place: { chapter: lesson - 1, part }, at: step - 1 },
  );
  return textsOf(cluster, "front");
}

const including = (...texts: string[]) => expect.arrayContaining(texts);

test("a link has the latency that was set last, and its own before the network's", () => {
  const quality = (us: number) => ({ latency: { fixed: { us } } });
  const scenario = {
    network: quality(1),
    client_network: quality(2),
    links: [{ from: 1, to: 2, quality: quality(3) }],
    client_links: [{ client: 1, replica: 2, quality: quality(4) }],
  };
  const latencies = latenciesAfter(scenario, [
    { set_link: { from: 1, to: 3, quality: quality(5) } },
    { set_link: { from: 1, to: 3 } },
    { set_network: { quality: quality(6) } },
  ]);
  expect([latencies(1, 2), latencies(1, 3), latencies(-1, 1), latencies(2, -1)]).toEqual(
    [3, 6, 2, 4].map((us) => quality(us).latency),
  );
});

test("sessions, delays and skipped entries are shown where the steps are about them", async ({
  sharedPage: page,
}) => {
  const cluster = await openCourse(page);
  const sessions = "With the rule: sessions";
  expect(await textsAt(cluster, 7, sessions)).toEqual(
    including("#1: Put x=1 (delayed)", "Your session", "last applied: #1"),
  );
  expect(await textsAt(cluster, 7, sessions, 3)).toEqual(
    including("#1", "#2", "last applied: #2", "#1 skipped"),
  );
  const broken = await textsAt(cluster, 7, "Without the rule: an old request comes back", 4);
  await expect(cluster.locator(".flaw")).toContainText(
    "Broken on purpose: here a command that a client sends again",
  );
  expect(broken.join(" ")).not.toMatch(/session|skipped|#/);
  expect(await textsAt(cluster, 7, "Gone for too long")).toContain("kept for 2 s");
  const idle = await textsAt(cluster, 7, "Gone for too long", 2);
  expect(idle).toEqual(including("kept for 2 s", "#2: Put x=2"));
  expect(idle).not.toContain("(delayed)");
  expect(await textsAt(cluster, 7, "No reply, but saved")).toContain("Never retries");
});

test("slow links and slow disks show their times", async ({ sharedPage: page }) => {
  const cluster = await openCourse(page);
  const cities = "Two in Sydney, three in Paris";
  expect(await textsAt(cluster, 10, cities, 2)).toEqual(including("Sydney", "120 ms", "Paris"));
  expect(await textsAt(cluster, 10, "Around the world")).toContain("200 ms");
  expect(await textsAt(cluster, 6, "Three slow disks")).toEqual(including("Slow disk, 400 ms"));
  expect(await textsAt(cluster, 6, "With the rule: disk first")).toEqual(
    including("writing", "reply waits for the disk"),
  );
  expect(await textsAt(cluster, 6, "With the rule: disk first", 2)).toEqual(
    including("wiped", "✕ never written"),
  );
  expect(await textsAt(cluster, 6, "The power fails", 2)).not.toContain("✕ never written");
  expect((await textsAt(cluster, 10, "Too far behind")).join(" ")).not.toMatch(/\d ms/);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect
    .poll(() => textsAt(cluster, 10, cities, 2))
    .toEqual(including("Sydney", "120 ms", "Paris"));
});

test("a task says that there is a bug but not which, and the exam says neither", async ({
  sharedPage: page,
}) => {
  const cluster = await openCourse(page);
  const task = (await textsAt(cluster, 10, "A snapshot that takes too much")).join(" ");
  await expect(cluster.locator(".flaw")).toHaveText("Broken on purpose: this cluster has a flaw.");
  expect(task).not.toContain("deletes");
  const exam = (await textsAt(cluster, 11, (part) => part.recording?.scenario.flaw)).join(" ");
  expect(exam).toContain("R1");
  expect(exam).not.toMatch(/bug|flaw|rule/);
  await expect(cluster.locator(".flaw")).toHaveCount(0);
});

test("the replica that the learner plays is tagged", async ({ sharedPage: page }) => {
  const cluster = await openCourse(page);
  const texts = await textsAt(cluster, 2, (part) => part.steps?.[0]?.task?.decide);
  expect(texts).toEqual(including("You"));
});
