/**
 * Tests exercises: making one from the user's last actions, handing it out, editing it, solving it
 * and handing it in.
 */
import { readFile } from "node:fs/promises";
import { inflateRawSync } from "node:zlib";
import type { Locator } from "@playwright/test";
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { call, expect, goTo, ready, test } from "../cluster.js";
import { use } from "../menus.mjs";
import {
  closeDialog,
  cutTheLeaderOff,
  make,
  openDialog,
  openElection,
  ownClusters,
  savedExercise,
} from "./dialog.js";

/** Returns the dialog's code for embedding the exercise. */
const codeOf = (dialog: Locator) => dialog.getByLabel("Code", { exact: true }).inputValue();

test("an exercise is made from what was done, put into another page, solved and handed in", {
  tag: "@journey",
}, async ({ page }) => {
  const dialog = await make(page);
  await ownClusters(dialog).uncheck();
  // The teacher's action becomes the solution. The exercise begins before that action, and asks for
  // its result.
  await expect(dialog.getByLabel("It begins")).toHaveValue("0");
  await expect(dialog.getByLabel("It is solved when they")).toHaveValue("two_leaders");
  await expect(dialog.getByLabel("Text for students")).toHaveValue(
    "Make two replicas believe that they lead. You may cut and heal links.",
  );
  await dialog.getByLabel("Hints, one per line").fill("A leader can't know.\nCut it off.");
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

test("the form checks an exercise, and hands it out", async ({ page }) => {
  const dialog = await make(page);
  await ownClusters(dialog).uncheck();
  const goal = dialog.getByLabel(words.goal);

  await test.step("the form says whether it can be solved, and makes one file for Hugo", async () => {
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
    await expect(dialog.getByRole("status")).toContainText(
      "more actions than students are allowed",
    );
    await goal.selectOption("own");
    const condition = dialog.getByRole("textbox", { name: "Condition" });
    await condition.fill('{ "all": [{ "leaders": 9 }, { "running": 5 }] }');
    await expect(dialog.getByRole("alert")).toContainText("has only 5 replicas");
    await expect(dialog.getByRole("button", { name: "Try it" })).toHaveCount(0);
    await condition.fill('{ "any": [{ "leaders": 9 }, { "running": 2 }] }');
    await expect(dialog.getByRole("status")).toContainText("it may be impossible");
  });

  await test.step("a mistake is named by its field, and a copied link is confirmed in the dialog", async () => {
    await dialog.getByLabel("cut and heal links").check();
    await goal.selectOption("saved");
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
      await expect(dialog.getByRole("alert")).toBeEmpty();
    }
    await page.context().grantPermissions(["clipboard-write"]);
    await dialog.getByRole("button", { name: "Copy link" }).click();
    await expect(dialog.getByText("The link is on the clipboard.")).toBeInViewport();
  });
});

test("an exercise that was handed out can be edited", async ({ page }) => {
  const dialog = await make(page);
  await ownClusters(dialog).uncheck();
  const cluster = page.locator("raft-cluster");

  await test.step("what is reached by itself is no exercise, and one can be changed", async () => {
    await dialog.getByLabel("It is solved when they").selectOption("own");
    await dialog.getByRole("textbox", { name: "Condition" }).fill('{ "in_sync": "all" }');
    await expect(dialog.getByRole("alert")).toContainText("That happens by itself here");
    await dialog.getByRole("textbox", { name: "Condition" }).fill('{ "runing": 3 }');
    await expect(dialog.getByRole("alert")).toContainText("runing");
    await dialog.getByRole("textbox", { name: "Condition" }).fill('{ "running": 3 }');
    await dialog.getByLabel("Text for students").fill("Only three may run.");
    await dialog.getByLabel("crash and restart replicas").check();
    await dialog.getByRole("button", { name: "Try it" }).click();
    await expect(cluster.getByText("Only three may run.")).toBeVisible();

    // Anyone with the link can edit the exercise in the laboratory.
    const link = page.url();
    await page.goto("about:blank");
    await page.goto(link);
    await ready(cluster);
    await expect(cluster.getByText("Only three may run.")).toBeVisible();
    await page.getByRole("link", { name: "Laboratory" }).click();
    await openDialog(page);
    await expect(dialog.getByLabel("Text for students")).toHaveValue("Only three may run.");
    await expect(dialog.getByRole("textbox", { name: "Condition" })).toHaveValue('{"running":3}');
    await expect(dialog.getByLabel("crash and restart replicas")).toBeChecked();
    await expect(ownClusters(dialog)).not.toBeChecked();
    await closeDialog(page);
  });

  await test.step("editing keeps what the form does not show, and the link has no solution", async () => {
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
    await page.getByRole("link", { name: "Learn" }).click();
    await cluster.evaluate(
      (element, lesson) => Object.assign(element, { scenario: lesson }) && 0,
      lesson,
    );
    await expect(cluster.getByText("No replica leads.")).toBeVisible();
    await page.getByRole("link", { name: "Laboratory" }).click();
    await openDialog(page);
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
    await closeDialog(page);
  });

  await test.step("the form says how much of an enormous time limit it has checked", async () => {
    const task = { goal: { running: 2 }, until_us: 86_400_000_000 };
    const recording = { scenario: { replicas: 3 }, seed: 1, behaviour: 5 };
    const steps = [{ at_us: 0, say: "Crash one.", may: ["crash"], task }];
    await cluster.evaluate(
      (element, lesson) => Object.assign(element, { scenario: JSON.stringify(lesson) }) && 0,
      { title: "All day", recording, steps },
    );
    await page.getByRole("link", { name: "Laboratory" }).click();
    await openDialog(page);
    const status = dialog.getByRole("status");
    await expect(status).toContainText(/Only the first [\d,]+ seconds/);
    await expect(status).not.toContainText(words.not_shown);
  });
});

test("the form keeps a teacher's input until it is cleared", async ({ sharedPage: page }) => {
  const dialog = await make(page);
  await ownClusters(dialog).uncheck();
  const cluster = page.locator("raft-cluster");

  await test.step("the fields survive further play, a new start and a narrower window", async () => {
    const typed = {
      Title: "Week 3",
      "Text for students": "Stop two.",
      "Hints, one per line": "Any two.",
      "Time limit": "2",
    };
    for (const [label, text] of Object.entries(typed)) {
      await dialog.getByLabel(label).fill(text);
    }
    await dialog.getByLabel("It is solved when they").selectOption("own");
    const condition = dialog.getByRole("textbox", { name: "Condition" });
    await condition.fill('{ "running": ');
    for (const change of [
      () => goTo(cluster, 900_000),
      () => use(page, "Start again"),
      () => page.setViewportSize({ width: 360, height: 740 }),
    ]) {
      await closeDialog(page);
      await change();
      await openDialog(page);
      for (const [label, text] of Object.entries(typed)) {
        await expect(dialog.getByLabel(label)).toHaveValue(text);
      }
      await expect(condition).toHaveValue('{ "running": ');
      await expect(ownClusters(dialog)).not.toBeChecked();
    }
  });

  await test.step("one press clears the input from an earlier run", async () => {
    await closeDialog(page);
    await goTo(cluster, 1_000_000);
    await call(cluster, ({ controller }) => {
      controller.requests.submit({ put: { key: "y", value: "7" } }, {}).catch(() => undefined);
    });
    await openDialog(page);
    await expect(dialog.getByLabel(words.title)).toHaveValue("Week 3");
    await dialog.getByRole("button", { name: words.clear }).click();
    await expect(dialog.getByLabel(words.title)).toHaveValue("The first election");
    await expect(dialog.getByLabel(words.say)).toHaveValue(/^Get y = 7 saved/);
    await expect(dialog.getByLabel(words.hints)).toHaveValue("");
    await expect(dialog.getByLabel(words.own_seed)).toBeChecked();
    await expect(dialog.getByRole("status")).toContainText(words.solvable);
  });
});

test("a menu cannot be used behind its dialog", async ({ sharedPage: page }) => {
  await openElection(page, 600_000);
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
