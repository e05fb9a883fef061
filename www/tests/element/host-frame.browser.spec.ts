/** Tests the messages that a frame sends to the page around it. */
import { expect, ready, replica, test } from "../cluster.js";
import { GAVE_UP, ONE_ATTEMPT } from "./given-up.js";
import { openNotes } from "./notes-page.js";

test("a frame informs its parent", async ({ page, baseURL }) => {
  const { origin } = new URL(baseURL ?? "");
  const query = new URLSearchParams({ origin, scenario: JSON.stringify(ONE_ATTEMPT), paused: "" });
  await openNotes(
    page,
    `<iframe src="player.html?${query}" width="900" height="600"></iframe>
    <script>onmessage = ({ data }) => { if (data.event === "raft-leave") document.title += "left" }</script>`,
  );
  const cluster = page.frameLocator("iframe").locator("raft-cluster");
  await ready(cluster);

  await test.step("a double Escape leaves a frame, from the stage and from a field", async () => {
    for (const place of [replica(cluster, 1), cluster.locator("[name=key]")]) {
      await page.evaluate(() => (document.title = ""));
      // Real presses could be too far apart on a busy machine.
      await place.evaluate((element) => {
        const how = { key: "Escape", bubbles: true, composed: true, cancelable: true };
        for (const press of [
          new KeyboardEvent("keydown", how),
          new KeyboardEvent("keydown", how),
        ]) {
          element.dispatchEvent(press);
        }
      });
      await expect(page).toHaveTitle(/left/);
    }
  });

  await test.step("a frame reports the error to its parent", async () => {
    const reply = await page.evaluate(
      () =>
        new Promise((resolve) => {
          addEventListener("message", ({ data }) => data.id === "put" && resolve(data));
          frames[0]?.postMessage({ raftarium: 1, id: "put", call: "put", args: ["x", "1"] });
          frames[0]?.postMessage({ raftarium: 1, call: "play" });
        }),
    );
    expect(reply).toMatchObject({ error: GAVE_UP });
  });
});
