/** Grading in the page “For teachers”. The rules of grading are tested without a browser, in `tests/commands_and_files/grading`. */
import { existsSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";

import type { Page } from "@playwright/test";
import { strToU8, zipSync } from "fflate";
import { violations } from "../access/axe.js";
import { call, expect, ready, test } from "../cluster.js";

const sample = (name: string) =>
  readFileSync(
    new URL(`../../../tests/commands_and_files/grading/cases/${name}`, import.meta.url),
    "utf8",
  );
const EXERCISE = sample("own-number.json");

type Files = Record<string, string | Uint8Array>;

/** Drops files on the grader. */
async function drop(page: Page, files: Files): Promise<void> {
  await expect(page.getByRole("heading", { name: "The exercise" })).toBeVisible();
  await dropAnywhere(page, files);
}

async function dropAnywhere(page: Page, files: Files): Promise<void> {
  const bytes = Object.entries(files).map(([name, content]) => ({
    name,
    bytes: [...(typeof content === "string" ? strToU8(content) : content)],
  }));
  await page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const { name, bytes } of files) {
      dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
    }
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, bytes);
}

/** Replaces the grader by a new one. It stores nothing in the browser, so this has the effect of a reload. */
function startAfresh(page: Page): Promise<void> {
  return page
    .locator("raft-grading")
    .evaluate((old) => old.replaceWith(document.createElement("raft-grading")));
}

async function savedTable(page: Page, button = "Save the table with points"): Promise<string> {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: button }).click();
  return readFile(await (await download).path(), "utf8");
}

test("a Moodle worksheet comes back with its points, and a solution can be watched", {
  tag: "@journey",
}, async ({ page }) => {
  await page.goto("./#teachers");
  const worksheet = sample("moodle-worksheet.csv");
  await drop(page, { "exercise.json": EXERCISE, "worksheet.csv": worksheet });
  await expect(page.getByRole("heading", { name: "3 of 3 students solved it" })).toBeVisible();
  const column = (name: string) => page.getByRole("combobox", { name, exact: true });
  await expect(column("Name")).toHaveValue("Full name");
  await expect(column("Student number")).toHaveValue("ID number");
  await expect(column("Code")).toHaveValue("Online text");
  expect(await savedTable(page)).toBe(worksheet.replaceAll(",,10.00,", ",10,10.00,"));

  // The click on Save ends the editing of the field.
  await page.getByRole("textbox", { name: "Points", exact: true }).fill("7.5");
  expect(await savedTable(page)).toBe(worksheet.replaceAll(",,10.00,", ",7.5,10.00,"));
  await expect(page.getByText("the table's maximum is 10")).toBeVisible();
  await column("Student number").selectOption("Online text");
  await expect(page.getByRole("alert")).toContainText("a number in it proves nothing");
  await expect(page.getByRole("button", { name: /^Save the table/ })).toHaveCount(0);
  await column("Student number").selectOption("");
  await expect(page.getByRole("row", { name: /^Zoë/ })).toContainText("number not checked");

  const link = page.getByRole("link", { name: /^Watch the solution of José/ });
  await page.goto(`./${await link.getAttribute("href")}`);
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  await expect(cluster).toBeVisible();
  await expect.poll(() => call(cluster, ({ seed }) => seed)).toBe(7_100_037);
  const [{ at_us, say }] = JSON.parse(EXERCISE).steps;
  await expect.poll(() => call(cluster, ({ simulation }) => simulation?.nowUs)).toBe(at_us);
  await expect(cluster.locator("raft-now")).toContainText(`José StudentAb. The task: ${say}`);
});

test("the grader takes files of each kind", async ({ page }) => {
  await test.step("the files for grading may be dropped on the home page", async () => {
    await page.goto("./");
    await ready(page.locator("raft-cluster"));
    await dropAnywhere(page, {
      "exercise.json": EXERCISE,
      "a.csv": sample("moodle-worksheet.csv"),
    });
    await expect(page.getByRole("heading", { name: "3 of 3 students solved it" })).toBeVisible();
  });

  await test.step("a Canvas quiz report becomes a file for the gradebook", async () => {
    await startAfresh(page);
    await drop(page, { "exercise.json": EXERCISE, "quiz.csv": sample("canvas-quiz.csv") });
    await page.getByRole("combobox", { name: "Assignment in Canvas" }).fill("Homework 1");
    expect((await savedTable(page)).split("\r\n").slice(0, 3)).toEqual([
      "Student,ID,SIS User ID,SIS Login ID,Section,Homework 1",
      "Points Possible,,,,,1",
      "Zoë StudentAa,900,7100000,,Distributed Systems,1",
    ]);
  });

  await test.step("a corrected list replaces the one that came with many files", async () => {
    await startAfresh(page);
    const [code = ""] = sample("canvas-quiz.csv").match(/run\.1\.[\w.-]+/) ?? [];
    const others = ["a", "b", "c", "d", "e", "f"].map((name) => [`${name}.txt`, "Sorry."]);
    const list = (number: number) => `Name,ID number\nZoë Lee,${number}\nCem Ay,7100074\n`;
    await drop(page, {
      ...Object.fromEntries(others),
      "exercise.json": EXERCISE,
      "Zoë Lee.txt": code,
      "class.csv": list(7_100_009),
    });
    await expect(page.getByRole("heading", { name: "0 of 2 students solved it" })).toBeVisible();
    await drop(page, { "class.csv": list(7_100_000) });
    await expect(page.getByRole("heading", { name: "1 of 2 students solved it" })).toBeVisible();
    await expect(page.getByRole("alert")).toContainText("class.csv");
    await page.getByText("8 files").click();
    await page.getByRole("button", { name: "Remove a.txt" }).click();
    await expect(page.getByText("7 files")).toBeVisible();
  });

  await test.step("a folder is one question", async () => {
    await startAfresh(page);
    const [code = ""] = sample("canvas-quiz.csv").match(/run\.1\.[\w.-]+/) ?? [];
    await drop(page, {
      "exercise.json": EXERCISE,
      "list.csv": "\uFEFFID number,Name\n7100000,王芳娜",
      "class.zip": zipSync({ "owl/code.txt": strToU8(code), "owl/README.md": strToU8("Hello") }),
    });
    const question = page.getByRole("group", { name: /^Whose is/ });
    await expect(question).toContainText("README.md");
    await question.getByRole("checkbox", { name: "王芳娜" }).check();
    expect(await savedTable(page)).toBe("\uFEFFID number,Name,Points\n7100000,王芳娜,1\n");
  });

  await test.step("an exercise's file replaces the pasted link", async () => {
    await startAfresh(page);
    const link = page.getByLabel("Or paste its link");
    await link.fill("#exercise.1.old");
    await drop(page, { "exercise.json": EXERCISE });
    await expect(link).toHaveValue("");
  });

  await test.step("a zip and pasted text are graded on a phone, and doubtful rows are marked", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    await startAfresh(page);
    const [, code = ""] = sample("name-above-code.txt").split("\n");
    const zip = zipSync({ "<b>Ann.txt": strToU8(code), "Bob.txt": strToU8(code.slice(0, 40)) });
    await drop(page, { "class.zip": zip });
    await expect(page.getByRole("status")).toHaveText("Add the exercise to start grading.");
    await page.getByLabel("Or paste its link").fill("#exercise.1.AAAA");
    await expect(page.getByRole("alert")).toContainText("the end of this link is missing");
    await drop(page, { "exercise.json": EXERCISE });
    const names = page.getByRole("rowheader");
    await expect(names).toHaveText(["<b>Ann", "Bob"]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    expect(await violations(page)).toEqual([]);
    await page.getByRole("button", { name: "To review (1)" }).press("Enter");
    await expect(names).toHaveText(["Bob"]);

    await page.getByRole("button", { name: "Remove class.zip" }).click();
    await page.getByLabel("Or paste a list or a table").fill(sample("other-number.csv"));
    await expect(page.getByRole("heading", { name: "1 of 5 students solved it" })).toBeVisible();
  });
});

test("the grader takes a teacher's answers and points", async ({ page }) => {
  await page.goto("./#teachers");

  await test.step("the teacher answers a question and enters points, which survive new files", async () => {
    const [zoes = "", joses = ""] = sample("canvas-quiz.csv").match(/run\.1\.[\w.-]+/g) ?? [];
    const files = {
      "exercise.json": EXERCISE,
      "list.csv": "Name,No\nZoë Lee,7100000\nJosé Kim,7100037\nCem Ay,7100074\n",
      "class.zip": zipSync({ "late/code.txt": strToU8(`Sorry! ${zoes}`) }),
    };
    await drop(page, files);
    await page.getByRole("combobox", { name: "Student number" }).selectOption("No");
    await page.getByRole("textbox", { name: "Points", exact: true }).fill("10");
    await page.getByLabel("Points of Cem Ay").fill("2,5");
    await page.getByRole("button", { name: "Save the table with points" }).press("Enter");
    await expect(page.getByRole("alert")).toContainText("1 question is open");
    await expect(page.getByRole("group", { name: /^Whose is/ })).toContainText("Sorry! run.1.");
    expect(await violations(page)).toEqual([]);
    await page.getByRole("button", { name: "Go to the first open question" }).press("Enter");
    await page.keyboard.press("Space");
    await expect(page.getByRole("heading", { name: "All questions are answered" })).toBeVisible();
    await expect(page.getByRole("checkbox", { name: "Zoë Lee, 7100000" })).toBeFocused();

    await drop(page, { "José Kim.txt": joses });
    await expect(page.getByRole("heading", { name: "2 of 3 students solved it" })).toBeVisible();
    await expect(page.getByRole("combobox", { name: "Student number" })).toHaveValue("No");
    expect(await savedTable(page)).toBe(
      "Name,No,Points\nZoë Lee,7100000,10\nJosé Kim,7100037,10\nCem Ay,7100074,2.5\n",
    );

    const answers = await savedTable(page, "Save your answers");
    await startAfresh(page);
    await drop(page, { ...files, "answers.json": answers });
    await expect(page.getByRole("checkbox", { name: "Zoë Lee, 7100000" })).toBeChecked();
    expect(JSON.parse(answers).options).toEqual({ number: "No", points: "10" });
    for (const [file, reason] of [
      [{ exercise: "Other", points: { "Cem Ay": 9 }, options: { points: 3 } }, "exercise “Other”"],
      [{ points: { "Cem Ay": 9 }, options: { pints: 3 } }, "pints"],
    ] as const) {
      await drop(page, { "answers.json": JSON.stringify(file) });
      await expect(page.getByRole("alert")).toContainText(reason);
      await expect(page.getByLabel("Points of Cem Ay")).toHaveValue("2.5");
      await expect(page.getByLabel("Points of Zoë Lee")).toHaveValue("10");
    }
  });

  await test.step("points that arrive in the focused field are replaced by typing, not extended", async () => {
    await startAfresh(page);
    await drop(page, { "exercise.json": EXERCISE, "quiz.csv": sample("canvas-quiz.csv") });
    const zoes = page.getByLabel(/^Points of Zoë/);
    await page.getByRole("textbox", { name: "Points", exact: true }).fill("10");
    // Leaving the total starts the grading, so its results arrive after the focus has moved.
    await zoes.selectText();
    await expect(zoes).toHaveValue("10");
    await page.keyboard.type("3");
    expect(await zoes.inputValue()).toBe("3");
  });

  await test.step("typed points stay with their exercise while another is graded", async () => {
    const total = page.getByRole("textbox", { name: "Points", exact: true });
    const zoes = page.getByLabel(/^Points of Zoë/);
    await zoes.press("Enter");
    await drop(page, { "exercise.json": sample("two-actions.json") });
    await expect(page.getByRole("alert")).toContainText(JSON.parse(EXERCISE).title);
    await expect(total).toHaveValue("1");
    await expect(zoes).not.toHaveValue("3");
    await drop(page, { "exercise.json": EXERCISE });
    await expect(total).toHaveValue("10");
    await expect(zoes).toHaveValue("3");
  });
});

test("the grader reads files of saved answers", async ({ page }) => {
  await page.goto("./#teachers");

  await test.step("answers for another exercise are refused at once, whatever was dropped first", async () => {
    const answers = (exercise: string, points: number) =>
      JSON.stringify({ exercise, options: { points } });
    await drop(page, { "old.json": answers("Other", 3) });
    await expect.soft(page.getByRole("status")).toHaveText("Add the exercise to start grading.");
    await drop(page, { "new.json": answers(JSON.parse(EXERCISE).title, 7) });
    await drop(page, { "exercise.json": EXERCISE });
    await expect.soft(page.getByRole("alert")).toContainText(/old\.json.*“Other”/);
    await drop(page, { "older.json": answers("Third", 4) });
    await expect(page.getByRole("alert")).toContainText(/older\.json.*“Third”/);
    await drop(page, { "quiz.csv": sample("canvas-quiz.csv") });
    await expect(page.getByRole("textbox", { name: "Points", exact: true })).toHaveValue("7");
  });

  await test.step("answers in a folder stay a submission, and the page gives their path", async () => {
    await startAfresh(page);
    const answers = JSON.stringify({ points: {}, options: { points: 7 } });
    const total = page.getByRole("textbox", { name: "Points", exact: true });
    await drop(page, { "week 3/answers.json": answers, "quiz.csv": sample("canvas-quiz.csv") });
    await drop(page, { "exercise.json": EXERCISE });
    await expect(total).toHaveValue("1");
    await expect(page.getByRole("alert")).toContainText("“week 3/answers.json”");
    await drop(page, { "answers.json": answers });
    await expect(total).toHaveValue("7");
    await expect(page.getByRole("alert")).toHaveCount(0);
  });

  await test.step("saved answers bring their options, and are saved as they were", async () => {
    const saved = (name: string) =>
      readFileSync(new URL(`../../../tests/saved/files/${name}`, import.meta.url));
    const names = ["exercise.json", "class.zip", "form.csv", "list.csv"];
    for (const version of ["0.10.0", "0.11.0"]) {
      await startAfresh(page);
      await drop(page, {
        ...Object.fromEntries(names.map((name) => [name, saved(`answers/${name}`)])),
        "answers.json": saved(`${version}/answers.json`),
      });
      expect(await savedTable(page)).toBe(
        String(saved("answers/points.csv")).replace("Points", "Homework 1"),
      );
      expect(await savedTable(page, "Save your answers")).toBe(
        String(saved("0.11.0/answers.json")),
      );
    }
  });

  await test.step("saved answers survive new wording, but not another goal under the same title", async () => {
    await startAfresh(page);
    const quiz = { "quiz.csv": sample("canvas-quiz.csv") };
    const total = page.getByRole("textbox", { name: "Points", exact: true });
    await drop(page, { "exercise.json": EXERCISE, ...quiz });
    await total.fill("7");
    await total.press("Enter");
    const answers = { "answers.json": await savedTable(page, "Save your answers") };
    const edited = JSON.parse(EXERCISE);
    edited.steps[0].say = "Other words.";
    await startAfresh(page);
    await drop(page, { "exercise.json": JSON.stringify(edited), ...quiz, ...answers });
    await expect(total).toHaveValue("7");

    edited.steps[0].task.goal = { running: 4 };
    await startAfresh(page);
    await drop(page, { "exercise.json": JSON.stringify(edited), ...quiz, ...answers });
    await expect(total).toHaveValue("1");
    await expect(page.getByRole("alert")).toContainText("“answers.json” was not used");
  });
});

test("a teacher goes from the home page to a ready exercise", async ({ page }) => {
  await test.step("a first visit does not load the script for teachers", async () => {
    const scripts: string[] = [];
    page.on("request", (request) => scripts.push(request.url()));
    await page.goto("./");
    await ready(page.locator("raft-cluster"));
    const isForTeachers = (url: string) => url.includes("raft-teachers");
    expect(scripts.filter(isForTeachers)).toEqual([]);
    await page.getByRole("link", { name: "For teachers" }).click();
    await expect(page.getByRole("heading", { name: "For teachers" })).toBeVisible();
    expect(scripts.filter(isForTeachers)).toHaveLength(1);
  });

  await test.step("each link to the manual leads to a page", async () => {
    const links = page.locator('raft-teachers a[href^="docs/"]');
    await expect(links.first()).toBeVisible();
    const targets = await links.evaluateAll((all) => all.map((link) => link.getAttribute("href")));
    const sourceOf = (href: string | null) =>
      new URL(
        `../../../${href?.replace(/^docs\/(.*)\.html.*/, "docs/src/$1.md")}`,
        import.meta.url,
      );
    expect(targets.filter((href) => !existsSync(sourceOf(href)))).toEqual([]);
  });

  await test.step("a ready exercise opens for a student, and can be chosen for grading", async () => {
    await page.goto("./#teachers.ready");
    await expect(page.getByRole("link", { name: "Try it" })).toHaveCount(9);
    expect(await violations(page)).toEqual([]);
    const buttons = page.getByRole("group", { name: "Three leaders" });
    const link = await buttons.getByRole("link").getAttribute("href");
    await buttons.getByRole("button", { name: "Grade it" }).click();
    await expect(page.getByRole("region", { name: "The exercise" })).toContainText("Three leaders");
    await page.goto(link ?? "");
    await page.getByLabel("Student number", { exact: true }).fill("4711");
    await page.keyboard.press("Enter");
    await expect(page.getByText("Make three replicas believe")).toBeVisible();
  });
});
