/** Exercises that are made from a run by hand. */
import { readFileSync } from "node:fs";
import { expect, openAsVisitor, test } from "../cluster.js";
import { buttonOf, ELECT_R1 } from "../laboratory/moves.js";
import { use } from "../menus.mjs";

test("a student gets the panel and “Undo”, and a limit of moves", async ({ page }) => {
  const cluster = await openAsVisitor(page, "?scenario=by-hand");
  const press = async (moves: string) => {
    for (const move of moves.split(" ")) {
      await buttonOf(cluster, move).click();
    }
  };
  await press(ELECT_R1);
  await use(page, "Make an exercise");
  const dialog = page.getByRole("dialog", { name: "Make an exercise" });
  const goal = dialog.getByLabel("It is solved when they");
  await expect(goal).toHaveValue("new_leader");
  await expect(goal.locator("[value=no_leader], [value=uncommitted]")).toHaveCount(0);
  await expect(dialog.getByLabel(/Time limit|cut and heal/)).toHaveCount(0);
  await expect(dialog.getByLabel("deliver messages")).toBeChecked();
  await expect(dialog.getByLabel("deliver all messages at once")).not.toBeChecked();
  await dialog.getByLabel("Most moves").fill("4");
  await expect(dialog.getByRole("status")).toContainText("⚠");
  await dialog.getByLabel("Most moves").fill("5");
  await dialog.getByLabel("crash and restart").uncheck();
  await expect(dialog.getByRole("status")).toContainText("50");
  await expect(dialog.getByRole("status")).not.toContainText("⚠");
  await dialog.getByRole("button", { name: "Try it" }).click();
  await cluster.getByRole("button", { name: "Back to editing" }).click();
  await expect(dialog.getByLabel("Most moves")).toHaveValue("5");
  await expect(dialog.getByRole("status")).toContainText("It can be solved");
  await dialog.getByRole("button", { name: "Try it" }).click();

  // A try keeps no work. A page that is opened anew is a student's.
  await expect(cluster.getByLabel("Student number")).toBeVisible();
  await expect(page).toHaveURL(/#exercise/);
  const link = page.url();
  await page.goto("about:blank");
  await page.goto(link);
  await cluster.getByLabel("Student number").fill("123");
  await cluster.getByRole("button", { name: "Start", exact: true }).click();
  const panel = cluster.locator("raft-guide-network");
  await expect(panel).toContainText("5 moves left");
  await expect(buttonOf(cluster, "c1")).toHaveCount(0);
  await expect(buttonOf(cluster, ">>")).toHaveCount(0);
  await expect(cluster.getByRole("button", { name: /Let time run|Continue/ })).toHaveCount(0);
  await press("t2 2>1 1>2 2>3 2x4");
  await expect(cluster.getByText("No move is left.")).toBeVisible();
  await panel.getByRole("button", { name: "Undo" }).click();
  await expect(panel).toContainText("1 move left");
  await page.reload();
  await expect(panel).toContainText("1 move left");
  await press("3>2");
  await expect(cluster.getByText("✓ Done")).toBeVisible();
  await expect(cluster.locator(".code input")).not.toBeEmpty();
});

test("on a phone, Figure 8 warns of a dead end beside “Undo”, and brings its result into view", async ({
  page,
}) => {
  const saved = new URL(
    "../../../tests/saved/files/0.12.0/figure-8-exercise.link",
    import.meta.url,
  );
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = await openAsVisitor(page, `#${readFileSync(saved, "utf8").trim()}`);
  await cluster.getByLabel("Student number").fill("1001");
  await cluster.getByRole("button", { name: "Start", exact: true }).click();
  const panel = cluster.locator("raft-guide-network");
  const press = async (moves: string) => {
    for (const move of moves.split(" ")) {
      await buttonOf(panel, move).click();
    }
  };
  await expect(panel.getByRole("heading", { name: "No message waits" })).toBeVisible();
  await press("r5 h1 >> >> >>");
  await expect(panel.getByText(/R5 has lost x/)).toBeInViewport();
  await expect(cluster.locator("raft-stage")).toBeInViewport();
  for (const left of [76, 77, 78, 79]) {
    await panel.getByRole("button", { name: "Undo" }).click();
    await expect(panel).toContainText(`${left} moves left`);
  }
  await expect(panel.getByText(/R5 has lost x/)).toHaveCount(0);
  await press("t5 t5 >> >> >> >>");
  await cluster.locator("raft-guide-bar").scrollIntoViewIfNeeded();
  await press(">>");
  await expect(cluster.getByText("✓ Done")).toBeInViewport();
});
