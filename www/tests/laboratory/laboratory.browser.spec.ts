/**
 * Tests the laboratory's surrounding controls: their description of the moment, and their
 * explanations.
 */

import { RaftSituation } from "../../src/cluster/controls/situation.js";
import {
  call,
  clickOnStage,
  expect,
  goTo,
  laidOut,
  openPage,
  setRequestOption,
  view,
} from "../cluster.js";
import { openHelp, openMenu, showTab, use } from "../menus.mjs";
import { textIn } from "../rendered.js";
import { test } from "./model.js";

test("the line above the stage says who leads, and what stands in the way of saving", ({ lab }) => {
  const line = () => textIn(lab.render(RaftSituation));
  lab.open("minority-partition");
  lab.goTo(50_000);
  expect(line()).toBe("No leader. The first replica whose timer runs out will ask for votes.");
  lab.goTo(900_000);
  expect(line()).toBe("R5 leads term 1.");
  lab.goTo(2_000_000);
  expect(line()).toBe(
    "Two leaders, of terms 1 and 2. Only R4 can commit anything: R5 reaches no majority.",
  );
  lab.apply({ heal_all: {} });
  expect(line()).toBe("Two leaders, of terms 1 and 2. R5 doesn't know yet that R4 leads term 2.");
  lab.apply({ crash: { replica: 4 } });
  lab.apply({ crash: { replica: 3 } });
  lab.apply({ crash: { replica: 2 } });
  expect(line()).toBe("R5 leads term 1. It can't commit anything: it reaches no majority.");
  lab.apply({ crash: { replica: 5 } });
  expect(line()).toBe("No leader. 1 of 5 replicas is running, and an election needs 3 votes.");
});

test("the legend explains what is on the stage, and on demand everything", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 500_000);
  await openHelp(cluster, "Symbols");
  const signs = cluster.locator("raft-legend").getByRole("listitem");
  await expect(signs.filter({ hasText: /^\s*leader\s*$/ })).toHaveCount(1);
  const crashed = signs.filter({ hasText: "only its disk is left" });
  const cut = signs.filter({ hasText: "nothing arrives, either way" });
  await expect(crashed).toHaveCount(0);
  await expect(cut).toHaveCount(0);
  await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
  await expect(crashed).toHaveCount(1);
  await expect(cut).toHaveCount(0);
  await cluster.getByLabel("include symbols that are not shown").check();
  await expect(cut).toHaveCount(1);
});

test("the logs, the timeline and the diagram grow with the font", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=minority-partition");
  await goTo(cluster, 2_000_000);
  await use(cluster, "Both");
  const sizes = () =>
    cluster.evaluate((element) => {
      const of = (name: string) =>
        element.shadowRoot?.querySelector(name)?.shadowRoot as ShadowRoot;
      const entry = of("raft-stage").querySelector("raft-stage-a11y")?.shadowRoot;
      return {
        entry: entry?.querySelector("[data-subject^=entry]")?.getBoundingClientRect().height ?? 0,
        timeline:
          of("raft-timeline")
            .querySelector("raft-scrubber")
            ?.shadowRoot?.querySelector("canvas")
            ?.getBoundingClientRect().height ?? 0,
        diagram: of("raft-spacetime").querySelector("canvas")?.getBoundingClientRect().height ?? 0,
      };
    });
  await expect.poll(async () => (await sizes()).entry).toBeGreaterThan(0);
  // Cells also grow with spare room, so the element gets the same room in units of its font.
  await cluster.evaluate(({ style }) => style.setProperty("height", "40em"));
  await cluster.evaluate(({ style }) => style.setProperty("width", "40em"));
  await laidOut(cluster);
  const usual = await sizes();
  await cluster.evaluate((element) => {
    element.style.fontSize = "32px";
  });
  await expect.poll(async () => (await sizes()).timeline / usual.timeline).toBeCloseTo(2, 1);
  await expect.poll(async () => (await sizes()).entry / usual.entry).toBeGreaterThan(1.6);
  await expect.poll(async () => (await sizes()).diagram / usual.diagram).toBeGreaterThan(1.3);
});

test("what is seldom needed to start opens over the page, and closes by itself", async ({
  page,
}) => {
  const cluster = await openPage(page);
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

test("the network is split by clicks alone, and a certain replica is asked", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await call(cluster, ({ controller }) => controller.narrator.turnOff());
  await goTo(cluster, 500_000);
  await use(cluster, "Partition the network");
  await expect(cluster.getByText("Click the replicas of one side.")).toBeVisible();
  await clickOnStage(cluster, 1);
  await clickOnStage(cluster, 2);
  await cluster.getByRole("button", { name: "Partition R1 and R2 from the rest" }).click();
  await expect.poll(async () => (await view(cluster)).cuts.length).toBe(12);
  await expect(cluster.locator("p.status")).toContainText(/^Just now:.*R1 and R2/);
  // From now on a click opens the menu again.
  await clickOnStage(cluster, 3);
  await expect(cluster.getByRole("menuitem", { name: "Crash", exact: true })).toBeVisible();
  await page.keyboard.press("Escape");
  await setRequestOption(cluster, "Send to", "R2");
  await cluster.getByRole("button", { name: "Put", exact: true }).click();
  await expect
    .poll(async () => (await view(cluster)).clients.find(({ id }) => id === 1)?.current?.asked)
    .toBe(2);
});

test("what was asked is forgotten at a moment before it, and what happened last is in sight", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 2_000_000);
  await cluster.getByRole("button", { name: "Put", exact: true }).click();
  const said = cluster.locator("raft-client-form output");
  await expect(said).toContainText("Saving x = 1");
  await goTo(cluster, 1_000_000);
  await expect(said).toHaveText("");
  await goTo(cluster, 5_000_000);
  await showTab(cluster, "Events");
  const last = cluster.locator("raft-event-list li").last();
  await expect(last).toBeInViewport({ ratio: 1 });
  await call(cluster, (element) => element.apply({ crash: { replica: 3 } }));
  await expect(last).toContainText("R3 crashes");
  await expect(last).toBeInViewport({ ratio: 1 });
});
