/** The site's buttons that crash the leader, cut it off, and repair both. */

import type { Locator } from "@playwright/test";
import { violations } from "../access/axe.js";
import { embed } from "../arrangement/embed.js";
import {
  call,
  expect,
  goTo,
  laidOut,
  leadersIn,
  openAsVisitor,
  runFor,
  test,
  view,
} from "../cluster.js";
import { boxOf, overlap } from "../looks.js";
import { reopen } from "./screen.js";

function buttonsOf(cluster: Locator) {
  const all = cluster.getByRole("group", { name: "Faults" }).getByRole("button");
  return { all, crash: all.nth(0), cutOff: all.nth(1), restart: all.nth(2), heal: all.nth(3) };
}

async function crashedIn(cluster: Locator): Promise<number[]> {
  const { replicas } = await view(cluster);
  return replicas.filter(({ status }) => status === "crashed").map(({ id }) => id);
}

test("the buttons for faults act on the present leader", async ({ sharedPage: page }) => {
  const cluster = await openAsVisitor(page);
  const { all, crash, cutOff, restart, heal } = buttonsOf(cluster);

  await test.step("the buttons follow the leader, and keep their places and the focus", async () => {
    const enabled = all.and(cluster.locator("[aria-disabled=false]"));
    const places = () => Promise.all([crash, cutOff, restart, heal].map(boxOf));
    await goTo(cluster, 0);
    await expect(all).toHaveCount(4);
    await expect(enabled).toHaveCount(0);
    const before = await places();
    await goTo(cluster, 500_000);
    await expect(enabled).toHaveText(["Crash R2", "Cut off R2"]);

    await crash.press("Enter");
    await expect(enabled).toHaveText(["Restart R2"]);
    await expect(crash).toBeFocused();
    const skip = await boxOf(cluster.getByRole("button", { name: "Skip" }));
    expect(before.filter((place) => overlap(place, skip))).toEqual([]);
    expect(await places()).toEqual(before);
    expect(await violations(page, { within: ["raft-cluster"] })).toEqual([]);
    const { events } = await view(cluster);
    await page.keyboard.press("Enter");
    expect((await view(cluster)).events).toBe(events);

    await runFor(cluster, 1_000_000);
    const { leader } = await view(cluster);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await expect(enabled).toHaveText([`Crash R${leader}`, "Restart R2", "Heal"]);
    await expect(cutOff).toBeFocused();
    await expect(cluster.getByRole("button", { name: "Heal all links" })).toHaveCount(1);
    await restart.click();
    await heal.click();
    await expect(enabled).toHaveText([`Crash R${leader}`, `Cut off R${leader}`]);
    expect(await places()).toEqual(before);
  });

  await test.step("of two leaders, a double click or a held key crashes only the newer one", async () => {
    await reopen(cluster);
    await cutOff.dblclick();
    await runFor(cluster, 1_000_000);
    const leaders = leadersIn(await view(cluster));
    const [older, newer] = leaders.sort((one, other) => one.term - other.term).map(({ id }) => id);
    await expect(crash).toHaveText(`Crash R${newer}`);

    await crash.click();
    await expect(crash).toHaveText(`Crash R${older}`);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    expect(await crashedIn(cluster)).toEqual([newer]);

    await restart.click();
    await runFor(cluster, 1_000_000);
    await crash.focus();
    await page.keyboard.down("Enter");
    await expect(crash).toHaveText(`Crash R${older}`);
    await page.keyboard.down("Enter");
    await page.keyboard.up("Enter");
    expect(await crashedIn(cluster)).toHaveLength(1);
  });

  await test.step("“Put” is the stressed button until the first request, also in a new run", async () => {
    const stressed = cluster.locator("button.primary:visible");
    await reopen(cluster);
    await crash.click();
    await expect(stressed).toHaveText(["Put"]);
    await cluster.getByRole("button", { name: "Get x" }).click();
    await expect(stressed).toHaveText([/Play|Pause/]);
    await cluster.getByRole("button", { name: "Start again" }).click();
    await expect(stressed).toHaveText([/Play|Pause/]);
  });

  await test.step("a replay and a stopped run disable the buttons", async () => {
    await reopen(cluster);
    await cluster.getByRole("button", { name: "Put", exact: true }).click();
    await runFor(cluster, 200_000);
    await crash.click();
    await runFor(cluster, 1_000_000);
    const { leader } = await view(cluster);
    await cluster.locator("button.replay").click();
    await expect(cluster.locator("raft-now")).toContainText("Replay");
    // The picture shows R2 as the leader, which has crashed since.
    await expect(all.and(cluster.locator("[aria-disabled=true]"))).toHaveCount(4);
    await expect(all.filter({ hasText: /R\d/ })).toHaveCount(0);
    await cluster.getByRole("button", { name: "Skip" }).click();
    await crash.click();
    expect(await crashedIn(cluster)).toEqual([2, leader].sort());

    await call(cluster, (element) => element.open("commits-older-term"));
    await goTo(cluster, 10_000_000);
    expect((await view(cluster)).violation).toBeDefined();
    await expect(all.and(cluster.locator("[aria-disabled=true]"))).toHaveCount(4);
  });

  await test.step("a window without room for the buttons has the hint, and heals on the stage", async () => {
    // In the opening, the headline has its own invitation.
    await reopen(cluster, JSON.stringify({ replicas: 5, seed: 1 }));
    for (const [width, height, fit] of [
      [360, 740, false],
      [667, 375, false],
      [390, 844, true],
      [844, 390, true],
      [768, 1024, true],
    ] as const) {
      await page.setViewportSize({ width, height });
      await laidOut(cluster);
      await expect(buttonsOf(cluster).all).toHaveCount(fit ? 4 : 0);
      await expect(cluster.getByText("Click a replica")).toBeVisible({ visible: !fit });
    }
    await page.setViewportSize({ width: 360, height: 740 });
    await call(cluster, (element) => element.apply({ isolate: { replica: 1 } }));
    await expect(cluster.locator("raft-partition").getByRole("button")).toBeVisible();
  });

  await test.step("an embedded cluster and a lesson have no buttons for faults", async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    const lesson = await openAsVisitor(page, "#learn.lesson-2.1.2");
    await expect(lesson.locator("raft-guide h2")).toBeVisible();
    await expect(lesson.locator("raft-faults")).toHaveCount(0);
    const embedded = await embed(page, "window");
    await expect(embedded.locator("button.primary:visible")).toHaveText(["Play"]);
    await expect(embedded.locator("raft-faults")).toHaveCount(0);
  });
});
