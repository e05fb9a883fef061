/** Tests which keys the page around our tags gets. */
import { expect, ready, replica, test } from "../cluster.js";
import { openNotes } from "./notes-page.js";

test("the host gets only the keys that a tag does not use", async ({ page }) => {
  await openNotes(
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
