/** Each arrangement of the page has the note that a candidate has caught up. */

import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, goTo, openAsVisitor, test } from "../cluster.js";
import { NOTE, SCENARIO } from "./caught-up.js";

async function open(cluster: Locator, source: object): Promise<void> {
  await cluster.evaluate((element, text) => {
    (element as RaftCluster).scenario = text;
  }, JSON.stringify(source));
  await expect.poll(() => call(cluster, (it) => it.snapshot?.view.replicas.length)).toBe(3);
}

test("the note that a candidate has caught up is in sight", async ({ sharedPage: page }) => {
  await test.step("the sentence above the stage explains the victory until another replica leads", async () => {
    const cluster = await openAsVisitor(page);
    await open(cluster, SCENARIO);
    const sentence = cluster.locator("raft-situation");
    await goTo(cluster, 2_400_000);
    await expect(sentence).not.toContainText(NOTE);
    await goTo(cluster, 8_000_000);
    expect(await call(cluster, (it) => it.controller.state.panel)).toBe("closed");
    await expect(sentence.getByText(NOTE)).toBeInViewport({ ratio: 1 });
    await page.setViewportSize({ width: 360, height: 740 });
    await expect(sentence.getByText(NOTE)).toBeInViewport({ ratio: 1 });

    await call(cluster, (it) => it.simulation?.apply({ transfer_leadership: { to: 2 } }));
    await goTo(cluster, 9_000_000);
    await expect(sentence).toContainText("R2 leads");
    await expect(sentence).not.toContainText(NOTE);
  });

  await test.step("a figure with few controls has the note too", async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    const cluster = await openAsVisitor(page);
    await open(cluster, SCENARIO);
    await call(cluster, (it) => it.setAttribute("level", "steps"));
    await goTo(cluster, 3_000_000);
    await expect(cluster.locator("raft-flaw").getByText(NOTE)).toBeVisible();
  });

  await test.step("a teacher's lesson has the note too", async () => {
    const cluster = await openAsVisitor(page);
    await call(cluster, (it) => it.setAttribute("parts", "guide"));
    await open(cluster, {
      title: "A surprise",
      recording: { scenario: SCENARIO, seed: 1, behaviour: 4 },
      steps: [{ at_us: 3_000_000, from_us: 3_000_000, say: "R3 leads." }],
    });
    await expect(cluster.locator("raft-guide").getByText(NOTE)).toBeVisible();
  });
});
