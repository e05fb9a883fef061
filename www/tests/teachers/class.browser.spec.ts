/** Tests a class study: the exam results that students hand in, and the teacher's table of them. */
import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import { call, expect, ready, test } from "../cluster.js";
import { LIST } from "./class-list.js";

const press = (cluster: Locator, name: string | RegExp) =>
  cluster.getByRole("button", { name, exact: true }).click();

/** Answers a question of an exam, which an address opens. */
async function answer(page: Page, exam: string, text: string): Promise<void> {
  const cluster = page.locator("raft-cluster");
  await page.evaluate((exam) => {
    location.hash = `#learn.${exam}`;
  }, exam);
  await expect(page).toHaveURL(new RegExp(`#learn.${exam}$`));
  await expect
    .poll(() => call(cluster, ({ controller }) => controller.state.guide?.phase))
    .toBe("waiting");
  await press(cluster, text);
  await press(cluster, exam.startsWith("exam-before") ? "Next question" : "Check my answer");
}

/** Takes the exams as one student. Returns the text of the file that the student hands in. */
async function study(page: Page, before: string, after: string): Promise<string> {
  await answer(page, "exam-before.2", before);
  await answer(page, "exam-after.2", after);
  return call(page.locator("raft-cluster"), ({ controller: { guide } }) => {
    const { progress } = guide.school;
    const { text } = progress;
    // The next student, and the teacher, use the same browser.
    progress.forget();
    return text;
  });
}

/** Replaces the table by a new one. It stores nothing in the browser, so this has the effect of a reload. */
function startAfresh(part: Locator): Promise<void> {
  return part.evaluate((old) => old.replaceWith(document.createElement("raft-class")));
}

/** Clicks a button, and returns the cells of the CSV file that it downloads. */
async function saved(page: Page, part: Locator, button: string): Promise<string[][]> {
  const download = page.waitForEvent("download");
  await part.getByRole("button", { name: button }).click();
  const text = await readFile(await (await download).path(), "utf8");
  return text.split("\r\n").map((line) => line.split(","));
}

test("a teacher sees the exam results of a class", async ({ page }) => {
  await page.goto("./#learn.exam-before");
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  await expect(cluster.getByTitle("All lessons")).toHaveText(/Question 1 of 25/);
  const part = page.locator("raft-class");

  await test.step("two students hand in their exams, and their teacher sees them by theme", async () => {
    const ada = await study(page, "1 1 3", "1 3 2");
    const ben = await study(page, "2 2", "1 1 3");
    await page.goto("./#teachers.exam");
    const json = (name: string, text: string) => ({
      name,
      mimeType: "application/json",
      buffer: Buffer.from(text),
    });
    await part
      .locator("input[name=files]")
      .setInputFiles([
        json("Ada_raftarium-progress.json", ada),
        json("Ben.json", ben),
        json("notes.json", "{}"),
      ]);
    await expect(part.getByRole("table")).toContainText("2 people took both exams");
    // One of six answers: three questions, two people.
    await expect(part.getByRole("row", { name: /^Possible logs/ })).toHaveText(/0%\s*17%/);
    await expect(part.locator(".left-out li")).toHaveText(["notes.json"]);

    const themes = await saved(page, part, "Save by theme, as CSV");
    expect(themes[1]).toEqual(["Possible logs", "3", "2", "0", "2", "17"]);
    const people = await saved(page, part, "Save by person, as CSV");
    expect(people.slice(1, 3).map((row) => row.slice(0, 5))).toEqual([
      ["Ada", "1", "1", "0", "1"],
      ["Ben", "1", "1", "0", "0"],
    ]);
    await page.evaluate(() => {
      location.hash = "#learn.lesson-1";
    });
    const own = () =>
      call(cluster, ({ controller }) => controller.guide.school.progress.answers("after"));
    await expect.poll(own).toEqual([]);
  });

  await test.step("exams of both editions are each counted out of their own questions", async () => {
    await page.goto("./#teachers.exam");
    await startAfresh(part);
    const [first, second] = ["1".repeat(20), "1".repeat(22)];
    await part
      .getByLabel("Or paste the list here")
      .fill(`Ada progress__${first}_${first}\nBen progress__${first}_${second}`);
    await expect(part.getByRole("row").last()).toHaveText(/100%\s*100%/);
    await part.getByText("By person", { exact: true }).click();
    await expect(part.getByRole("row", { name: /^Ben/ })).toHaveText(/20 of 20\s*22 of 22/);
    const themes = await saved(page, part, "Save by theme, as CSV");
    expect(themes).toContainEqual(["Reads without the log", "1", "0", "", "1", "100"]);
  });

  await test.step("a list with links is read as learning platforms write it", async () => {
    const people = [
      ["Lovelace, Ada, Here it is", "1 of 20", "2 of 20"],
      ["=Ben", "1 of 20", ""],
      ["row 4", "0 of 20", "1 of 20"],
    ];
    await part.getByLabel("Or paste the list here").fill(LIST);
    const rows = part.getByRole("table").last().locator("tbody tr");
    await expect(rows).toHaveCount(people.length);
    for (const [at, cells] of people.entries()) {
      await expect(rows.nth(at).getByRole("cell")).toHaveText(cells);
    }
    await expect(part.locator(".left-out li")).toHaveText(["Name, Answer", "Cem"]);
    await expect(part).toContainText("1 more took only one exam");
  });

  await test.step("further files are added, and one of the same name replaces the earlier", async () => {
    await startAfresh(part);
    const add = (name: string) =>
      part
        .locator("input[name=files]")
        .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from("progress__1_1") });
    await add("ann.txt");
    await add("bob.txt");
    await expect(part.getByRole("table")).toContainText("2 people took both exams");
    await add("ann.txt");
    await expect(part.getByRole("alert")).toContainText("ann.txt");
    await expect(part.getByRole("table")).toContainText("2 people took both exams");
    await part.getByRole("button", { name: "Remove bob.txt" }).click();
    await expect(part.getByRole("table")).toContainText("1 person took both exams");
  });
});
