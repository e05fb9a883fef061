/** Operates the laboratory and a figure with the keyboard alone. */
import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { FIRST_SCENARIO } from "../../src/model/state/state.js";
import {
  call,
  expect,
  goTo,
  leaderOf,
  openPage,
  replica,
  speedUp,
  test,
  view,
} from "../cluster.js";
import { host } from "../element/host-page.js";
import { use } from "../menus.mjs";
import { EVERY_CASE } from "../wide.js";

async function tabTo(page: Page, target: Locator, key = "Tab"): Promise<void> {
  const handle = await target.elementHandle();
  for (let presses = 0; presses < 40; presses += 1) {
    if (await handle?.evaluate((element) => element.matches(":focus"))) {
      return;
    }
    await page.keyboard.press(key);
  }
  throw new Error("the Tab key does not lead there");
}

test("the keys operate a cluster that plays", async ({ page }) => {
  const cluster = await openPage(page);

  await test.step("plays, pauses, steps and goes faster with keys on the stage", async () => {
    await replica(cluster, 1).focus();
    await page.keyboard.press("Space");
    await expect.poll(() => call(cluster, (element) => element.playing)).toBe(false);
    await expect(cluster.getByRole("menuitem")).toHaveCount(0);
    const { events } = await view(cluster);
    await page.keyboard.press(".");
    await expect.poll(async () => (await view(cluster)).events).toBe(events + 1);
    await page.keyboard.press(",");
    await expect.poll(async () => (await view(cluster)).events).toBe(events);
    await page.keyboard.press("+");
    expect(await call(cluster, (element) => element.speed)).toBe(1 / 5);
    await page.keyboard.press("-");
    await page.keyboard.press("-");
    expect(await call(cluster, (element) => element.speed)).toBe(1 / 20);
    await page.keyboard.press("Space");
    await expect.poll(() => call(cluster, (element) => element.playing)).toBe(true);

    await page.keyboard.press("?");
    const help = cluster.getByRole("dialog", { name: "Help" });
    await expect(help).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(help).toBeHidden();
  });

  await test.step("asks, breaks and mends by keyboard alone", async () => {
    await speedUp(cluster);
    const leader = await leaderOf(cluster);

    // A put.
    const key = cluster.getByLabel("key", { exact: true });
    await tabTo(page, key);
    await page.keyboard.press("ControlOrMeta+A");
    await page.keyboard.type("pet");
    await page.keyboard.press("Tab");
    await page.keyboard.press("ControlOrMeta+A");
    await page.keyboard.type("cat");
    await page.keyboard.press("Enter");
    await expect(cluster.locator("output", { hasText: "Saved pet = cat" })).toBeVisible();

    // Tab back to the stage, move along the replicas to the leader, open its menu, and crash it.
    await tabTo(page, replica(cluster, 1), "Shift+Tab");
    for (let at = 1; at < leader; at += 1) {
      await page.keyboard.press("ArrowRight");
    }
    await expect(replica(cluster, leader)).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(cluster.getByRole("menuitem", { name: "Crash", exact: true })).toBeFocused();
    await page.keyboard.press("ArrowDown");
    await expect(cluster.getByRole("menuitem", { name: "Cut off" })).toBeFocused();
    await page.keyboard.press("Escape");
    await expect(cluster.getByRole("menuitem")).toHaveCount(0);
    await expect(replica(cluster, leader)).toBeFocused();
    await page.keyboard.press("Enter");
    await page.keyboard.press("Enter");
    await expect(replica(cluster, leader)).toHaveAccessibleName(/crashed/);
    await expect(replica(cluster, leader)).toBeFocused();
    await expect.poll(async () => (await view(cluster)).leader ?? leader).not.toBe(leader);

    // Select two replicas, partition them from the rest, and then heal.
    await page.keyboard.press("s");
    await expect(replica(cluster, leader)).toHaveAccessibleName(/selected/);
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("s");
    await tabTo(page, cluster.getByRole("button", { name: /^Partition/ }));
    await page.keyboard.press("Enter");
    await expect.poll(async () => (await view(cluster)).cuts.length).toBe(12);
    await tabTo(page, cluster.getByRole("button", { name: "Heal all links" }));
    await page.keyboard.press("Enter");
    await expect.poll(async () => (await view(cluster)).cuts.length).toBe(0);
  });

  await test.step("the side panel is one key away, and “Explain” leads there", async () => {
    await call(cluster, (element) => element.pause());
    const tab = cluster.getByRole("tab", { selected: true });
    await expect(tab).toBeVisible();
    await replica(cluster, 1).focus();
    for (const next of [tab, replica(cluster, 1), tab]) {
      await page.keyboard.press("t");
      await expect(next).toBeFocused();
    }
    await cluster.getByRole("button", { name: "Explain", exact: true }).press("Enter");
    await expect(tab).toHaveCount(0);
    await page.keyboard.press("Enter");
    await expect(tab).toBeFocused();
  });

  await test.step("an arrow key that the cluster uses does not turn the host's page", async () => {
    const heard = await page.evaluateHandle(() => {
      const keys: string[] = [];
      document.addEventListener("keydown", ({ key }) => keys.push(key));
      return keys;
    });
    await call(cluster, (it) => it.focusStage());
    await page.keyboard.press("ArrowRight");
    await cluster.locator("raft-client-form input").first().press("ArrowLeft");
    await page.keyboard.press("Escape");
    expect(await heard.jsonValue()).toEqual(["Escape"]);
  });
});

test("the keys explore a paused cluster, and stay inside its dialogs", { tag: "@wide" }, async ({
  page,
}) => {
  const cluster = await openPage(page, "?scenario=figure-8");

  await test.step("a user who comes by keyboard is told the keys, and asks why an entry is not committed", async () => {
    await goTo(cluster, 380_000);
    await call(cluster, (element) => element.focusStage());
    await expect(cluster.locator(".status")).toContainText("W: why");
    await page.keyboard.press("w");
    const why = { name: "Why is entry 2 not committed?", exact: true };
    await expect(cluster.getByRole("button", why)).toBeVisible();
  });

  await test.step("steps through links and messages", async () => {
    await cluster.evaluate((element: RaftCluster, name) => element.open(name), FIRST_SCENARIO);
    await goTo(cluster, 500_000);
    await replica(cluster, 1).focus();
    await page.keyboard.press("ArrowDown");
    const link = cluster.getByRole("button", { name: "Link R1 – R2" });
    await expect(link).toBeFocused();
    // Open the menu, choose the direction “to R2”, and cut it.
    for (const key of ["Enter", "ArrowUp", "Enter", "ArrowDown", "Enter"]) {
      await page.keyboard.press(key);
    }
    await expect(cluster.getByRole("button", { name: "Link R1 – R2, cut to R2" })).toBeFocused();
    await page.keyboard.press("h");
    await expect(link).toBeFocused();

    // Messages can only be stepped through while they stand still.
    await expect
      .poll(async () => {
        await page.keyboard.press(">");
        return call(cluster, (element) => element.simulation?.messages().length ?? 0);
      })
      .toBeGreaterThan(10);
    const messages = cluster
      .locator("raft-stage-a11y")
      .getByRole("button", { name: / from .* to / });
    await expect(messages.first()).toBeAttached();
    await page.keyboard.press("ArrowDown");
    const focused = () =>
      cluster.locator("raft-stage-a11y button:focus").getAttribute("aria-label");
    await expect.poll(focused).toMatch(/ from .* to /);
    const first = await focused();
    // Two messages of the same kind may be in flight between the same replicas.
    await expect
      .poll(async () => {
        await page.keyboard.press("ArrowRight");
        return focused();
      })
      .not.toBe(first);
    await page.keyboard.press("Enter");
    await expect(cluster.getByRole("menuitem", { name: "Drop" })).toBeFocused();
    await page.keyboard.press("Enter");
    // The message that had the focus is gone, and the focus is on another one.
    await expect(cluster.getByRole("menuitem")).toHaveCount(0);
    await expect.poll(focused).toMatch(/ from .* to /);
  });

  await call(cluster, (element) => element.apply({ crash: { replica: 5 } }));
  const actions = () => call(cluster, (it) => it.simulation?.recording().interventions?.length);
  const applied = await actions();
  expect(applied).toBeGreaterThan(0);
  for (const [turn, line] of ["Embed", "Export", "Make an exercise", "Help"].entries()) {
    await test.step(`the dialog of “${line}” has the keys, and Escape closes it`, async () => {
      const dialog = cluster.getByRole("dialog");
      const grips = [
        async () => {},
        () => dialog.getByRole("heading").first().click(),
        () => dialog.getByRole("button", { name: "Close" }).focus(),
      ];
      // The dialogs take these ways to give them the focus in turns.
      for (const grip of grips.filter((_, at) => EVERY_CASE || at === turn % grips.length)) {
        await use(cluster, line);
        await expect(dialog).toBeVisible();
        await grip();
        await page.keyboard.press("ControlOrMeta+Z");
        await page.keyboard.press("ArrowLeft");
        expect(await actions()).toBe(applied);
        expect(await dialog.evaluate((box) => box.matches(":focus-within"))).toBe(true);
        await page.keyboard.press("Escape");
        await expect(dialog).toBeHidden();
        await expect(cluster.getByRole("button", { name: line })).toBeFocused();
      }
    });
  }
});

test("the hint about keys lasts while the focus is on the stage", async ({ sharedPage: page }) => {
  const figure = await host(
    page,
    '<raft-cluster scenario="failover" level="steps" paused style="width: 700px"></raft-cluster>',
  );
  const sentence = figure.locator("raft-now .narration");
  const status = () => call(figure, ({ controller }) => controller.state.statusLine?.kind);
  await expect(sentence).toBeVisible();
  const before = await status();
  await tabTo(page, replica(figure, 1));
  await page.keyboard.press("ArrowRight");
  await expect(replica(figure, 2)).toBeFocused();
  await expect(sentence).toBeHidden();
  await tabTo(page, figure.getByRole("button", { name: "Play", exact: true }));
  await expect(sentence).toBeVisible();
  expect(await status()).toBe(before);
});
