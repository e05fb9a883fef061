/** Every property at the shown moment. */

import words from "../../../src/text/en/standings.json" with { type: "json" };
import { violations } from "../access/axe.js";
import { call, expect, goTo, leadersIn, openPage, test, view } from "../cluster.js";
import { showTab } from "../menus.mjs";

test("the properties follow the shown moment", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=minority-partition");
  await goTo(cluster, 2_500_000);
  await showTab(cluster, "Properties");
  const part = cluster.locator("raft-properties");
  const row = (name: string) => part.locator(`[data-property="${name}"]`);

  await test.step("margins follow the shown moment, and a time leads to the last test", async () => {
    await expect(part.locator("summary")).toContainText(Object.values(words.titles));
    await expect(part.locator("summary")).toHaveCount(Object.keys(words.titles).length);
    await expect(row("committed-on-quorum")).toContainText(
      "committed on 3 of 5 voters. After one crash",
    );
    await expect(row("leader-completeness")).toContainText("at most 2 of 5 voters: not a majority");
    await call(cluster, (it) => it.apply({ crash: { replica: 4 } }));
    await expect(row("committed-on-quorum")).toContainText(
      "no running majority holds it. R4 is down",
    );
    await expect(part.locator(".smallest")).toContainText("Committed on a majority. Entry");
    await expect(row("leader-completeness")).toContainText("holds, margin 1");
    await expect(row("committed-on-quorum")).toBeInViewport();

    await row("election-safety").locator("summary").press("Enter");
    await expect(part.getByText("Raft §5.2, Figure 3")).toBeVisible();
    expect(await violations(page, { within: ["raft-cluster", "raft-side-panel"] })).toEqual([]);
    await row("election-safety").getByRole("button").press("Enter");
    await expect.poll(async () => leadersIn(await view(cluster))).toHaveLength(2);
    await expect(row("election-safety").getByRole("button")).toBeFocused();
    await call(cluster, (it) => it.controller.goTo((it.simulation?.events ?? 0) - 1));
    await expect(row("election-safety")).toContainText("R5 won term 1");
    await expect(row("leader-completeness")).toContainText("not tested yet");
  });

  await test.step("the heading names a broken property once it has broken, and an excused stale read", async () => {
    await call(cluster, (element) => element.open("ignores-older-log"));
    await goTo(cluster, 5_000_000);
    await expect(part.getByRole("heading", { level: 2 })).toContainText(
      /broken: Leader Completeness/,
    );
    await expect(row("leader-completeness")).toContainText("does not have entry");
    await goTo(cluster, 1000);
    await expect(part.getByRole("heading", { level: 2 })).toHaveText("All 20 properties hold.");

    await call(cluster, (element) => element.open("stale-lease"));
    await goTo(cluster, 3_000_000);
    await expect(part.getByRole("heading", { level: 2 })).toContainText("A read was stale");
  });
});
