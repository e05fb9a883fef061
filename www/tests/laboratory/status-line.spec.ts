import { RaftEventList } from "../../src/cluster/controls/event-list.js";
import { FIRST_SPEED } from "../../src/model/core/speed.js";
import { call, expect, goTo, openPage, speedUp } from "../cluster.js";
import { FRAMES_MAX } from "../driver.js";
import { pickScenario } from "../menus.mjs";
import { textIn } from "../rendered.js";
import { test } from "./model.js";

test("after a stop the next scenario plays; one that is paused says so", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=commits-older-term");
  await speedUp(cluster, 10);
  await expect.poll(() => call(cluster, (element) => element.playing)).toBe(false);
  await cluster.getByRole("button", { name: "Play", exact: true }).click();
  await expect(
    cluster.getByText(/The simulation has stopped because a property is broken/),
  ).toBeVisible();
  await pickScenario(cluster, "bridge");
  await expect(cluster.getByRole("button", { name: "Pause" })).toBeVisible();

  await page.keyboard.press("Escape");
  await cluster.getByRole("button", { name: "Pause" }).click();
  await pickScenario(cluster, "tied-vote");
  const atStart = cluster.getByText("Paused at the start: press Play.");
  await expect(atStart).toBeVisible();
  await call(cluster, (element) => element.step());
  await expect(atStart).toBeHidden();
});

test("what is done is told in plain sentences", ({ lab }) => {
  lab.open("diverging-log", 200_000);
  expect(lab.journal).toContain("R1 times out early.");
  expect(textIn(lab.render(RaftEventList))).not.toMatch(/by hand|is to be|You believe/);
});

test("with less motion it says why it is paused, and goes on in still pictures", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.clock.install();
  const cluster = await openPage(page);
  const notice = cluster.getByText(/Paused for reduced motion/);
  // The notice fits its line.
  for (const width of [360, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    await expect(notice).toBeVisible();
    await expect.poll(() => notice.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
  }
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 600_000);
  await cluster.getByRole("button", { name: "Play", exact: true }).click();
  const front = cluster.locator("raft-stage canvas.front");
  const pictures = new Set<string>();
  for (let ms = 0; ms < 1500; ms += 150) {
    await page.clock.runFor(150);
    pictures.add(await front.evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL()));
  }
  expect(pictures.size).toBeLessThanOrEqual(5);
  expect(pictures.size).toBeGreaterThan(1);
});

test("the status line does not speak of a moment that is gone", ({ lab }) => {
  lab.goTo(300_000);
  expect(lab.controller.state.status).toMatch(/^At 0\.300 s/);
  lab.playUntil(() => lab.controller.state.status === "");
});

test("the message about a stale read leaves the form free, and goes when its moment is left", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=reads-without-round");
  const banner = cluster.locator(".banner");
  await speedUp(cluster);
  await expect(banner).toContainText(/entry \d+\. Planted flaw/);
  await cluster.getByRole("button", { name: "Put", exact: true }).click({ trial: true });
  await goTo(cluster, 900_000);
  await expect(banner).toBeHidden();
  await call(cluster, (element) => element.play());
  await expect(banner).toContainText("Stale read!");
  await call(cluster, (element) => element.play());
  await expect(banner).toBeHidden();
});

test("a step under a hint goes on to the next caption", ({ lab }) => {
  const { controller } = lab;
  controller.pace.speed = FIRST_SPEED;
  lab.open("failover");
  const steps = [false, true, true].map((isHinted) => {
    if (isHinted) {
      controller.showHint("Press a key.");
    }
    controller.steps.next();
    for (let frame = 0; frame < FRAMES_MAX && controller.playing; frame += 1) {
      lab.drawFrame();
    }
    const fact = controller.state.line?.fact;
    return fact?.kind === "caption" && fact.step;
  });
  expect(steps).toEqual([0, 1, 2]);
});

test("a hint does not bring back a status that has ended under it", ({ lab }) => {
  const { controller } = lab;
  const kinds = [false, true].map((plays) => {
    lab.open({ replicas: 3, seed: 1 }, 1_000_000);
    // From 1×, there is no narrator that clears the line.
    controller.pace.speed = 1;
    controller.steps.next();
    controller.showHint("Press a key.");
    if (plays) {
      lab.playUntil(() => lab.view.now_us > 1_500_000);
      controller.pause();
    }
    controller.endHint();
    return controller.state.statusLine?.kind;
  });
  expect(kinds).toEqual(["step_forwards", undefined]);
});
