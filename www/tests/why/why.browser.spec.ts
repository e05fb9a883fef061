/** “Why?” and the inspector, with real presses. `why.spec.ts` has the answers that need no browser. */

import type { Locator, Page } from "@playwright/test";
import { call, clickOnStage, expect, goTo, openPage, test } from "../cluster.js";
import { reopen } from "../laboratory/screen.js";
import { showTab } from "../menus.mjs";

/** A paused world at a moment. */
async function at(page: Page, scenario: string, us: number): Promise<Locator> {
  const cluster = await openPage(page, `?scenario=${scenario}`);
  await goTo(cluster, us);
  return cluster;
}

const why = (cluster: Locator) => cluster.getByRole("region", { name: "Why?" });

test("why a replica starts no election is two clicks away, with what led there", {
  tag: "@journey",
}, async ({ page }) => {
  const cluster = await at(page, "leader-crash", 900_000);
  const leader = await call(cluster, (element) => element.snapshot?.view.leader ?? 0);
  const other = leader === 1 ? 2 : 1;
  await clickOnStage(cluster, other);
  await expect(why(cluster)).toContainText(
    `R${other} follows R${leader}. It is not starting an election`,
  );
  await expect(why(cluster)).toContainText("It will start one if it hears from no leader for");
  await expect(why(cluster)).toContainText("§5.2");
  // The list of causes goes back to the election, and clicking a cause seeks to its moment.
  const causes = why(cluster).getByRole("list", { name: "What led here" }).getByRole("button");
  await expect(causes.first()).toContainText(`R${other} receives`);
  await expect(causes.nth(1)).toContainText(`R${leader} sends`);
  const text = (await causes.nth(1).textContent()) ?? "";
  await causes.nth(1).click();
  const moment = Number(/([\d.]+) s/.exec(text)?.[1]) * 1e6;
  await expect
    .poll(() => call(cluster, (element) => element.simulation?.nowUs ?? 0))
    .toBeLessThan(moment + 1000);
});

test("the inspector answers about what is selected", async ({ page }) => {
  const cluster = await at(page, "minority-partition", 2_000_000);

  await test.step("an entry of a deposed leader says why nobody will confirm it", async () => {
    const [leader, index] = await call(cluster, (element) => {
      const view = element.snapshot?.view;
      const cutOff = view?.replicas.find(
        ({ role, commit_index, log }) => role === "leader" && log.last_index > commit_index,
      );
      return [cutOff?.id ?? 0, (cutOff?.commit_index ?? 0) + 1] as const;
    });
    expect(leader).toBeGreaterThan(0);
    // With nothing selected, the key asks about the entry.
    const asked = why(cluster).getByRole("button", { pressed: true });
    await showTab(cluster, "Why?");
    await why(cluster).getByRole("button", { name: "What happened last" }).click();
    await expect(asked).toContainText("What happened last");
    await expect(
      why(cluster).getByRole("button", { name: /entry \d+ not committed/ }),
    ).toBeVisible();
    await page.keyboard.press("w");
    await expect(asked).toContainText(/Why is entry \d+ not committed/);
    await clickOnStage(cluster, leader);
    await why(cluster)
      .getByRole("button", { name: `Why is entry ${index} not committed?` })
      .click();
    await expect(why(cluster)).toContainText(/can no longer commit entry \d+: .* in a later term/);
    await expect(why(cluster)).toContainText(/[Tt]he links? R\d → .* (is|are) cut/);
  });

  await test.step("the inspector has the clock, also the stage; and the disk, sessions, and who must agree", async () => {
    await reopen(cluster, "fast-clock", 1_300_000);
    await expect(
      cluster.locator("raft-stage-a11y").getByRole("button", { name: /^R5,.*400 % too fast/ }),
    ).toBeAttached();
    await clickOnStage(cluster, 5);
    const inspector = cluster.locator("raft-inspector");
    await expect(inspector).toContainText("runs 400 % too fast");
    await expect(inspector).toContainText(/of 5 (voters|votes).* \(3 /);
    // Each section is collapsed to one line until it is opened.
    await inspector.getByText("Disk", { exact: true }).click();
    await expect(inspector).toContainText(/a write takes\s*up to 1 ms/);
    await inspector.getByText("Client sessions", { exact: true }).click();
    await expect(inspector.getByRole("row", { name: /^C2 1 #\d+/ })).toBeVisible();
    // A new answer is scrolled into view, however far down the user has scrolled.
    await inspector.getByText("Client sessions", { exact: true }).scrollIntoViewIfNeeded();
    await clickOnStage(cluster, 1);
    await expect(why(cluster).getByText(/^R1 follows R5/)).toBeInViewport();
  });
});
