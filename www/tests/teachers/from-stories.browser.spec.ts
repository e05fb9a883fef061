/** Making an exercise in the page “Write a story”. */
import { call, expect, goTo, ready, test, view } from "../cluster.js";
import { use } from "../menus.mjs";

test.use({ reducedMotion: "reduce" });

test("an author takes over, makes an exercise, tries it, and comes back for its link", async ({
  page,
}) => {
  await page.goto("./#story");
  await page
    .getByLabel("The story or the table of logs")
    .fill("replicas: A B C\nA wins\nput x=1 at A\nA sends to B\n> Two have it.");
  const story = page.locator("raft-story");
  await expect(story).toContainText("Two have it.");
  await story.getByRole("button", { name: "Take over from here" }).click();
  const cluster = story.locator("raft-cluster");
  await ready(cluster);
  const crash = () =>
    call(cluster, ({ controller }) => controller.attempt({ crash: { replica: 1 } }));
  await goTo(cluster, 100_000);
  await crash();
  await goTo(cluster, 900_000);
  await use(cluster, "Make an exercise");
  const dialog = cluster.getByRole("dialog", { name: "Make an exercise" });
  await expect(dialog.getByLabel("It begins").locator("option")).toHaveText([
    /where you took over/,
    /before this: R1 crashes/,
    /now/,
  ]);
  await expect(dialog.getByLabel("Text for students")).toHaveValue(
    "Get a new leader elected. You may crash and restart replicas.",
  );
  await expect(dialog.getByRole("status")).toContainText("It can be solved");
  await dialog.getByRole("button", { name: "Try it" }).click();
  await cluster.getByLabel("Student number", { exact: true }).fill("4711");
  await cluster.getByRole("button", { name: "Start", exact: true }).click();
  await expect(cluster.getByRole("button", { name: "Let time run" })).toBeVisible();
  expect((await view(cluster)).replicas.map(({ log }) => log.last_index)).toEqual([1, 1, 0]);
  await call(cluster, ({ controller }) => {
    controller.guide.haste = "faster";
  });
  await crash();
  await expect(cluster.getByLabel("Your code to hand in")).toHaveValue(/^run\.1\./);

  await story.getByRole("button", { name: "Back to the cluster" }).click();
  await use(cluster, "Make an exercise");
  await expect(dialog.getByRole("status")).toContainText("It can be solved");
  await dialog.getByRole("button", { name: "Try it" }).click();
  await cluster.getByRole("button", { name: "Back to editing" }).click();
  await expect(dialog.getByRole("status")).toContainText("It can be solved");
  await expect(dialog.getByRole("button", { name: "Copy link" })).toBeVisible();
});
