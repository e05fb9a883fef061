/** The link “Learn” shows only true captions, and loses nothing of the laboratory's run. */
import { call, expect, goTo, openAsVisitor, openPage, test } from "../cluster.js";

test("“Learn” leads from a changed run to the lessons", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash&seed=7");
  const follow = (name: string) => page.getByRole("link", { name, exact: true }).click();
  await follow("Learn");
  await expect(page).toHaveURL(/#learn\.lesson-1$/);
  await follow("Laboratory");
  await expect(page).toHaveURL(/#run\./);
  expect(await call(cluster, ({ seed }) => seed)).toBe(7);

  await call(cluster, ({ controller }) => controller.open("leader-crash", 7));
  await page.evaluate(() => location.assign("#learn.leader-crash.1"));
  await expect(cluster.locator("raft-guide")).toBeVisible();
  expect(await call(cluster, ({ seed }) => seed)).not.toBe(7);

  await follow("Laboratory");
  await expect(page).toHaveURL(/#run\./);
  await call(cluster, (element) => element.open("failover"));
  await goTo(cluster, 400_000);
  await call(cluster, (element) => element.apply({ crash: { replica: 3 } }));
  // The action is now ahead, where the guide would play it.
  await goTo(cluster, 0);
  await follow("Learn");
  await expect(page).toHaveURL(/#learn\.lesson/);
});

test("a newcomer's last press before “Learn” is there after Back", async ({ page }) => {
  const cluster = await openAsVisitor(page, "");
  await goTo(cluster, 500_000);
  await expect(cluster.locator("raft-situation")).toContainText("Press “Put”");
  await call(cluster, (element) => {
    element.apply({ crash: { replica: 1 } });
    document.querySelector<HTMLElement>('nav a[href="#learn"]')?.click();
  });
  await expect(page.locator("body")).toHaveAttribute("data-section", "learn");
  await page.goBack();
  await expect(cluster.locator("raft-transport")).toBeVisible();
  expect(await call(cluster, (it) => it.simulation?.recording().interventions)).toHaveLength(1);
  await expect(cluster.locator("raft-situation")).not.toContainText("Press “Put”");
});
