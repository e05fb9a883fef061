/** A figure in a window that is low or narrow, as on a phone or under a high zoom. */
import { expect, goTo, laidOut, ready, test } from "../cluster.js";
import { boxOf } from "../looks.js";
import { host, rehost } from "./host-page.js";

const FIGURE = 'scenario="log-repair" level="steps" poster="0.568" paused';

const tag = (attributes: string) => `<raft-cluster ${attributes}></raft-cluster>`;

test("a figure's picture, caption and buttons share a small window", async ({
  sharedPage: page,
}) => {
  await test.step("on a phone in landscape, a figure's picture and caption fit the window together", async () => {
    for (const [width, height, view] of [
      [844, 340, ""],
      [683, 330, 'layout="rows"'],
      [932, 340, 'parts="ring"'],
    ] as const) {
      const cluster = await host(page, tag(`${FIGURE} ${view}`));
      await page.setViewportSize({ width, height });
      await laidOut(cluster);
      const picture = await boxOf(cluster.locator("raft-stage"));
      const caption = await boxOf(cluster.locator(".narration"));
      expect(caption.y + caption.height - picture.y, `${width} px`).toBeLessThanOrEqual(height);
    }
  });

  await test.step("on a phone, a caption of three lines keeps clear of its counter and of the buttons", async () => {
    await page.setViewportSize({ width: 360, height: 700 });
    const say =
      "Two replicas may believe that they lead, but only one that reaches a majority can commit anything.";
    const story = Array.from({ length: 12 }, (_, at) => ({ say, at_us: 100_000 * (at + 1) }));
    const scenario = JSON.stringify({ seed: 1, story });
    const cluster = await rehost(page, tag(`scenario='${scenario}' level="steps" paused`));
    await goTo(cluster, 1_050_000);
    await cluster.getByRole("button", { name: "Step forward" }).click();
    await expect(cluster.locator("raft-now[waits] .counter")).toHaveText(/^1\d of 12$/);
    const edges = (selector: string) =>
      cluster.locator(selector).evaluate((it): DOMRect => it.getBoundingClientRect().toJSON());
    const [caption, counter] = [await edges(".narration"), await edges("raft-now .counter")];
    const [strip, row] = [await edges("raft-now"), await edges(".line:has(raft-now)")];
    expect(counter.left - caption.right).toBeGreaterThan(4);
    expect(strip.height).toBeGreaterThan(row.height);
    expect(strip.bottom).toBeLessThanOrEqual(row.bottom);
  });

  await test.step("on a phone, a poster's long caption leaves the picture free, and the buttons stay in place", async () => {
    await page.setViewportSize({ width: 360, height: 700 });
    const say =
      "Two replicas may believe that they lead, but only one can commit anything. ".repeat(4);
    const scenario = JSON.stringify({
      seed: 1,
      story: [{ say: "First." }, { say, at_us: 301_000 }],
    });
    const cluster = await rehost(
      page,
      tag(`scenario='${scenario}' level="steps" poster="0.4" paused`),
    );
    await expect(cluster.getByText("Preview:")).toBeVisible();
    await laidOut(cluster);
    const stage = await boxOf(cluster.locator("raft-stage"));
    // The stage has a margin, into which the caption may reach.
    expect((await boxOf(cluster.locator(".narration"))).y).toBeGreaterThan(
      stage.y + stage.height - 5,
    );
    const step = cluster.getByRole("button", { name: "Step forward" });
    const before = await boxOf(step);
    await step.click();
    await expect(cluster.getByText("Preview:")).toBeHidden();
    expect((await boxOf(step)).y).toBeCloseTo(before.y, 0);
  });

  await test.step("a poster's long caption is complete, and keeps clear of the picture and the buttons", async () => {
    const say =
      "The leader has committed the put, but its answer is lost. The client can't know that, so it will send the same request again.";
    const scenario = JSON.stringify({
      seed: 1,
      story: [{ say: "First." }, { say, at_us: 300_000 }],
    });
    const attributes = `scenario="${scenario.replaceAll('"', "&quot;")}" level="steps" poster="0.4" paused`;
    const cluster = await rehost(page, tag(attributes));
    const caption = cluster.locator(".narration span");
    await expect(caption).toHaveText(`Preview: ${say}`, { useInnerText: true });
    for (const width of [312, 620]) {
      await page.setViewportSize({ width, height: 700 });
      await laidOut(cluster);
      // The letters of the last line may reach below its box.
      const hidden = await caption.evaluate((it) => it.scrollHeight - it.clientHeight);
      expect(hidden, `${width} px`).toBeLessThan(4);
      const { y, height } = await boxOf(caption);
      const picture = await boxOf(cluster.locator("raft-stage"));
      expect(y).toBeGreaterThanOrEqual(picture.y + picture.height);
      expect(y + height).toBeLessThanOrEqual((await boxOf(cluster.locator(".time"))).y);
    }
  });
});

test("a frame that follows its content's height gets the figure's usual height", async ({
  page,
}) => {
  const notes = `<!doctype html><script type="module" src="raftarium-light.js"></script>
    <body style="margin: 0"><raft-cluster ${FIGURE}></raft-cluster>`;
  const frame = '<iframe src="notes.html" width="750" height="340"></iframe>';
  await page.route("**/notes.html", (route) =>
    route.fulfill({ contentType: "text/html", body: notes }),
  );
  const usual = await host(page, `${frame}<raft-cluster ${FIGURE} style="width: 750px">`);
  const framed = page.frameLocator("iframe").locator("raft-cluster");
  await ready(framed);
  // If the figure's height does not depend on the frame's, the two can't shrink in turn.
  expect((await boxOf(framed)).height).toBe((await boxOf(usual)).height);
});
