/**
 * Tests a visitor's first ten minutes: the guide, its tasks, and the way to the laboratory and
 * back.
 */

import type { Locator, Page } from "@playwright/test";
import {
  afterTimers,
  call,
  clickOnStage,
  expect,
  laidOut,
  ready,
  replica,
  test,
  view,
} from "../cluster.js";
import { boxOf, overlap } from "../looks.js";
import { hurry, openScreen, setFontSize } from "./lesson-screens.js";

/** Opens the page at its first lesson, with the guide sped up. */
async function openGuide(page: Page, query = "#learn.lesson-1.1"): Promise<Locator> {
  await page.goto(`./${query}`);
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  await call(cluster, ({ controller }) => {
    controller.guide.haste = "faster";
  });
  return cluster;
}

/** Waits until the guide pauses at the step's moment, and returns that time. */
async function resting(cluster: Locator): Promise<number> {
  await expect
    .poll(() => call(cluster, ({ controller }) => controller.state.guide?.phase))
    .toBe("waiting");
  return call(cluster, ({ simulation }) => simulation?.nowUs ?? 0);
}

const next = (cluster: Locator) => cluster.getByRole("button", { name: "Next" }).click();
const bar = (cluster: Locator) => cluster.locator("raft-guide-bar");

test("the first steps of lesson 1 play, wait, and keep their address", async ({ page }) => {
  const cluster = await openGuide(page);
  await hurry(cluster);

  await test.step("a first visitor gets one text, one big button, and few controls", async () => {
    await expect(cluster.getByRole("heading")).toHaveText("Five computers that agree");
    await expect(cluster.getByRole("button", { name: "Next" })).toBeInViewport();
    // Count the controls that Tab can reach, including the stage.
    const controls = page.locator(
      "a:visible, summary:visible, button:visible:not([tabindex='-1']):not(:disabled), input:visible",
    );
    expect(await controls.count()).toBeLessThanOrEqual(12);
  });

  await test.step("time runs to the moment of a step, and waits there for “Next”", async () => {
    // Copies of x = 7 are on their way.
    expect(await resting(cluster)).toBe(1_013_500);
    expect((await view(cluster)).replicas.map(({ log }) => log.last_index)).toEqual([
      2, 2, 3, 2, 2,
    ]);
    await afterTimers(page, 1000);
    expect(await resting(cluster)).toBe(1_013_500);
    await next(cluster);
    await expect(cluster.getByRole("heading")).toHaveText("Two more have stored it");
    expect(await resting(cluster)).toBe(1_021_500);
    expect((await view(cluster)).replicas.map(({ log }) => log.last_index)).toEqual([
      2, 3, 3, 3, 2,
    ]);
    await next(cluster);
    await resting(cluster);
    await cluster.getByRole("button", { name: "Back" }).click();
    expect(await resting(cluster)).toBe(1_021_500);
    await cluster.getByRole("button", { name: "Watch again" }).click();
    expect(await resting(cluster)).toBe(1_021_500);
  });

  await test.step("what the step does not allow leaves the lesson, and the way back is offered", async () => {
    await cluster.getByRole("button", { name: "Back" }).click();
    const us = await resting(cluster);
    // Inspecting a replica does not leave the lesson.
    await clickOnStage(cluster, 3);
    await expect(bar(cluster).getByText("R3, leader")).toBeVisible();
    await expect(cluster.getByRole("heading")).toHaveText("Five computers that agree");
    await bar(cluster).getByRole("button", { name: "Crash" }).click();
    await expect(cluster.getByRole("heading")).toHaveText("You have left the lesson");
    await expect(cluster.locator("raft-guide")).toContainText("R3 crashes");
    // The guide narrates the current events.
    await expect(cluster.locator("raft-guide")).toContainText("Now:");
    await expect.poll(async () => (await view(cluster)).leader).not.toBe(3);
    await cluster.getByRole("button", { name: "Back to the lesson" }).click();
    expect(await resting(cluster)).toBe(us);
    await expect(replica(cluster, /^R3, leader/)).toBeAttached();
    // The user's action is kept as a branch.
    const branches = await call(cluster, ({ simulation }) => simulation?.branches().branches ?? []);
    expect(branches).toHaveLength(2);
  });

  await test.step("who asks for reduced motion gets the moments without the way there", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    expect(await resting(cluster)).toBe(1_013_500);
    // The phase is read in the task of the press, because the hurried way would soon end too.
    const phase = await cluster
      .getByRole("button", { name: "Next" })
      .evaluate((button: HTMLElement) => {
        button.click();
        return document.querySelector("raft-cluster")?.controller.state.guide?.phase;
      });
    expect(phase).toBe("waiting");
  });

  await test.step("the address keeps the step", async () => {
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await expect(page).toHaveURL(/#learn\.lesson-1\.1\.2$/);
    await page.reload();
    await ready(cluster);
    await expect(cluster.getByRole("heading")).toHaveText("Two more have stored it");
    expect(await resting(cluster)).toBe(1_021_500);
  });

  await test.step("a scenario opens at its address, and leads to the lessons", async () => {
    await page.goto("./#learn.leader-crash.1");
    await expect(cluster.getByRole("heading")).toHaveText("No leader");
    await cluster.getByRole("button", { name: "All lessons" }).click();
    await expect(cluster.getByRole("button", { name: "Continue lesson 1" })).toBeVisible();
  });
});

test("the first tasks of lesson 1 can be solved with the bar, or with hints", async ({ page }) => {
  const cluster = await openGuide(page, "#learn.agreement.5");
  await hurry(cluster);

  await test.step("a task is solved in whatever way, and says why not yet", async () => {
    await resting(cluster);
    await expect(cluster.getByRole("heading")).toHaveText("Your turn");
    const crash = async (id: number) => {
      await clickOnStage(cluster, id);
      await bar(cluster).getByRole("button", { name: "Crash" }).click();
    };
    await crash(1);
    // A value that is too long stays in its field, which says so.
    const field = bar(cluster).getByRole("textbox");
    await field.fill("v".repeat(5000));
    await field.press("Enter");
    await expect
      .poll(() => field.evaluate((it: HTMLInputElement) => it.validationMessage))
      .toMatch(/4096.*5000/);
    await expect(field).toHaveValue("v".repeat(5000));
    await field.fill("8");
    await bar(cluster).getByRole("button", { name: "Put" }).click();
    await expect(cluster.locator("raft-guide .not")).toContainText("Only one has crashed");
    await cluster.getByRole("button", { name: "Start again" }).click();
    await resting(cluster);
    await crash(3);
    await crash(4);
    await bar(cluster).getByRole("textbox").fill("8");
    await bar(cluster).getByRole("button", { name: "Put" }).click();
    await expect(cluster.locator("raft-guide .yes")).toContainText("a majority");
    await next(cluster);
    await expect(cluster.getByRole("heading")).toHaveText("Stop the cluster");
  });

  await test.step("the bar says “saved” only of the value that is in it", async () => {
    await resting(cluster);
    const value = bar(cluster).getByRole("textbox");
    // The form offers the value that the text asks for, and not the one that the lesson has saved.
    await expect(value).toHaveValue("9");
    await expect(bar(cluster).getByText("✓ saved")).toHaveCount(0);
    await bar(cluster).getByRole("button", { name: "Put" }).click();
    await expect(bar(cluster).getByText("✓ x = 9 saved")).toBeVisible();
    // This task is about a value that cannot be saved, so it needs a new one.
    await expect(value).toHaveValue("10");
    await value.fill("9");
    await expect(bar(cluster).getByText("✓ saved")).toBeVisible();
    await value.fill("10");
    await expect(bar(cluster).getByText("✓ saved")).toHaveCount(0);
    await page.goto("./#learn.lesson-1.1.5");
    await expect(value).toHaveValue("8");
  });

  await test.step("hints lead to the solution, and the opening to the rest of lesson 1", async () => {
    await page.goto("./#learn.agreement.6");
    await expect(cluster.getByRole("heading")).toHaveText("Stop the cluster");
    await resting(cluster);
    for (const hint of ["How many of five", "Two must be left"]) {
      await cluster.getByRole("button", { name: "Hint" }).click();
      await expect(cluster.locator("raft-guide .hint")).toContainText(hint);
    }
    await cluster.getByRole("button", { name: "Show me how" }).click();
    await expect(cluster.locator("raft-guide .yes")).toContainText("not a majority");
    await next(cluster);
    await expect(page).toHaveURL(/#learn\.lesson-1\.8\.3$/);
  });
});

test("the header's menu leads from a lesson to the laboratory and the manual", async ({ page }) => {
  const cluster = await openGuide(page);
  await hurry(cluster);

  await test.step("a cluster that is taken to the laboratory shows the same moment, and leads back", async () => {
    await resting(cluster);
    const { events } = await view(cluster);
    await page.getByLabel("Settings of the page").click();
    await page.getByRole("button", { name: "Take this cluster to the laboratory" }).click();
    await expect(cluster.getByRole("button", { name: "Explain", exact: true })).toBeVisible();
    expect((await view(cluster)).events).toBe(events);
    expect(await call(cluster, ({ playing }) => playing)).toBe(false);
    await page.getByRole("link", { name: "Learn" }).click();
    await expect(cluster.getByRole("heading")).toHaveText("Five computers that agree");
    expect((await view(cluster)).events).toBe(events);
  });

  await test.step("the header's menu closes with Escape, with a click beside it, and with a new address", async () => {
    const menu = page.getByRole("link", { name: "Glossary", exact: true });
    for (const close of [
      () => page.keyboard.press("Escape"),
      () =>
        page
          .locator("header")
          .first()
          .click({ position: { x: 2, y: 2 } }),
      () => page.goto("./#learn.lessons"),
    ]) {
      await page.locator("summary").click();
      await expect(menu).toBeVisible();
      await close();
      await expect(menu).toBeHidden();
    }
  });

  await test.step("the manual opens from the page", async () => {
    // After a response without content, the browser stays on the page.
    await page.route("**/docs/*.html", (route) => route.fulfill({ status: 204 }));
    await page.locator("summary").click();
    for (const [name, file] of [
      ["Glossary", "glossary"],
      ["Raft in ten minutes", "ten-minutes"],
    ] as const) {
      const navigation = page.waitForRequest((request) => request.isNavigationRequest());
      await page.getByRole("link", { name, exact: true }).click();
      expect((await navigation).url()).toMatch(new RegExp(`/docs/${file}\\.html$`));
    }
    await page.keyboard.press("Escape");
    await page.unrouteAll();
  });

  await test.step("the header's menu leads to the store's example", async () => {
    await page.locator("summary").click();
    await page.getByRole("link", { name: "Three nodes in one short script" }).click();
    await expect(page.getByRole("img")).toHaveAccessibleName(/R\d follower/);
  });
});

test("stage, text, button and form are on one screen", async ({ sharedPage: page }) => {
  const cluster = await openScreen(page, "#learn.lesson-1.1.5");
  for (const [width, height, font] of [
    [360, 640, 100],
    [360, 740, 200],
    [820, 1180, 100],
    [1280, 800, 200],
  ] as const) {
    await test.step(`of ${width} × ${height}, at ${font} %`, async () => {
      await page.setViewportSize({ width, height });
      await setFontSize(cluster, font);
      await laidOut(cluster);
      for (const part of [
        "raft-stage",
        "raft-guide h2",
        "raft-guide .big",
        "raft-guide-bar form",
      ]) {
        await expect(cluster.locator(part), part).toBeInViewport({ ratio: 0.9 });
      }
      const stage = await boxOf(cluster.locator("raft-stage"));
      const form = await boxOf(bar(cluster).locator("form"));
      expect(overlap(stage, form)).toBe(false);
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      expect(wide).toBeLessThanOrEqual(0);
    });
  }
});
