/** The button with which the reader of a teacher's link watches its run again. */
import { button } from "../arrangement/embed.js";
import { call, expect, goTo, openAsVisitor, ready } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { teach } from "./teacher.js";

test("the site offers a link's start beside every sentence and status, after “Learn” and a reload", async ({
  page,
  lab,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const cluster = await openAsVisitor(page, `#${teach(lab)}`);
  const watch = button(cluster, "Watch from the start");
  const actions = () => call(cluster, (it) => it.simulation?.recording().interventions?.length);
  await expect(cluster.locator(".line .status")).toContainText("R2 crashes");
  await watch.click();
  await expect(cluster.locator("raft-now .paced")).toBeVisible();
  await expect(watch).toBeVisible();
  await goTo(cluster, 400_000);
  await button(cluster, "Crash R2").click();
  await page.getByRole("link", { name: "Learn", exact: true }).click();
  await expect(page).toHaveURL(/#learn/);
  await page.getByRole("link", { name: "Laboratory", exact: true }).click();
  await expect.poll(actions).toBe(1);
  await expect(page).toHaveURL(/#run\./);
  await page.reload();
  await ready(cluster);
  await page.setViewportSize({ width: 360, height: 740 });
  await expect(button(cluster, "More controls")).toBeVisible();
  await watch.click();
  expect(await actions()).toBe(2);
  await button(cluster, "More controls").click();
  await expect(watch).toBeVisible();
});
