/**
 * Tests exercises: making one from the user's last actions, handing it out, solving it and handing
 * it in.
 */
import { readFile } from "node:fs/promises";
import { inflateRawSync } from "node:zlib";
import type { Locator, Page } from "@playwright/test";
import { call, expect, goTo, openPage, ready, test } from "../cluster.js";
import { use } from "../menus.mjs";

/** Solves the exercise: cuts the leader off, and runs until another replica leads. */
async function cutTheLeaderOff(cluster: Locator): Promise<void> {
  await call(cluster, ({ controller }) => {
    const leader = controller.frame?.view.leader ?? 0;
    controller.attempt({ isolate: { replica: leader } });
  });
}

/**
 * Cuts off the leader of a calm cluster, and opens the dialog “Make an exercise” without waiting
 * for the effects.
 */
async function make(page: Page): Promise<Locator> {
  const cluster = await openPage(page, "?scenario=first-election&seed=1");
  await goTo(cluster, 600_000);
  await cutTheLeaderOff(cluster);
  await use(page, "Make an exercise");
  return page.getByRole("dialog", { name: "Make an exercise" });
}

const ownClusters = (dialog: Locator) => dialog.getByLabel(/Each student has a cluster/);

async function savedExercise(page: Page, dialog: Locator) {
  const saving = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "Save as a file" }).click();
  return JSON.parse(await readFile(await (await saving).path(), "utf8"));
}

/** Returns the dialog's code for embedding the exercise. */
const codeOf = (dialog: Locator) => dialog.getByLabel("Code", { exact: true }).inputValue();

test("an exercise is made from what was done, put into another page, solved and handed in", {
  tag: "@journey",
}, async ({ page }) => {
  const dialog = await make(page);
  // The teacher's action becomes the solution. The exercise begins before that action, and asks for
  // its result.
  await expect(dialog.getByLabel("It begins")).toHaveValue("0");
  await expect(dialog.getByLabel("It is solved when they")).toHaveValue("two_leaders");
  await expect(dialog.getByLabel("Text for students")).toHaveValue(
    "Make two replicas believe that they lead. You may cut and heal links.",
  );
  await dialog.getByLabel("Hints, one per line").fill("A leader can't know.\nCut it off.");
  await ownClusters(dialog).uncheck();
  const tag = await codeOf(dialog);
  expect(tag.length).toBeLessThan(1000);

  await page.evaluate((tag) => {
    document.body.innerHTML = tag.replace(/<script.*/, "").replace("steps", "none");
    const told: unknown[] = [];
    Object.assign(window, { told });
    for (const name of ["raft-solved", "raft-rewind"]) {
      document.body.addEventListener(name, (event) => {
        told.push([name, (event as CustomEvent).detail]);
      });
    }
  }, tag);
  const told = () => page.evaluate(() => (window as unknown as { told: [string, object][] }).told);
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  await expect(cluster.getByRole("heading")).toHaveText("The first election");
  await cluster.getByRole("button", { name: "Hint" }).click();
  await expect(cluster.getByText("A leader can't know.")).toBeVisible();
  await call(cluster, ({ controller }) => {
    controller.guide.haste = "faster";
    controller.attempt({ crash: { replica: 1 } });
  });
  await expect(cluster.getByRole("heading")).toHaveText("That is not allowed in this exercise");
  await cluster.getByRole("button", { name: "Back to the exercise" }).click();
  await cutTheLeaderOff(cluster);
  const code = cluster.getByLabel("Your code to hand in");
  await expect(code).toHaveValue(/^run\.1\./);
  const all = await told();
  const solved = all.find(([name]) => name === "raft-solved")?.[1];
  expect(solved).toMatchObject({ seed: 1, actions: 1, code: await code.inputValue() });
  expect(all.some(([name]) => name === "raft-rewind")).toBe(true);
});

test("each student has a cluster of their own, by their number", async ({ page }) => {
  const dialog = await make(page);
  await dialog.getByRole("button", { name: "Try it" }).click();
  const cluster = page.locator("raft-cluster");
  await cluster.getByLabel("Student number", { exact: true }).fill("s-12 34");
  await cluster.getByRole("button", { name: "Start" }).click();
  await expect.poll(() => call(cluster, ({ seed }) => seed)).toBe(1234);
  await expect(cluster.getByLabel("Student number", { exact: true })).toHaveCount(0);
  await expect(page).toHaveURL(/#exercise\.1\./);
});

test("what is reached by itself is no exercise, and one can be changed", async ({ page }) => {
  const dialog = await make(page);
  await dialog.getByLabel("It is solved when they").selectOption("in_sync");
  await expect(dialog.getByRole("alert")).toContainText("That happens by itself here");
  await dialog.getByLabel("It is solved when they").selectOption("own");
  await dialog.getByRole("textbox", { name: "Condition" }).fill('{ "runing": 3 }');
  await expect(dialog.getByRole("alert")).toContainText("runing");
  await dialog.getByRole("textbox", { name: "Condition" }).fill('{ "running": 3 }');
  await dialog.getByLabel("Text for students").fill("Only three may run.");
  await dialog.getByLabel("crash and restart replicas").check();
  await ownClusters(dialog).uncheck();
  await dialog.getByRole("button", { name: "Try it" }).click();
  const cluster = page.locator("raft-cluster");
  await expect(cluster.getByText("Only three may run.")).toBeVisible();

  // Anyone with the link can edit the exercise in the laboratory.
  const link = page.url();
  await page.goto("about:blank");
  await page.goto(link);
  await ready(cluster);
  await expect(cluster.getByText("Only three may run.")).toBeVisible();
  await page.getByRole("link", { name: "Laboratory" }).click();
  await use(page, "Make an exercise");
  const again = page.getByRole("dialog", { name: "Make an exercise" });
  await expect(again.getByLabel("Text for students")).toHaveValue("Only three may run.");
  await expect(again.getByRole("textbox", { name: "Condition" })).toHaveValue('{"running":3}');
  await expect(again.getByLabel("crash and restart replicas")).toBeChecked();
  await expect(ownClusters(again)).not.toBeChecked();
});

test("the form says whether it can be solved, and makes one file for Hugo", async ({ page }) => {
  const dialog = await make(page);
  await expect(dialog.getByRole("status")).toContainText("It can be solved");
  const saving = page.waitForEvent("download");
  await dialog.getByText("For your own page, Hugo").click();
  await dialog.getByRole("button", { name: "Save for Hugo" }).click();
  const file = await saving;
  expect(file.suggestedFilename()).toBe("raft-the-first-election.html");
  await expect(dialog.getByText("{{< raft-the-first-election >}}")).toBeInViewport();
  const text = await readFile(await file.path(), "utf8");
  expect(text).toContain(`<script src="${new URL("raftarium.js", page.url())}"`);
  expect(text).toContain(await dialog.getByLabel("To grade with a command").inputValue());

  await dialog.getByLabel("cut and heal links").uncheck();
  await expect(dialog.getByRole("status")).toContainText("more actions than students are allowed");
  await dialog.getByLabel("It is solved when they").selectOption("own");
  const condition = dialog.getByRole("textbox", { name: "Condition" });
  await condition.fill('{ "all": [{ "leaders": 9 }, { "running": 5 }] }');
  await expect(dialog.getByRole("alert")).toContainText("has only 5 replicas");
  await expect(dialog.getByRole("button", { name: "Try it" })).toHaveCount(0);
  await condition.fill('{ "any": [{ "leaders": 9 }, { "running": 2 }] }');
  await expect(dialog.getByRole("status")).toContainText("it may be impossible");
});

test("a cluster for each student is tried with fifty numbers", async ({ page }) => {
  const dialog = await make(page);
  const status = dialog.getByRole("status");
  await dialog.getByLabel("Time limit").fill("1");
  await expect(dialog.getByRole("button", { name: "Copy link" })).toBeDisabled();
  // The teacher cut off one replica by its number. Each student cuts off the leader of their own cluster.
  await expect(status).toContainText("your solution solves each cluster");
  expect((await savedExercise(page, dialog)).own_seed).toBe(true);
  await expect(dialog.getByText("exercise.json")).toBeInViewport();

  // After the file is saved, a failure is reported, but does not change the choice.
  await dialog.getByLabel("It is solved when they").selectOption("no_leader");
  await expect(status).toContainText("Not tested");
  await expect(ownClusters(dialog)).toBeChecked();
});

test("the form warns of numbers that pass by doing nothing, or cannot pass", async ({ page }) => {
  // Some clusters elect their first leader only after the task has begun, and some too late for a second election.
  const cluster = await openPage(page, "?scenario=first-election&seed=1");
  await goTo(cluster, 220_000);
  await call(cluster, ({ controller }) => controller.attempt({ crash: { replica: "leader" } }));
  await use(page, "Make an exercise");
  const dialog = page.getByRole("dialog", { name: "Make an exercise" });
  const status = dialog.getByRole("status");
  await expect(status).toContainText(/they can share a code.*failed the trial/);
  expect((await savedExercise(page, dialog)).own_seed).toBeUndefined();
  await dialog.getByLabel("Time limit").fill("0.25");
  await ownClusters(dialog).check();
  await expect(status).toContainText(/With \d+ of 50 .* doing nothing solves it/);
  await expect(status).toContainText(/With \d+ of 50 .* your solution does not solve it/);
});

/** Crashes the first leader so early that some clusters have none yet, puts y = 5, and opens the dialog. */
async function makeWithPut(page: Page): Promise<Locator> {
  const cluster = await openPage(page, "?scenario=first-election&seed=1");
  await goTo(cluster, 220_000);
  await call(cluster, ({ controller }) => {
    controller.attempt({ crash: { replica: "leader" } });
    controller.requests.submit({ put: { key: "y", value: "5" } }, {}).catch(() => undefined);
  });
  await use(page, "Make an exercise");
  return page.getByRole("dialog", { name: "Make an exercise" });
}

test("the choice of clusters follows the latest trial, until something is handed out", async ({
  page,
}) => {
  const dialog = await makeWithPut(page);
  const status = dialog.getByRole("status");
  const goal = dialog.getByLabel("It is solved when they");
  await expect(status).toContainText("failed the trial");
  await goal.selectOption("saved");
  await dialog.getByLabel("Put", { exact: true }).fill("y=5");
  await expect(ownClusters(dialog)).toBeChecked();
  await expect(status).toContainText("your solution solves each cluster");
  await goal.selectOption("new_leader");
  await expect(status).toContainText("failed the trial");
  expect((await savedExercise(page, dialog)).own_seed).toBeUndefined();
  await goal.selectOption("saved");
  await expect(status).not.toContainText("failed the trial");
  await expect(ownClusters(dialog)).not.toBeChecked();
});

test("the goals are about the teacher's last put, unless another was typed", async ({ page }) => {
  const dialog = await makeWithPut(page);
  const goal = dialog.getByLabel("It is solved when they");
  const put = dialog.getByLabel("Put", { exact: true });
  await expect(goal).toContainText("✓ get y = 5 saved");
  await goal.selectOption("saved");
  await expect(put).toHaveValue("y=5");
  await put.fill("z");
  await goal.selectOption("new_leader");
  await expect(dialog.getByRole("alert")).toBeEmpty();
  await goal.selectOption("saved");
  await put.fill("z=7");
  await goal.selectOption("new_leader");
  await dialog.getByRole("button", { name: "Close" }).click();
  await page.keyboard.press("Escape");
  await goTo(page.locator("raft-cluster"), 900_000);
  await use(page, "Make an exercise");
  await expect(goal).toContainText("get z = 7 saved");
});

test("the student's form appears after the number, and does not wait after the end", async ({
  page,
}) => {
  const dialog = await makeWithPut(page);
  await dialog.getByLabel("It is solved when they").selectOption("own");
  await dialog.getByRole("textbox", { name: "Condition" }).fill('{"write":"y=5","taken":true}');
  await dialog.getByLabel("Time limit").fill("1");
  await ownClusters(dialog).check();
  await dialog.getByRole("button", { name: "Try it" }).click();
  const form = page.getByRole("form", { name: "Ask the cluster" });
  await page.getByLabel("Student number", { exact: true }).fill("1");
  await expect.soft(form).toBeHidden();
  await page.getByRole("button", { name: "Start", exact: true }).click();
  await call(page.locator("raft-cluster"), ({ controller }) => {
    controller.guide.haste = "faster";
  });
  await form.getByRole("button", { name: "Put" }).click();
  await expect(page.getByLabel("Your code to hand in")).toBeVisible();
  await expect(form.locator("output")).toBeEmpty();
});

test("a menu cannot be used behind its dialog", async ({ page }) => {
  await openPage(page, "?scenario=first-election&seed=1");
  const share = page.getByRole("button", { name: "Share", exact: true });
  const copy = page.locator('.entry[aria-label="Copy link"]');
  const dialog = page.getByRole("dialog");
  await share.click();
  for (const name of ["export", "embed", "logs", "exercise"]) {
    const line = page.locator(`raft-share raft-${name}-dialog [part=opener]`);
    await line.click();
    await expect(dialog).toBeVisible();
    await expect(copy).toBeHidden();
    await page.keyboard.press("Escape");
    await expect(dialog).toBeHidden();
    if (!(await copy.isVisible())) {
      await share.click();
    }
    await line.click();
    await page.mouse.click(2, 400);
    await expect(dialog).toBeHidden();
    await share.click();
    await expect(copy).toBeVisible();
    await expect(dialog).toBeHidden();
  }
});

test("editing keeps what the form does not show, and the link has no solution", async ({
  page,
}) => {
  const task = {
    goal: { running: 4 },
    until_us: 3_000_000,
    points: 5,
    learned: "One failure does no harm.",
    offers: [{ say: "Crash R1", do: { crash: { replica: 1 } } }],
    not_yet: [{ if: { running: 3 }, say: "That is one too many." }],
    solution: [{ at_us: 900_000, do: { crash: { replica: 1 } } }],
  };
  const steps = [
    { title: "Start", say: "No replica leads." },
    { title: "Crash", on: "leader_elected", say: "Crash one.", may: ["crash", "clocks"], task },
  ];
  const recording = { scenario: { replicas: 5 }, seed: 1, behaviour: 5 };
  const lesson = { title: "By hand", learned: "All of it.", recording, steps };
  const cluster = await openPage(page, "#learn");
  await cluster.evaluate(
    (element, lesson) => Object.assign(element, { scenario: lesson }) && 0,
    lesson,
  );
  await expect(cluster.getByText("No replica leads.")).toBeVisible();
  await page.getByRole("link", { name: "Laboratory" }).click();
  await use(page, "Make an exercise");
  const dialog = page.getByRole("dialog", { name: "Make an exercise" });
  await expect(dialog.getByText("You are editing step 2 of 2")).toBeVisible();
  await expect(dialog.getByText("The file holds a solution")).toBeVisible();
  await dialog.getByLabel("Hints, one per line").fill("Any will do.");
  const saved = await savedExercise(page, dialog);
  expect(saved).toMatchObject(lesson);
  expect(saved.steps[1].task.hints).toEqual(["Any will do."]);
  expect(saved.steps[1].at_us).toBeUndefined();

  const [, data = ""] = /#exercise\.1\.([\w-]+)/.exec(await codeOf(dialog)) ?? [];
  const linked = JSON.parse(inflateRawSync(Buffer.from(data, "base64url")).toString());
  expect(linked.steps[1].task).toMatchObject({ ...task, solution: [] });
});

test("the fields survive further play, a new start and a narrower window", async ({ page }) => {
  const dialog = await make(page);
  const cluster = page.locator("raft-cluster");
  const typed = {
    Title: "Week 3",
    "Text for students": "Stop two.",
    "Hints, one per line": "Any two.",
    "Time limit": "2",
  };
  for (const [label, text] of Object.entries(typed)) {
    await dialog.getByLabel(label).fill(text);
  }
  await ownClusters(dialog).uncheck();
  await dialog.getByLabel("It is solved when they").selectOption("own");
  const condition = dialog.getByRole("textbox", { name: "Condition" });
  await condition.fill('{ "running": ');
  for (const change of [
    () => goTo(cluster, 900_000),
    () => use(page, "Start again"),
    () => page.setViewportSize({ width: 360, height: 740 }),
  ]) {
    await dialog.getByRole("button", { name: "Close" }).click();
    await page.keyboard.press("Escape");
    await change();
    await use(page, "Make an exercise");
    for (const [label, text] of Object.entries(typed)) {
      await expect(dialog.getByLabel(label)).toHaveValue(text);
    }
    await expect(condition).toHaveValue('{ "running": ');
    await expect(ownClusters(dialog)).not.toBeChecked();
  }
});

test("a mistake is named by its field, and a copied link is confirmed in the dialog", async ({
  page,
}) => {
  const dialog = await make(page);
  await ownClusters(dialog).uncheck();
  await dialog.getByLabel("It is solved when they").selectOption("saved");
  for (const [label, text] of [
    ["Title", " "],
    ["Text for students", ""],
    ["Text for students", "x".repeat(20_000)],
    ["Put", "y"],
    ["Put", "y="],
    ["Time limit (simulated seconds)", "-3"],
    ["Most actions allowed", "1.5"],
  ] as const) {
    const field = dialog.getByLabel(label).first();
    const before = await field.inputValue();
    await field.fill(text);
    await expect(dialog.getByRole("alert")).toContainText(`“${label}”`);
    await expect(dialog.getByRole("button", { name: "Copy link" })).toHaveCount(0);
    await field.fill(before);
  }
  await page.context().grantPermissions(["clipboard-write"]);
  await dialog.getByRole("button", { name: "Copy link" }).click();
  await expect(dialog.getByText("The link is on the clipboard.")).toBeInViewport();
});
