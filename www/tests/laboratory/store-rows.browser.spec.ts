/** The rows of the stage's list of keys, and the form with ordinary keys and values. */
import { violations } from "../access/axe.js";
import { call, expect, goTo, laidOut, openAsVisitor, replica, runFor, test } from "../cluster.js";

test("on a phone, a row leads to its entry and to the form, which shows the whole answer", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openAsVisitor(page);
  await goTo(cluster, 500_000);
  const height = (await cluster.boundingBox())?.height;
  await call(cluster, (element) => {
    for (const key of [..."stuvwxyz", "home_address", "a"]) {
      const value = key.length > 1 ? "12 Huntington Av" : "1";
      element.apply({ request: { operation: { put: { key, value } } } });
    }
  });
  await runFor(cluster, 1_000_000);

  const rows = cluster.getByRole("toolbar", { name: "Store" });
  const more = rows.getByRole("button", { name: /^Stored keys: \+\d more$/ });
  await replica(cluster, 1).press("Tab");
  await expect(more).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(cluster.locator("raft-store tbody tr")).toHaveCount(10);
  await page.keyboard.press("Escape");
  await expect(more).toBeFocused();
  for (const key of ["ArrowDown", "ArrowDown", "Enter"]) {
    await page.keyboard.press(key);
  }
  await expect(rows.getByLabel("home_address = 12 Huntington Av: all 5")).toBeFocused();
  expect(await call(cluster, ({ controller }) => controller.state.inspected)).toMatchObject({
    kind: "entry",
    index: 10,
  });
  expect(await violations(page, { within: ["raft-cluster", "raft-stage", ".keys"] })).toEqual([]);

  const form = cluster.getByRole("form", { name: "Ask the cluster" });
  await expect(form.getByLabel("key", { exact: true })).toHaveValue("home_address");
  await form.getByLabel("value", { exact: true }).fill("360 Commonwealth");
  await form.getByRole("button", { name: "Get home_address" }).click();
  await runFor(cluster, 200_000);
  await expect(form.locator("output")).toHaveText("Answer: home_address = 12 Huntington Av");
  await laidOut(cluster);
  const hidden = await form.evaluate((row) =>
    [...row.querySelectorAll(":scope > input, output")].map(
      (text) =>
        Math.max(text.scrollWidth - text.clientWidth, text.scrollHeight - text.clientHeight) > 1,
    ),
  );
  expect(hidden).toEqual([false, false, false]);
  await expect(form.locator("output")).toBeInViewport({ ratio: 0.99 });
  expect((await cluster.boundingBox())?.height).toBeCloseTo(height ?? 0, 1);
});
