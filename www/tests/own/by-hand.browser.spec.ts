/** The replicas' menus and the client's form in a run by hand. */
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import { act, button, heading, onStage, open, slider, solution, startPaused } from "./workbench.js";

test("a replica's menu opens at it, and times out code that polls a deadline", async ({ page }) => {
  await open(
    page,
    "disk",
    `let term = 0;
    setInterval(() => Date.now() > 900 * (term + 1) && send("n1", { type: "vote", term: ++term }), 20);
    const onMessage = () => {};
    const onShow = () => ({ term, role: term ? "candidate" : "follower", vote: term ? "n3" : null, log: [], commit: 0 });`,
  );
  await startPaused(page);
  await act(page, /^n2/, "Freeze");
  await onStage(page, /^n3/).press("Enter");
  await expect(page.getByRole("menu", { name: "n3" })).toBeVisible();
  const gap = await page.locator("raft-action-menu").evaluate(
    (menu, replica) => {
      const [one, other = one] = [menu.getBoundingClientRect(), replica?.getBoundingClientRect()];
      return Math.max(
        one.left - other.right,
        other.left - one.right,
        one.top - other.bottom,
        other.top - one.bottom,
      );
    },
    await onStage(page, /^n3/).elementHandle(),
  );
  expect(gap).toBeLessThan(48);
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(onStage(page, /^n3/)).toBeFocused();

  await act(page, /^n3/, "Time out now");
  await expect(slider(page)).toHaveAttribute(
    "aria-valuetext",
    /^0.001.s, n3 started an election for term 1/,
  );
  await act(page, /^n2, frozen/, "Unfreeze");
  await act(page, /^n1/, "Crash and restart");
  await expect(heading(page)).toHaveText("n1 started");
  await button(page, "Keep as a test").click();
  await expect(page.locator(".kept")).toContainText(
    "Freeze n2, time n3 out, unfreeze n2 and 1 more",
  );
});

test("the client chooses a key, compares and sets, and reads errors in words", async ({ page }) => {
  await open(page, "store", solution("store"));
  await startPaused(page);
  await page.getByRole("combobox", { name: "Key" }).selectOption("k4");
  await button(page, "Cas").click();
  for (const [request, answer] of [
    ["Read from n1", "✕ no such key (20)"],
    ["Write to n1", "✓ k4=7"],
    ["Cas to n1", "✓ k4=7→8"],
    ["Cas to n1", "✕ value differs (22)"],
    ["Read from n1", "✓ k4=8"],
  ] as const) {
    await button(page, request).click();
    await expect(page.locator("raft-workbench-cluster .card")).toHaveText(`You: ${answer}`);
  }
});
