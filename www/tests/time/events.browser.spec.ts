/** The tab “Events”: its filters, its scrolling, and the way back to each moment. */

import { call, expect, openElected, test, view } from "../cluster.js";
import { reopen } from "../laboratory/screen.js";
import { showTab } from "../menus.mjs";

test("the tab “Events” leads to the moment of each line", async ({ sharedPage: page }) => {
  const cluster = await openElected(page);
  await showTab(cluster, "Events");

  await test.step("goes back to a moment of the list of events", async () => {
    const eventList = cluster.locator("raft-event-list");
    const line = eventList.getByRole("listitem").filter({ hasText: "starts an election" }).first();
    await line.getByRole("button").click();
    await expect.poll(async () => (await view(cluster)).leader).toBe(undefined);
    await expect(
      eventList.getByRole("listitem").filter({ hasText: "is elected leader" }),
    ).toHaveCount(0);
    const candidates = (await view(cluster)).replicas.filter(({ role }) => role === "candidate");
    expect(candidates).toHaveLength(1);
  });

  await test.step("what happened last is in sight", async () => {
    await reopen(cluster, "leader-crash", 5_000_000);
    const last = cluster.locator("raft-event-list li").last();
    await expect(last).toBeInViewport({ ratio: 1 });
    await call(cluster, (element) => element.apply({ crash: { replica: 3 } }));
    await expect(last).toContainText("R3 crashes");
    await expect(last).toBeInViewport({ ratio: 1 });
  });

  await test.step("everything that happened is told whole, and each line goes to its moment", async () => {
    await reopen(cluster, "leader-crash", 1_300_000);
    const list = cluster.locator("raft-event-list");
    await list.getByText("everything").click();
    const lines = list.getByRole("listitem");
    await expect(lines.first()).toBeVisible();
    await expect.poll(async () => await lines.count()).toBeGreaterThan(50);
    // No line names a message by its number alone.
    const texts = await lines.allTextContents();
    expect(texts.filter((text) => /Message \d+ is lost/.test(text))).toEqual([]);
    // Filter by one kind of event and one replica.
    await list.getByRole("combobox").last().selectOption("timers, votes, roles");
    await list.getByRole("combobox").first().selectOption("R2");
    await expect
      .poll(async () => (await lines.allTextContents()).join())
      .not.toMatch(/sends|receives/);
    const told = await lines.allTextContents();
    expect(told.length).toBeGreaterThan(3);
    expect(told.filter((text) => !text.includes("R2"))).toEqual([]);
    await list.getByRole("combobox").last().selectOption("all kinds");
    await list.getByRole("combobox").first().selectOption("all");
    // A vote that was denied, with its reason.
    await list.getByPlaceholder("a key, a kind …").fill("No vote for");
    await expect(lines.first()).toContainText(/R\d: No vote for R\d in term \d+: .*§|thesis/);
    const text = (await lines.first().textContent()) ?? "";
    const moment = Number(/([\d.]+) s/.exec(text)?.[1]) * 1e6;
    await lines.first().getByRole("button").click();
    await expect
      .poll(() => call(cluster, (element) => element.simulation?.nowUs ?? 0))
      .toBeLessThan(moment + 1000);
  });
});
