/** The tab keeps the work in a quiz and in an exercise, across reloads and visits to the laboratory or the manual. */
import type { Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { practiceTable } from "../../src/features/authoring/logs/practice.js";
import { call, expect, test, view } from "../cluster.js";
import { openScreen, press } from "./lesson-screens.js";
import { SHEET } from "./sample-lessons.js";

async function visitManual(page: Page): Promise<void> {
  const address = page.url();
  await page.route("**/docs/", (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await page.goto("./docs/");
  await page.goto(address);
}

test("a lesson's quiz keeps its place and its answers", async ({ page }) => {
  const cluster = await openScreen(page, "#learn.lesson-4.6");
  const verdict = cluster.locator("raft-logs .finding");

  await test.step("the quiz comes after the last task", async () => {
    await press(cluster, "Hint");
    await press(cluster, "Skip");
    await expect(page).toHaveURL(/lesson-4\.quiz$/);
    await expect(cluster.locator("raft-logs .figure")).toHaveCSS("font-size", "17.5px");
    await press(cluster, "Yes");
    await expect(verdict).toContainText("Correct");
  });

  await test.step("a quiz keeps its answers, and “Forget” erases them and the hints", async () => {
    await page.getByRole("link", { name: "Laboratory" }).click();
    await expect(page).toHaveURL(/#run\./);
    await page.getByRole("link", { name: "Learn" }).click();
    await expect(verdict).toHaveCount(1);
    await expect(page).toHaveURL(/quiz$/);
    await page.reload();
    await expect(verdict).toHaveCount(1);
    const openQuizFromList = async (...buttons: string[]) => {
      await cluster.locator("raft-lessons").getByTitle("All lessons").click();
      for (const button of buttons) {
        await press(cluster, button);
      }
    };
    await openQuizFromList("Forget", "Undo", "Continue lesson 4");
    await expect(verdict).toHaveCount(1);
    await cluster.locator("raft-logs .tools").getByRole("button", { name: /again/ }).click();
    await expect(page).toHaveURL(/quiz$/);
    await page.reload();
    await press(cluster, "Yes");
    await press(cluster, "Back");
    await expect(cluster.locator(".hint")).toBeVisible();
    await press(cluster, "Skip");
    await openQuizFromList("Forget");
    await page.goto("./#learn.lesson-4.6");
    await expect(cluster.getByRole("button", { name: "Skip" })).toBeVisible();
    await expect(cluster.locator(".hint")).toHaveCount(0);
    await press(cluster, "Skip");
    await expect(cluster.getByRole("button", { name: "Yes" })).toBeEnabled();
  });

  await test.step("the quiz comes before the rule, which leads to more tables", async () => {
    await press(cluster, "Next");
    await press(cluster, "More tables of logs");
    await press(cluster, "Another table");
    await expect(page).toHaveURL(/lesson-4\.quiz\.2$/);
    await page.reload();
    await expect(cluster.getByRole("heading", { name: "Table 2" })).toBeVisible();
    await expect(cluster.locator("raft-logs")).toContainText(practiceTable(5, 2).join(" "));
  });
});

test("an exercise keeps the number, the task and the moves, in this tab only", async ({
  page,
  context,
}) => {
  const cluster = await openScreen(page, "#learn.lessons");
  await cluster.evaluate((it: RaftCluster, sheet) => it.open(sheet), SHEET);
  await cluster.getByLabel("Student number", { exact: true }).fill("4711");
  await press(cluster, "Start");
  await press(cluster, "Skip");
  await call(cluster, (it) => it.controller.attempt({ crash: { replica: 2 } }));
  await expect(page).toHaveURL(/#exercise\./);
  const throughLaboratory = async () => {
    await page.getByRole("link", { name: "Laboratory" }).click();
    await expect(page).toHaveURL(/#run\./);
    await call(cluster, (it) => it.controller.attempt({ crash: { replica: 1 } }));
    await page.getByRole("link", { name: "Learn" }).click();
  };
  const confirmNumber = async () => {
    await press(cluster, "No. 4711");
    await press(cluster, "Start");
  };
  const reload = () => page.reload();
  for (const leave of [reload, () => visitManual(page), throughLaboratory, confirmNumber]) {
    await leave();
    await expect(cluster.getByRole("button", { name: "No. 4711" })).toBeVisible();
    await expect(cluster.getByText("Task 2 of 2")).toBeVisible();
    const { replicas } = await view(cluster);
    expect(replicas.filter(({ status }) => status === "crashed").map(({ id }) => id)).toEqual([2]);
    await expect(page).toHaveURL(/#exercise\./);
  }
  await call(cluster, (it) => it.controller.attempt({ crash: { replica: 3 } }));
  await expect(cluster.getByLabel("Your code to hand in")).toBeVisible();
  const other = await context.newPage();
  await other.goto(page.url());
  await expect(other.getByLabel("Student number", { exact: true })).toHaveValue("");
  await other.close();
});
