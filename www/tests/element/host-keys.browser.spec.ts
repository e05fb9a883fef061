/** Tests which keys the page around our tags gets. */
import type { Page } from "@playwright/test";
import { expect, ready, replica, test } from "../cluster.js";

async function openHost(page: Page, content: string): Promise<void> {
  const body = `<!doctype html><link rel="icon" href="data:,">${content}`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("notes.html");
}

test("the host gets only the keys that a tag does not use", async ({ page }) => {
  await openHost(
    page,
    `<script type="module" src="raftarium.mjs"></script><raft-cluster paused></raft-cluster>
    <raft-logs editable>a: 1\nb: 1\nc: 1</raft-logs><raft-story>replicas: A B C\nA wins</raft-story>`,
  );
  const heard = await page.evaluateHandle(() => {
    const keys: string[] = [];
    for (const type of ["keydown", "keypress", "keyup"] as const) {
      addEventListener(type, ({ key }) => keys.push(key));
    }
    return keys;
  });
  const passed = async (keys: string) => {
    for (const key of keys.split(" ")) {
      await page.keyboard.press(key);
    }
    return heard.evaluate((keys) => [...new Set(keys.splice(0))].join(" "));
  };
  const cluster = page.locator("raft-cluster").first();
  await ready(cluster);
  await cluster.locator("[name=key]").focus();
  expect(await passed("n / ? . Space Home ArrowLeft Control+a Backspace")).toBe("Control");
  expect(await passed("PageDown PageUp Control+k Escape")).toBe("PageDown PageUp Control k Escape");
  await replica(cluster, 1).focus();
  expect(await passed("ArrowRight . q")).toBe("q");
  expect(await passed("PageDown PageUp Control+z")).toBe("PageDown PageUp Control z");
  await page.locator("raft-logs input").first().focus();
  expect(await passed("n 1 PageDown")).toBe("PageDown");
  await page.getByRole("button", { name: "Take over from here" }).focus();
  expect(await passed("q Space")).toBe("q");
  await page.locator("raft-story [name=key]").focus();
  expect(await passed("n PageDown")).toBe("PageDown");
});

test("a double Escape leaves a frame, from the stage and from a field", async ({
  page,
  baseURL,
}) => {
  await openHost(
    page,
    `<iframe src="player.html?paused&origin=${new URL(baseURL ?? "").origin}" width="900" height="600"></iframe>
    <script>onmessage = ({ data }) => { if (data.event === "raft-leave") document.title += "left" }</script>`,
  );
  const cluster = page.frameLocator("iframe").locator("raft-cluster");
  await ready(cluster);
  for (const place of [replica(cluster, 1), cluster.locator("[name=key]")]) {
    await page.evaluate(() => (document.title = ""));
    // Real presses could be too far apart on a busy machine.
    await place.evaluate((element) => {
      const how = { key: "Escape", bubbles: true, composed: true, cancelable: true };
      for (const press of [new KeyboardEvent("keydown", how), new KeyboardEvent("keydown", how)]) {
        element.dispatchEvent(press);
      }
    });
    await expect(page).toHaveTitle(/left/);
  }
});
