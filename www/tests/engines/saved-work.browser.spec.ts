/** Safari may delete a site's storage. The page says so, and a file brings each kind of work back. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { expect, openAsVisitor, test } from "../cluster.js";
import { button, editor, open } from "../own/workbench.js";

test.use({ reducedMotion: "reduce" });

const crashes = (running: number) => ({
  at_us: 600_000,
  say: "Crash replicas.",
  may: ["crash"],
  task: { goal: { running }, until_us: 5_000_000 },
});
const SHEET = JSON.stringify({
  title: "Homework 1",
  own_seed: true,
  recording: { scenario: { replicas: 5 }, seed: 1, behaviour: 4 },
  steps: [crashes(4), crashes(3)],
});

const warning = (page: Page) => page.getByText(/may delete your \w+ after 7 days/);

async function imitateSafari(page: Page): Promise<void> {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, "vendor", { value: "Apple Computer, Inc." }),
  );
}

async function loseStorage(page: Page): Promise<void> {
  await page.evaluate(() => [localStorage, sessionStorage].map((storage) => storage.clear()));
  await page.reload();
}

async function save(page: Page, label: string): Promise<string> {
  const download = page.waitForEvent("download");
  await button(page, label).click();
  return readFileSync(await (await download).path(), "utf8");
}

async function choose(page: Page, label: string, text: string, name = "saved"): Promise<void> {
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    button(page, label).first().press("Enter"),
  ]);
  await chooser.setFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
}

async function drop(page: Page, file: string): Promise<void> {
  await page.evaluate((file) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([file], "dropped"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, file);
}

async function enterNumber(page: Page, number: string): Promise<void> {
  await page.getByLabel("Student number", { exact: true }).fill(number);
  await button(page, "Start").click();
  await expect(page.getByText("Task 1 of 2")).toBeVisible();
}

function crash(page: Page, ...replicas: number[]): Promise<void> {
  return page.locator("raft-cluster").evaluate(({ controller }: RaftCluster, replicas) => {
    for (const replica of replicas) {
      controller.attempt({ crash: { replica } });
    }
  }, replicas);
}

/** Solves the first task with the number 4711, and returns the saved file. */
async function saveHalfOfSheet(page: Page): Promise<string> {
  const cluster = await openAsVisitor(page, "#learn");
  await cluster.evaluate((element: RaftCluster, sheet) => element.open(sheet), SHEET);
  await enterNumber(page, "4711");
  await crash(page, 1);
  return save(page, "Save your work");
}

test("a student saves homework in a file", async ({ page }) => {
  const file = await saveHalfOfSheet(page);

  await test.step("a damaged file of homework, or another student's, earns nothing", async () => {
    await expect(warning(page)).toHaveCount(0);
    const [[, code]] = JSON.parse(file).solutions;
    const wrong = { unsolved: [1, code], "no task": [7, code], cut: [1, code.slice(0, 30)] };
    for (const [name, solution] of Object.entries(wrong)) {
      await choose(
        page,
        "Open saved work",
        JSON.stringify({ homework: 1, solutions: [solution] }),
        name,
      );
      await expect(page.getByText(`“${name}” has a solution that does not count`)).toBeVisible();
    }
    await choose(page, "Open saved work", "null");
    await expect(page.getByText("is not a file of saved homework")).toBeVisible();
    await expect(page.getByText("1 of 2 tasks: 1 of 2 points")).toBeVisible();

    await button(page, "No. 4711").click();
    await drop(page, file);
    await expect(page.getByRole("alert")).toContainText("Enter your student number first");
    await enterNumber(page, "4712");
    await drop(page, file);
    await expect(page.getByText("“dropped” has a solution that does not count")).toBeVisible();
    await expect(page.getByLabel("Your code to hand in")).toHaveCount(0);
  });

  await test.step("homework continues from its file", async () => {
    await imitateSafari(page);
    await loseStorage(page);
    await enterNumber(page, "4711");
    const code = page.getByLabel("Your code to hand in");
    await expect(code).toHaveCount(0);
    await choose(page, "Open saved work", file);
    await expect(code).toHaveValue(JSON.parse(file).code);
    await expect(warning(page)).toBeInViewport();

    // The browser keeps the opened solutions again.
    await page.reload();
    await button(page, "Next").click();
    await crash(page, 1, 2);
    await expect(page.getByText("2 of 2 tasks: 2 of 2 points")).toBeVisible();
  });
});

test("in Safari, each other kind of work has its warning", async ({ page }) => {
  await imitateSafari(page);

  await test.step("a replica's code returns from its file into the open stage", async () => {
    await open(page, "elections", "// A week of work.");
    await expect(warning(page)).toBeInViewport();
    const file = await save(page, "Save a copy");
    await loseStorage(page);
    await expect(editor(page)).not.toContainText("A week of work.");
    await choose(page, "Open a file", file);
    await expect(editor(page)).toHaveText("// A week of work.");
    await expect(page).toHaveURL(/#own.stage.elections$/);
  });

  await test.step("the list of lessons warns beside the button that saves the progress", async () => {
    await page.goto("./#learn.lessons");
    await expect(page.getByRole("group").filter({ has: warning(page) })).toContainText("Save file");
  });

  await test.step("the grader warns in the page, because iOS closes it without asking", async () => {
    const sample = (name: string) =>
      readFileSync(
        new URL(`../../../tests/commands_and_files/grading/cases/${name}`, import.meta.url),
        "utf8",
      );
    await page.goto("./#teachers");
    await choose(page, "Choose its file", sample("own-number.json"));
    await choose(page, "Choose files", sample("moodle-worksheet.csv"), "worksheet.csv");
    await expect(page.getByText("Your changes are lost when this page closes")).toBeVisible();
  });
});
