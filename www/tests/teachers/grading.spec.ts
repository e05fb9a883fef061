/** Grading in the page “For teachers”. The rules of grading are tested without a browser, in `tests/outside/grading`. */
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";

import type { Page } from "@playwright/test";
import { strToU8, zipSync } from "fflate";
import { violations } from "../access/axe.js";
import { call, expect, ready, test } from "../cluster.js";

const sample = (name: string) =>
  readFileSync(new URL(`../../../tests/outside/grading/cases/${name}`, import.meta.url), "utf8");
const EXERCISE = sample("own-number.json");

/** Drops files on the page. */
async function drop(page: Page, files: Record<string, string | Uint8Array>): Promise<void> {
  const bytes = Object.entries(files).map(([name, content]) => ({
    name,
    bytes: [...(typeof content === "string" ? strToU8(content) : content)],
  }));
  await expect(page.getByRole("heading", { name: "The exercise" })).toBeVisible();
  await page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const { name, bytes } of files) {
      dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
    }
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, bytes);
}

async function savedTable(page: Page): Promise<string> {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the table with points" }).click();
  return readFile(await (await download).path(), "utf8");
}

test("a Moodle worksheet comes back with its points, and a solution can be watched", async ({
  page,
}) => {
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
  await page.getByRole("textbox", { name: "Points" }).fill("7.5");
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
});

test("a Canvas quiz report becomes a file for the gradebook", async ({ page }) => {
  await page.goto("./#teachers");
  await drop(page, { "exercise.json": EXERCISE, "quiz.csv": sample("canvas-quiz.csv") });
  await page.getByRole("combobox", { name: "Assignment in Canvas" }).fill("Homework 1");
  expect((await savedTable(page)).split("\r\n").slice(0, 3)).toEqual([
    "Student,ID,SIS User ID,SIS Login ID,Section,Homework 1",
    "Points Possible,,,,,1",
    "Zoë StudentAa,900,7100000,,Distributed Systems,1",
  ]);
});

test("a zip and pasted text are graded on a phone, and doubtful rows are marked", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto("./#teachers");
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

test("a first visit does not load the script for teachers", async ({ page }) => {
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
