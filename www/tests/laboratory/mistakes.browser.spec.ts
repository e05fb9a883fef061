/** A mistake in an instrument's form gets a sentence. `mistakes.spec.ts` has the cases that need no worker. */

import refused from "../../../src/sim/text/en/refused.json" with { type: "json" };
import search from "../../../src/text/en/search.json" with { type: "json" };
import settings from "../../../src/text/en/settings.json" with { type: "json" };
import { say } from "../../src/base/text/say.js";
import { button } from "../arrangement/embed.js";
import { call, expect, goTo, openElected, test } from "../cluster.js";
import { showTab } from "../menus.mjs";

test("the instruments say why they cannot start", async ({ sharedPage: page }) => {
  const cluster = await openElected(page);

  await test.step("a question about a replica of an earlier cluster says that it is gone", async () => {
    await call(cluster, ({ controller }) => controller.instruments?.search("goal"));
    const part = cluster.locator("raft-search");
    await part.getByText("Build your own question").click();
    await part.getByRole("combobox", { name: "Condition 1" }).selectOption("has");
    await part.getByRole("combobox", { name: "Replica" }).selectOption("R5");
    await call(cluster, (element) => element.open({ replicas: 3 }, 1));
    if (!(await button(part, "Search from here").isVisible())) {
      await part.getByText("Build your own question").click();
    }
    await button(part, "Search from here").click();
    await expect(part).toContainText(say(search.no_such_replica, { replica: "R5" }));
  });

  await test.step("“Compare” gives the reason from its worker without a path", async () => {
    await call(cluster, (element) => element.open({ rules: ["no-opening-entry"] }, 1));
    await goTo(cluster, 0);
    await showTab(cluster, "Settings");
    await button(cluster, settings.compare).click();
    const part = cluster.locator("raft-comparison");
    await part.locator(".questions button").last().click();
    await part.getByRole("group", { name: "Settings B" }).getByLabel("Reads").selectOption("lease");
    await button(part, "Compare A and B").click();
    await expect(part.getByRole("status")).toContainText(`failed: ${refused.read_needs_no_op}`);
  });
});
