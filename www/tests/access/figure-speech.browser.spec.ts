/** A figure's live regions and accessible names. */
import type { Locator } from "@playwright/test";
import { call, expect, goTo, laidOut, ready, replica, test } from "../cluster.js";
import { host, rehost } from "../element/host-page.js";
import { EVERY_CASE } from "../wide.js";

const GAP = `<p style="height: 300vh"></p>`;
/** R1 and R2 time out together, and each reaches one follower. */
const SCENARIO = JSON.stringify({
  title: "A tie",
  replicas: 4,
  seed: 1,
  network: { latency: { fixed: { us: 10_000 } } },
  actions: [
    { at_us: 0, do: { cut: { from: 1, to: 4 } } },
    { at_us: 0, do: { cut: { from: 2, to: 3 } } },
    { at_us: 1000, do: { time_out: { replica: 1 } } },
    { at_us: 1000, do: { time_out: { replica: 2 } } },
  ],
  story: [{ say: "The replicas start." }, { say: "The votes are tied.", at_us: 60_000 }],
});
const FIGURE = `<raft-cluster scenario='${SCENARIO}' level="steps" data-poster="0.07" paused></raft-cluster>`;

/** Returns the texts in a cluster's live regions. */
async function announced(cluster: Locator): Promise<string[]> {
  const regions = cluster.locator(
    ":is([role=status], [role=alert], [aria-live]):not([aria-live=off])",
  );
  return (await regions.allTextContents()).map((text) => text.trim()).filter(Boolean);
}

test("a figure has its names, and speaks only when the reader turns to it", {
  tag: "@wide",
}, async ({ sharedPage: page }) => {
  const cluster = await host(page, FIGURE);

  await test.step("a poster's caption is in the stage's name, and the drawn votes are in the replicas' names", async () => {
    const stage = cluster.getByRole("group", { name: /^Stage/ });
    await expect(cluster.locator("raft-now")).toHaveText("Preview: The votes are tied.");
    await laidOut(cluster);
    expect.soft(await announced(cluster)).toEqual([]);
    expect
      .soft(await stage.getAttribute("aria-label"))
      .toBe("Stage: A tie; Preview: The votes are tied.");
    await expect(stage).toHaveAccessibleDescription(/arrow/i);
    expect.soft(await cluster.locator("raft-stage-a11y").ariaSnapshot()).not.toMatch(/arrow/i);
    expect.soft(await replica(cluster, 1).getAttribute("aria-label")).toContain("2 votes, needs 3");
    expect.soft(await replica(cluster, 4).getAttribute("aria-label")).toContain("voted R2");

    await cluster.getByRole("button", { name: "Step forward" }).click();
    await expect(stage).toHaveAccessibleName("Stage: A tie");
    await expect(replica(cluster, /vote/)).toHaveCount(0);
    await expect(cluster.locator(".voice")).toContainText("The replicas start.");
    expect(await announced(cluster)).toEqual(["The replicas start. 1 of 2"]);
  });

  await test.step("a figure that only comes into view is silent", async () => {
    await goTo(cluster, 50_000);
    const link = await call(cluster, (it) => it.link);
    // The steps before and after this one have a poster and the level play.
    const levels = EVERY_CASE ? ["steps", "play", "all"] : ["all"];
    for (const attributes of [
      ...levels.map((level) => `scenario='${SCENARIO}' level="${level}"`),
      `link="${link}" level="steps"`,
      `scenario="commits-older-term" level="steps" data-poster="3"`,
    ]) {
      await rehost(page, `<raft-cluster ${attributes} paused></raft-cluster>`);
      await laidOut(cluster);
      expect.soft(await announced(cluster), attributes).toEqual([]);
    }
  });

  await test.step("the status after “press Play” comes in a region that was already live", async () => {
    await rehost(page, `<raft-cluster scenario='${SCENARIO}' level="play" paused></raft-cluster>`);
    await expect(cluster.getByText("press Play")).toBeVisible();
    await laidOut(cluster);
    expect.soft(await announced(cluster)).toEqual([]);
    // Chromium drops the first change of a region that has only now become live.
    const region = cluster.locator(".line [role=status]:not([aria-live=off])");
    await expect(region).toHaveText("");
    const before = await region.elementHandle();
    await call(cluster, (it) => it.say("Mine."));
    await expect.poll(() => before?.textContent()).toBe("Mine.");
    await expect(cluster.getByText("press Play")).toHaveCount(0);
  });

  await test.step("a figure that gets the focus before it has its poster announces the caption", async () => {
    await host(page, `${FIGURE}${GAP}${FIGURE}`);
    const cluster = page.locator("raft-cluster").last();
    await replica(cluster, /^R1$/).focus();
    await ready(cluster);
    await expect(cluster.locator("raft-now")).toHaveText("Preview: The votes are tied.");
    await laidOut(cluster);
    expect(await announced(cluster)).toEqual(["Preview: The votes are tied."]);
  });

  await test.step("a figure's stage is named by its title, also before the figure is in view", async () => {
    const lesson = {
      title: "Mine",
      recording: { scenario: {}, seed: 1 },
      steps: [{ say: "Look." }],
    };
    const cluster = await host(page, "<raft-cluster paused></raft-cluster>");
    await goTo(cluster, 500_000);
    const recording = await call(cluster, (element) => {
      element.apply({ crash: { replica: 5 } });
      return element.link ?? "";
    });
    await host(
      page,
      `<raft-cluster scenario="quorum" level="steps" paused></raft-cluster>
    <raft-cluster parts="guide" scenario='${JSON.stringify(lesson)}'></raft-cluster>
    <raft-cluster link="${recording}" level="steps"></raft-cluster>
    <div style="height: 500vh"></div>
    <raft-cluster scenario="failover" level="steps" paused></raft-cluster>`,
    );
    const stages = page.locator("raft-stage-a11y").getByRole("group");
    await expect(stages.nth(3)).toHaveAccessibleName("Stage: A value survives a crash");
    await expect(stages.nth(0)).toHaveAccessibleName("Stage: A put needs a majority");
    for (const [index, name] of [
      [1, "Stage: Mine"],
      [2, "Stage"],
    ] as const) {
      await stages.nth(index).getByRole("button").first().focus();
      await ready(page.locator("raft-cluster").nth(index));
      await expect(stages.nth(index)).toHaveAccessibleName(name);
    }
  });
});
