/** A rule that is broken on purpose is announced in each part of the page. */

import { call, expect, goTo, openPage, test } from "../cluster.js";
import { opener, showTab } from "../menus.mjs";
import { textOf } from "./flaw-titles.js";
import { reopen } from "./screen.js";

const FLAWED = { title: "Figure 8", story: "Watch.", replicas: 3, flaw: "commits-older-term" };

test("the page announces a planted flaw", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=half-is-majority");
  await goTo(cluster, 0);

  await test.step("an address opens a demonstration of a flaw", async () => {
    await expect(cluster.getByRole("note")).toHaveText(textOf("half-is-majority"));
    const chosen = opener(cluster, "Scenario:");
    await expect(chosen).toHaveText("Two halves, two leaders ⚠ planted flaw");
  });

  await test.step("Raft without the no-op is a variant, which has no warning", async () => {
    await call(cluster, (it) => it.open({ replicas: 3, rules: ["no-opening-entry"] }, 1));
    await expect(cluster.getByRole("note")).toContainText("appends no no-op");
    await expect(cluster.getByText("Planted flaw")).toHaveCount(0);
  });

  await test.step("a flawed scenario says so over the stage, in the menu, the narration and the events", async () => {
    await reopen(cluster);
    const text = textOf("commits-older-term");
    await expect(cluster.getByRole("note")).toHaveCount(0);
    const panels = cluster.locator("raft-stage, raft-side-panel, raft-event-list");
    await expect(panels.getByText(text)).toHaveCount(0);

    await cluster.evaluate((element, scenario) => {
      (element as HTMLElementTagNameMap["raft-cluster"]).scenario = JSON.stringify(scenario);
    }, FLAWED);
    await expect(cluster.getByRole("note")).toHaveText(text);
    const chosen = opener(cluster, "Scenario:");
    await expect(chosen).toHaveText("Figure 8 ⚠ planted flaw");
    const narration = cluster.locator("raft-narration-panel section");
    await expect(narration).toContainText(text);
    await expect(narration).toContainText(
      "A leader counts the copies of an entry from an older term",
    );
    await expect(narration).toContainText("Raft §5.4.2, Figure 8");
    await showTab(cluster, "Events");
    await expect(cluster.locator("raft-event-list").getByText(text)).toBeVisible();
    await cluster.getByRole("tab", { name: "Why?" }).click();
    await expect(cluster.locator("raft-inspector strong")).toHaveText("commits-older-term");

    // Without the controls, the note also shows the flaw's effect.
    await call(cluster, (element) => {
      element.level = "none";
    });
    await expect(cluster.getByRole("note")).toContainText(`${text}. A leader counts the copies`);
    await call(cluster, (element) => {
      element.scenario = "first-election";
    });
    await expect(cluster.getByRole("note")).toHaveCount(0);
  });
});
