/** Checks the laboratory with axe-core. */

import type { Page } from "@playwright/test";
import {
  call,
  choose,
  clickOnStage,
  expect,
  goTo,
  leaderOf,
  nextFrames,
  openPage,
  speedUp,
  test,
} from "../cluster.js";
import { pickScenario, showTab, use } from "../menus.mjs";
import { EVERY_CASE } from "../wide.js";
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

/** Checks the whole page in the dark scheme. That is the sample of this scheme, unless every case runs. */
async function expectContrastInDark(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: "dark" });
  await expect(page.locator("raft-cluster:state(dark)")).toBeAttached();
  await nextFrames(page, 2);
  expect(await faults(page), "dark").toEqual([]);
}

for (const colorScheme of EVERY_CASE ? (["light", "dark"] as const) : (["light"] as const)) {
  test(`axe finds no violations, ${colorScheme}`, { tag: "@wide" }, async ({
    sharedPage: page,
  }) => {
    await page.emulateMedia({ colorScheme });
    const cluster = await openPage(page, "?scenario=leader-crash");
    await goTo(cluster, 500_000);
    const leader = await leaderOf(cluster);
    if (colorScheme === "light") {
      await test.step("axe finds a fault that is planted in a shadow tree", async () => {
        const button = await cluster
          .getByRole("button", { name: "Put", exact: true })
          .evaluateHandle((put) => {
            const button = document.createElement("button");
            put.after(button);
            return button;
          });
        const planted = [expect.stringMatching(/^button-name: <button>/)];
        expect(await violations(page, { rules: ["button-name"] })).toEqual(planted);
        expect(await faults(page, "raft-client-form")).toEqual(planted);
        await button.evaluate((it) => it.remove());
      });
    }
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
    if (colorScheme === "light") {
      await expectContrastInDark(page);
      await page.emulateMedia({ colorScheme });
    }
    await use(cluster, "Help");
    expect(await faults(page, "raft-help"), "the help").toEqual([]);
    await cluster.getByRole("tab", { name: "Symbols" }).click();
    expect(await faults(page, "raft-help"), "the symbols").toEqual([]);
  });

  test(`axe finds no violations in what is opened beside that, ${colorScheme}`, {
    tag: "@wide",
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
    if (colorScheme === "light") {
      await expectContrastInDark(page);
    }
  });
}
