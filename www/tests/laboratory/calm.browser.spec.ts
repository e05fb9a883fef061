/** The laboratory shows few controls at a time, covers nothing that matters, and keeps the rest in menus. */

import type { Locator, Page } from "@playwright/test";
import { violations } from "../access/axe.js";
import {
  call,
  clickOnStage,
  expect,
  goTo,
  openAsVisitor,
  openPage,
  test,
  view,
} from "../cluster.js";
import { boxOf, overlap } from "../looks.js";
import { MENUS, MORE, opener, openMenu, showTab, use } from "../menus.mjs";
import { reopen } from "./screen.js";

const CONTROLS_MAX = { closed: 34, open: 40 };

/**
 * Returns the names of the controls that are shown, those of the page's header included. The things on
 * the stage and the content of the open panel (narration steps, events, answers) are not counted.
 */
function controls(page: Page): Promise<string[]> {
  const kinds = "button, a[href], input, select, summary, [role=slider], [role=treeitem]";
  return page.locator(kinds).evaluateAll((all) => {
    const isContent = (node: Element | undefined): boolean =>
      node !== undefined &&
      (node.closest("[data-subject], raft-event-list, raft-now, [role=tabpanel]") !== null ||
        isContent((node.getRootNode() as Partial<ShadowRoot>).host));
    return all
      .filter((control) => control.checkVisibility() && !isContent(control))
      .map((control) => {
        const label = (control as HTMLInputElement).labels?.[0]?.textContent;
        return (control.ariaLabel ?? label ?? control.textContent ?? "").trim();
      });
  });
}

async function branchOff(cluster: Locator): Promise<void> {
  await goTo(cluster, 285_000);
  await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
  await expect(cluster.getByRole("treeitem")).toHaveCount(2);
}

test("the laboratory has few controls, and leaves room for its answers", async ({ page }) => {
  const cluster = await openAsVisitor(page, "?scenario=minority-partition");

  await test.step("few controls are in view, and no name occurs twice", async () => {
    const expectCalm = async (state: string) => {
      const names = await controls(page);
      test.info().annotations.push({ type: state, description: String(names.length) });
      expect(names, state).toEqual(
        expect.arrayContaining([
          "Laboratory",
          "Put",
          "Tools",
          "Explain",
          "Start again",
          "Help",
          expect.stringMatching(/^Speed/),
        ]),
      );
      const panel = names.includes("Close the panel") ? "open" : "closed";
      expect(names.length, `${state}: ${names.join(", ")}`).toBeLessThanOrEqual(
        CONTROLS_MAX[panel],
      );
      expect(names, state).toEqual([...new Set(names)]);
    };
    await expect(opener(cluster, "Tools")).toBeVisible();
    await expect(cluster.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
    await expectCalm("playing");
    await goTo(cluster, 2_000_000);
    await expect(cluster.getByRole("button", { name: "Heal all links" })).toBeEnabled();
    await expectCalm("paused, with a partition");
    await call(cluster, (element) => element.inspect({ kind: "replica", id: 3 }));
    await expect(cluster.locator("raft-why")).toBeVisible();
    await expectCalm("a replica selected");
    await branchOff(cluster);
    await expectCalm("with a branch");
    await call(cluster, (element) => element.apply({ isolate: { replica: 1 } }));
    await showTab(cluster, "Settings");
    await expect(cluster.getByRole("button", { name: "Heal all links" })).toBeEnabled();
    await expectCalm("with a branch, a partition and a tool");
    // The stage has the room that the controls left.
    expect((await boxOf(cluster.locator("raft-stage"))).height).toBeGreaterThan(490);
    await call(cluster, (element) => element.select([1, 3, 4]));
    for (const width of [960, 1160, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      const partition = await boxOf(cluster.locator("raft-partition"));
      expect(overlap(partition, await boxOf(cluster.locator(".cluster > .top"))), `${width}`).toBe(
        false,
      );
    }
  });

  await test.step("a branch leaves room for “Why?”, and a replica's variables keep off the logs", async () => {
    await reopen(cluster, "minority-partition", 2_000_000);
    await branchOff(cluster);
    await cluster.getByRole("button", { name: "Close the panel" }).click();
    const menu = cluster.locator("raft-action-menu");
    const cell = cluster.locator("raft-stage-a11y [data-subject^=entry]").first();
    for (const id of [1, 2, 4, 5, 3]) {
      await clickOnStage(cluster, id);
      await menu.getByRole("menuitem", { name: "Variables" }).click();
      const { x, width } = await boxOf(menu);
      expect(x + width, `R${id}`).toBeLessThan((await boxOf(cell)).x);
      await menu.getByRole("button", { name: "Close" }).click();
    }
    await showTab(cluster, "Why?");
    const panel = await boxOf(cluster.locator("raft-side-panel"));
    expect(panel.height).toBeGreaterThan(0.8 * (await boxOf(cluster.locator(".sides"))).height);
    await expect(cluster.locator("raft-why .cause").last()).toBeInViewport({ ratio: 1 });

    // The first click chooses a branch, and its four buttons appear in one row.
    await cluster.getByRole("treeitem").first().click();
    const buttons = cluster.locator("raft-branches").getByRole("button");
    await expect(buttons).toHaveText(["Show", "Compare", "Rename", "Delete"]);
    const rows = await Promise.all((await buttons.all()).map(async (it) => (await boxOf(it)).y));
    expect(new Set(rows).size).toBe(1);
    expect(await boxOf(cluster.locator("raft-side-panel"))).toEqual(panel);
  });
});

test("every line of the menus does what it says", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 3_000_000);
  const state = () =>
    call(cluster, ({ controller: { state }, snapshot }) => ({
      stageMode: state.stageMode,
      tab: state.tab,
      markKind: state.markKind,
      seed: state.seed,
      width: state.logs.zoom,
      pinned: state.logs.first !== undefined,
      spanUs: state.span ? state.span.to_us - state.span.from_us : Number.POSITIVE_INFINITY,
      events: snapshot?.view.events ?? 0,
    }));
  type Seen = Awaited<ReturnType<typeof state>>;
  const unused = new Set(Object.values(MENUS).flat());
  const click = (name: string) => {
    unused.delete(name);
    return use(cluster, name);
  };
  const expectChange = async (name: string, holds: (after: Seen, before: Seen) => boolean) => {
    const before = await state();
    await click(name);
    await expect.poll(async () => holds(await state(), before), name).toBe(true);
  };

  await expectChange("Wider entries", (after, before) => after.width > before.width);
  await expectChange("Narrower entries", (after, before) => after.width < before.width);
  await expectChange("Pin the logs", ({ pinned }) => pinned);
  await expectChange("Zoom in", (after, before) => after.spanUs < before.spanUs);
  await expectChange("Zoom out", (after, before) => after.spanUs > before.spanUs);
  await click("Zoom in");
  await expectChange("The whole run", ({ spanUs }) => !Number.isFinite(spanUs));
  await expectChange("One event", (now, then) => now.events === then.events + 1);
  await expectChange("Next event, skipping clock ticks", (now, then) => now.events > then.events);
  for (const mark of ["commit", "message", "election", "fault"]) {
    await expectChange(`To the previous ${mark}`, (now, then) => now.events < then.events);
    await goTo(cluster, 1000);
    await expectChange(`To the next ${mark}`, (now, then) => now.events > then.events);
    await goTo(cluster, 3_000_000);
  }
  await expectChange("To the previous broken property", ({ markKind }) => markKind === "violation");
  for (const [name, tab] of Object.entries({
    Table: "table",
    Settings: "settings",
    Properties: "rules",
    Search: "search",
  })) {
    await expectChange(name, (after) => after.tab === tab);
  }
  for (const [name, stageMode] of Object.entries({
    Both: "both",
    "Space-time": "spacetime",
    Clients: "clients",
    Plots: "plots",
    Compare: "comparison",
    Ring: "ring",
  })) {
    await expectChange(name, (after) => after.stageMode === stageMode);
  }
  await click("Copy link");
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain("#run.");
  await Promise.all([page.waitForEvent("filechooser"), click("Open file")]);
  for (const name of ["Help", "Export", "Embed", "Make an exercise"]) {
    await click(name);
    await cluster
      .getByRole("dialog")
      .getByRole("button", { name: /^Close/ })
      .click();
    await expect(cluster.getByRole("dialog")).toHaveCount(0);
  }
  for (const name of ["Logs", "Disks", "Ring"]) {
    await click(name);
    await expect(cluster.getByRole("button", { name: `View: ${name}` })).toBeVisible();
  }
  await call(cluster, (element) => element.apply({ isolate: { replica: 1 } }));
  await click("Heal all links");
  expect((await view(cluster)).cuts).toEqual([]);
  await click("Partition the network");
  await expect(cluster.getByText("Click the replicas of one side.")).toBeVisible();
  await expectChange("Start again", ({ events }) => events === 0);
  await expectChange("New seed", (after, before) => after.seed !== before.seed);
  await call(cluster, (element) => element.open("ignores-older-log"));
  await click("To the next broken property");
  await expect.poll(async () => (await view(cluster)).violation).toBeDefined();
  expect([...unused]).toEqual([]);
});

test("the menus open over the page", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 500_000);

  await test.step("what is seldom needed to start opens over the page, and closes by itself", async () => {
    const stage = cluster.locator("raft-stage");
    const before = await stage.boundingBox();
    const seed = cluster.getByLabel("Seed", { exact: true });
    await expect(seed).toBeHidden();
    await openMenu(cluster, "Scenario:");
    await expect(seed).toBeVisible();
    expect(await stage.boundingBox()).toEqual(before);
    await page.keyboard.press("Escape");
    await expect(seed).toBeHidden();
  });

  await test.step("the menus work by keyboard, pass axe, and fit on a phone", async () => {
    const parts = {
      "View:": "raft-view-menu",
      Share: "raft-share",
      Tools: "raft-tools-menu",
      "Time:": "raft-transport",
      "Scenario:": "raft-scenario-picker",
      [MORE]: "raft-more-menu",
    };
    for (const [name, part] of Object.entries(parts)) {
      await page.setViewportSize({ width: name === MORE ? 360 : 1280, height: 740 });
      const button = opener(cluster, name);
      const list = button.locator(":scope + [popover]");
      await button.scrollIntoViewIfNeeded();
      await button.press("Enter");
      await expect(list, name).toBeInViewport({ ratio: 1 });
      if (name === "Scenario:") {
        await expect(list.getByRole("searchbox")).toBeFocused();
      }
      await page.keyboard.press("ArrowDown");
      await expect(
        list.locator("button, input[type=range]").and(page.locator(":focus")),
        name,
      ).toHaveCount(1);
      expect(await violations(page, { within: ["raft-cluster", part] }), name).toEqual([]);
      await page.keyboard.press("Escape");
      await expect(list, name).toBeHidden();
      await expect(button, name).toBeFocused();
    }
  });

  await test.step("“Regions” is offered once there are several", async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    const regions = async () =>
      (await openMenu(cluster, "View:")).getByRole("button", { name: "Regions" });
    await expect(await regions()).toHaveCount(0);
    await page.keyboard.press("Escape");
    await call(cluster, (it) =>
      it.open({ replicas: 3, network: { latency: { fixed: { us: 60_000 } } } }),
    );
    await goTo(cluster, 0);
    await (await regions()).click();
    await expect(opener(cluster, "View:")).toHaveAccessibleName("View: Regions");
  });

  await test.step("Enter opens the scenario that was found, at its narration", async () => {
    await showTab(cluster, "Table");
    const list = await openMenu(cluster, "Scenario:");
    const scenarios = list.locator("button[value]");
    const field = list.getByRole("searchbox");
    await field.fill("fifty-one");
    await expect(scenarios).toHaveCount(1);
    await field.press("Enter");
    await expect(list).toBeHidden();
    expect(await call(cluster, ({ scenario }) => scenario)).toBe("big-cluster");
    await expect(cluster.getByRole("tab", { selected: true })).toHaveText("Narration");
  });
});
