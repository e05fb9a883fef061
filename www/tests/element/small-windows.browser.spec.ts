/** A figure in a window that is low or narrow, as on a phone or under a high zoom. */
import { expect, laidOut, ready, test } from "../cluster.js";
import { boxOf } from "../looks.js";
import { host } from "./host-page.js";

const FIGURE = 'scenario="log-repair" level="steps" poster="0.568" paused';

test("on a phone in landscape, a figure's picture and caption fit the window together", async ({
  sharedPage: page,
}) => {
  for (const [width, height, view] of [
    [844, 340, ""],
    [683, 330, 'layout="rows"'],
    [932, 340, 'parts="ring"'],
  ] as const) {
    const cluster = await host(page, `<raft-cluster ${FIGURE} ${view}></raft-cluster>`);
    await page.setViewportSize({ width, height });
    await laidOut(cluster);
    const picture = await boxOf(cluster.locator("raft-stage"));
    const caption = await boxOf(cluster.locator(".narration"));
    expect(caption.y + caption.height - picture.y, `${width} px`).toBeLessThanOrEqual(height);
  }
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

test("a poster's long caption is complete, and keeps clear of the picture and the buttons", async ({
  sharedPage: page,
}) => {
  const say =
    "The leader has committed the put, but its answer is lost. The client can't know that, so it will send the same request again.";
  const scenario = JSON.stringify({ seed: 1, story: [{ say: "First." }, { say, at_us: 300_000 }] });
  const attributes = `scenario="${scenario.replaceAll('"', "&quot;")}" level="steps" poster="0.4" paused`;
  const cluster = await host(page, `<raft-cluster ${attributes}></raft-cluster>`);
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
