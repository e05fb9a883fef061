/** The tab “Narration”: its buttons, its notes and its scrolling. */

import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, openPage, test, view } from "../cluster.js";
import { reopen } from "../laboratory/screen.js";

test("the tab “Narration” follows the run", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash&seed=1");

  await test.step("a narration that was written for another seed says so, and can be played with its own", async () => {
    await call(cluster, (element) => element.pause());
    const note = cluster.getByRole("note").filter({ hasText: "written for seed" });
    await expect(note).toContainText("With seed 1 another replica may lead");
    // With another seed the steps may be false, so none is shown, here or on a phone.
    const steps = cluster.getByRole("list", { name: "The narration, step by step" });
    await expect(steps).toHaveCount(0);
    await expect(cluster.locator("raft-now")).not.toContainText("Two clients");
    await note.getByRole("button").click();
    await expect(note).toBeHidden();
    await expect(cluster.getByLabel("Seed", { exact: true })).not.toHaveValue("1");
    await expect(steps.locator("[aria-current=step]")).toHaveCount(1);
  });

  await test.step("a click on a step goes to its moment", async () => {
    const steps = cluster.getByRole("list", { name: "The narration, step by step" });
    await steps.getByRole("button", { name: /R5 has crashed/ }).click();
    await expect(steps.locator("[aria-current=step]")).toContainText("R5 has crashed");
    await expect.poll(async () => (await view(cluster)).now_us).toBe(1_050_000);
  });

  await test.step("what the scenario does is marked as done or to come, and can be gone to", async () => {
    await reopen(cluster, "diverging-log", 2_200_000);
    const narration = cluster.locator("raft-narration-panel");
    await expect(narration.locator("li.past", { hasText: "R3 times out" })).toHaveCount(1);
    await expect(narration.locator("li.to-come", { hasText: "R1 is connected" })).toHaveCount(1);
    await narration.getByRole("button", { name: "To 2.500 s" }).click();
    await expect.poll(async () => (await view(cluster)).now_us).toBe(2_500_000);
    await expect(narration.locator("li.past", { hasText: "R1 is connected" })).toHaveCount(1);
  });

  await test.step("a narration is no longer told as true once somebody has changed the run", async () => {
    await reopen(cluster, "leader-crash", 500_000);
    const now = cluster.locator("raft-narration-panel [aria-current=step]");
    const note = cluster.getByRole("note").filter({ hasText: "This run was changed" });
    await expect(now).toContainText("R5 leads");
    await call(cluster, (element) => void element.put("x", "1").catch(() => undefined));
    await expect(note).toBeVisible();
    await expect(now).toHaveCount(0);
    await note.getByRole("button", { name: "Start again" }).click();
    await expect(note).toBeHidden();
  });

  await test.step("the step that is told now comes into sight, but not while one reads", async () => {
    await page.mouse.move(0, 0);
    // The panel is too low for the whole narration.
    await cluster.evaluate((element) => {
      element.style.height = "420px";
    });
    const now = cluster.locator("raft-narration-panel [aria-current=step]");
    const to = (us: number) =>
      cluster.evaluate((element, us) => {
        const { time } = (element as RaftCluster).controller;
        time.seek({ to: { time_us: us } });
      }, us);
    await call(cluster, (element) => element.pause());
    await to(0);
    await expect(now).toContainText("Two clients keep sending reads and puts");
    await to(2_600_000);
    await expect(now).toContainText("A crash of the leader");
    await expect(now).toBeInViewport({ ratio: 1 });
    await to(0);
    await expect(now).toBeInViewport({ ratio: 1 });
    await now.hover();
    await to(2_600_000);
    await expect(now).toContainText("A crash of the leader");
    await expect(now).not.toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });
});
