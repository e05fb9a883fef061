/** Tests accessibility with axe-core, and that the layout is intact at every width. */

import type { Page } from "@playwright/test";
import {
  call,
  choose,
  clickOnStage,
  expect,
  goTo,
  leaderOf,
  openElected,
  openPage,
  speedUp,
  test,
} from "../cluster.js";
import { MORE, opener, openMenu, pickScenario, showTab, use } from "../menus.mjs";
import { violations } from "./axe.js";

/**
 * Returns axe's violations for the page, or for one part of the cluster if only that has changed.
 * In dark mode only contrast is checked, since nothing else differs.
 */
async function faults(page: Page, ...part: string[]): Promise<string[]> {
  const isDark = await page.evaluate(() => matchMedia("(prefers-color-scheme: dark)").matches);
  return violations(page, {
    ...(part.length > 0 && { within: ["raft-cluster", ...part] }),
    ...(isDark && { rules: ["color-contrast"] }),
  });
}

test("axe finds a fault that is planted in a shadow tree", async ({ sharedPage: page }) => {
  const cluster = await openElected(page);
  await cluster.getByRole("button", { name: "Put", exact: true }).evaluate((button) => {
    button.after(document.createElement("button"));
  });
  const planted = [expect.stringMatching(/^button-name: <button>/)];
  expect(await violations(page, { rules: ["button-name"] })).toEqual(planted);
  expect(await faults(page, "raft-client-form")).toEqual(planted);
});

for (const colorScheme of ["light", "dark"] as const) {
  test(`axe finds no violations, ${colorScheme}`, async ({ sharedPage: page }) => {
    await page.emulateMedia({ colorScheme });
    const cluster = await openPage(page, "?scenario=leader-crash");
    await goTo(cluster, 500_000);
    const leader = await leaderOf(cluster);
    await cluster.getByRole("button", { name: "More requests" }).click();
    expect(await faults(page, "raft-client-form")).toEqual([]);
    await page.keyboard.press("Escape");
    expect(await faults(page)).toEqual([]);
    for (const tab of ["Why?", "Table", "Settings"]) {
      await showTab(cluster, tab);
      expect(await faults(page, "raft-side-panel"), tab).toEqual([]);
    }
    await cluster.getByRole("tab", { name: "Narration" }).click();
    await clickOnStage(cluster, leader);
    await expect(cluster.getByRole("menuitem", { name: "Crash", exact: true })).toBeVisible();
    const menu = await faults(page, "raft-stage", "raft-action-menu");
    expect(menu, "a replica's menu").toEqual([]);
    expect(await faults(page, "raft-side-panel"), "a replica's facts").toEqual([]);
    await choose(cluster, "Select for a partition");
    await call(cluster, (element) => element.open("{"));
    await showTab(cluster, "Events");
    await cluster.getByRole("checkbox", { name: "everything" }).check();
    expect(await faults(page), "a selection and a message").toEqual([]);
    await use(cluster, "Help");
    expect(await faults(page, "raft-help"), "the help").toEqual([]);
    await cluster.getByRole("tab", { name: "Symbols" }).click();
    expect(await faults(page, "raft-help"), "the symbols").toEqual([]);
  });
}

for (const colorScheme of ["light", "dark"] as const) {
  test(`axe finds no violations in what is opened beside that, ${colorScheme}`, {
    tag: colorScheme === "dark" ? "@all" : [],
  }, async ({ sharedPage: page }) => {
    await page.emulateMedia({ colorScheme });
    // The scenario's narration was written for another seed, and the panel says so.
    const cluster = await openPage(page, "?scenario=leader-crash&seed=1");
    await goTo(cluster, 500_000);
    expect(await faults(page, "raft-side-panel"), "another seed").toEqual([]);

    const flying = () => call(cluster, (element) => element.simulation?.messages().length ?? 0);
    while ((await flying()) === 0) {
      await call(cluster, (element) => element.stepOverTicks());
    }
    const stage = cluster.locator("raft-stage-a11y");
    for (const name of [/^Link R1 – R2/, / from [RC]\d to [RC]\d/, /^Client 2,/]) {
      await stage.getByRole("button", { name }).first().focus();
      await page.keyboard.press("Enter");
      await expect(cluster.getByRole("menu")).toBeVisible();
      const found = await faults(page, "raft-stage", "raft-action-menu");
      expect(found, `the menu of ${name}`).toEqual([]);
      await page.keyboard.press("Escape");
    }
    await stage
      .getByRole("button", { name: /^Entry \d+ of / })
      .first()
      .focus();
    await page.keyboard.press("Enter");
    await expect(cluster.locator("raft-inspector")).toContainText(/Entry \d+ of/);
    expect(await faults(page, "raft-side-panel"), "an entry").toEqual([]);

    await call(cluster, (element) => element.inspect({ kind: "replica", id: 2 }));
    for (const [tab, panel] of [
      ["Settings", "raft-start-panel"],
      ["Why?", "raft-inspector"],
    ] as const) {
      await showTab(cluster, tab);
      const parts = cluster.locator(`${panel} summary`);
      await expect(parts.first()).toBeAttached();
      for (const part of await parts.all()) {
        await part.click();
      }
      expect(await faults(page, "raft-side-panel"), `${tab}, all of it`).toEqual([]);
    }
    for (const name of ["Export", "Embed"]) {
      await use(cluster, name);
      await expect(cluster.getByRole("dialog")).toBeVisible();
      expect(await faults(page, "raft-share"), name).toEqual([]);
      await page.keyboard.press("Escape");
    }
    await use(cluster, "Both");
    await cluster.getByRole("checkbox", { name: "as a list" }).check();
    expect(await faults(page, "raft-spacetime"), "the diagram as a list").toEqual([]);

    // A world that has stopped, under a broken rule.
    await pickScenario(cluster, "commits-older-term");
    await speedUp(cluster, 10);
    await call(cluster, (element) => element.play());
    await expect(cluster.locator(".banner")).toContainText("The simulation has stopped");
    expect(await faults(page), "a broken property").toEqual([]);
  });
}

test("no sideways scrolling from 360 to 2560 pixels", async ({ sharedPage: page }) => {
  await page.setViewportSize({ width: 360, height: 800 });
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 500_000);
  for (const width of [360, 480, 768, 1024, 1280, 1920, 2560]) {
    await page.setViewportSize({ width, height: 800 });
    for (const tab of ["Narration", "Why?", "Table", "Settings"]) {
      await showTab(cluster, tab);
      const wide = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(wide, `${tab} at ${width} pixels`).toBeLessThanOrEqual(width);
      const panel = await cluster
        .getByRole("tabpanel")
        .evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
      expect(panel, `${tab} at ${width} pixels`).toBeLessThanOrEqual(0);
    }
  }
});

test("stage, transport and form are in sight at 1280 × 800", async ({ sharedPage: page }) => {
  const cluster = await openPage(page);
  for (const part of ["raft-stage", "raft-transport", "raft-client-form", "raft-side-panel"]) {
    await expect(cluster.locator(part)).toBeInViewport({ ratio: 1 });
  }
  const stage = await cluster.locator("raft-stage").boundingBox();
  expect((stage?.width ?? 0) * (stage?.height ?? 0)).toBeGreaterThan((1280 * 800) / 3);
});

test.describe("by touch", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("fingers find targets of 40 pixels", async ({ sharedPage: page }) => {
    const cluster = await openPage(page);
    await openMenu(cluster, "Scenario:");
    const targets = await cluster
      .locator(".top, raft-transport, raft-client-form, raft-side-panel")
      .locator("button, select, input:not(.unseen)")
      .evaluateAll((controls) =>
        controls
          .filter((control) => control.checkVisibility())
          .map((control) => {
            const { width, height } = control.getBoundingClientRect();
            return { html: control.outerHTML, width, height };
          }),
      );
    expect(targets.length).toBeGreaterThan(10);
    expect(targets.filter(({ width, height }) => width < 40 || height < 40)).toEqual([]);

    await opener(cluster, MORE).tap();

    // A tap opens the actions, a long press selects.
    const box = await cluster.locator("raft-stage-a11y [data-subject='replica 2']").boundingBox();
    const [x, y] = [(box?.x ?? 0) + (box?.width ?? 0) / 2, (box?.y ?? 0) + (box?.height ?? 0) / 2];
    await page.touchscreen.tap(x, y);
    await expect(cluster.getByRole("menuitem", { name: "Crash", exact: true })).toBeVisible();
    await cluster.getByRole("button", { name: "Close the menu" }).tap();
    await expect(cluster.getByRole("menuitem")).toHaveCount(0);
    const touch = { pointerType: "touch", pointerId: 7, clientX: x, clientY: y, bubbles: true };
    const canvas = cluster.locator("raft-stage canvas.front");
    await canvas.dispatchEvent("pointerdown", touch);
    await expect
      .poll(() => call(cluster, (element) => element.controller.state.selected))
      .toEqual([2]);
    await canvas.dispatchEvent("pointerup", touch);
  });
});

test("the theme switch and the element's attribute overrule the system", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "light" });
  const cluster = await openPage(page);
  const ground = () =>
    cluster.locator("canvas.back").evaluate((canvas) => {
      const ctx = (canvas as HTMLCanvasElement).getContext("2d");
      return ctx?.getImageData(2, 2, 1, 1).data[0] ?? -1;
    });
  await expect.poll(ground).toBeGreaterThan(200);
  await page.getByLabel("Settings of the page").click();
  await page.getByRole("radio", { name: "Dark" }).check();
  await expect.poll(ground).toBeLessThan(60);
  await page.getByRole("radio", { name: "System" }).check();
  await expect.poll(ground).toBeGreaterThan(200);
  await page.emulateMedia({ colorScheme: "dark" });
  await expect.poll(ground).toBeLessThan(60);
});

test("whoever comes by keyboard is told the keys, and asks why an entry is not committed", async ({
  page,
}) => {
  const cluster = await openPage(page, "?scenario=figure-8");
  await goTo(cluster, 380_000);
  await call(cluster, (element) => element.focusStage());
  await expect(cluster.locator(".status")).toContainText("W: why");
  await page.keyboard.press("w");
  const why = { name: "Why is entry 2 not committed?", exact: true };
  await expect(cluster.getByRole("button", why)).toBeVisible();
});
