/** The hint about the stage's keys is only for readers who use the keyboard. */
import words from "../../../src/text/en/status.json" with { type: "json" };
import { call, choose, clickOnStage, expect, replica, test } from "../cluster.js";
import { host } from "./host-page.js";

const FIGURE = '<raft-cluster scenario="failover" level="steps" data-poster="1.472" paused>';

test("after a press on a replica and on “Crash”, the line tells of the crash", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 390, height: 800 });
  const cluster = await host(page, `${FIGURE}</raft-cluster>`);
  const status = () => call(cluster, ({ controller }) => controller.state.statusLine?.text);
  await clickOnStage(cluster, 4);
  await choose(cluster, "Crash");
  await expect(replica(cluster, 4)).toBeFocused();
  expect(await status()).not.toBe(words.stage_keys);
  await expect(cluster.locator("raft-now")).toContainText("R4 crashes");
  await page.keyboard.press("ArrowRight");
  await expect.poll(status).toBe(words.stage_keys);
});
