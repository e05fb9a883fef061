/** The links between the lessons and the laboratory keep the state of both. */

import { FIRST_SCENARIO } from "../../src/model/state/state.js";
import { call, expect, test, view } from "../cluster.js";
import { openScreen } from "../lessons/lesson-screens.js";

test("the exam's result leads to a fresh cluster, and “Learn” leads back", async ({ page }) => {
  const cluster = await openScreen(page, "#learn.exam-after.22");
  await call(cluster, ({ controller }) => controller.guide.school.openPage({ kind: "exam" }));
  await page.getByRole("link", { name: "Laboratory" }).click();
  await expect(cluster.locator("raft-situation")).toContainText("whose timer runs out");
  expect(await call(cluster, ({ scenario }) => scenario)).toBe(FIRST_SCENARIO);
  await page.getByRole("link", { name: "Learn" }).click();
  await expect(page).toHaveURL(/#learn\.exam$/);
});

test("the laboratory starts healthy, and both it and the lesson stay as the reader left them", async ({
  page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-1.1.5");
  const down = async () =>
    (await view(cluster)).replicas.flatMap(({ id, status }) => (status === "running" ? [] : id));
  const follow = (name: string) => page.getByRole("link", { name, exact: true }).click();
  await call(cluster, ({ controller }) => controller.attempt({ crash: { replica: 1 } }));
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await follow("Laboratory");
  await expect(page).toHaveURL(/#run\./);
  expect(await down()).toEqual([]);
  expect(await call(cluster, ({ playing }) => playing)).toBe(true);
  await call(cluster, (element) => element.apply({ crash: { replica: 4 } }));
  for (const leave of [() => follow("Learn"), () => page.goBack()]) {
    await leave();
    await expect(cluster.getByRole("heading")).toHaveText("Your turn");
    await expect(page).toHaveURL(/#learn\.lesson-1\.1\.5$/);
    expect(await down()).toEqual([1]);
    await follow("Laboratory");
    await expect.poll(down).toEqual([4]);
  }
  await follow("Learn");
  await expect(cluster.getByRole("heading")).toHaveText("Your turn");
  await page.goBack();
  await expect.poll(down).toEqual([4]);
  await follow("Learn");
  await expect(page).toHaveURL(/#learn\.lesson-1\.1\.5$/);
  await follow("Laboratory");
  await expect.poll(down).toEqual([4]);
  await call(cluster, (element) => element.open("split-vote"));
  await follow("Learn");
  await expect(page).toHaveURL(/#learn\.split-vote\.1$/);
});
