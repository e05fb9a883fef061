/** Test files of the course: the table in the page, and a run on the stage. */
import { readFileSync } from "node:fs";

import type { Locator, Page } from "@playwright/test";
import words from "../../../src/text/en/page.json" with { type: "json" };
import { violations } from "../access/axe.js";
import { call, expect, openPage, test, view } from "../cluster.js";
import { openMenu, showTab, use } from "../menus.mjs";
import { pinned } from "./pinned.js";
import { expectFigures, press } from "./strip.js";

async function toTable(page: Page): Promise<void> {
  // A phone has the first link in its menu.
  await page.getByLabel("Settings of the page").click();
  await page.getByRole("link", { name: "For teachers" }).click();
  await expect(page.locator('raft-teachers a[href="examples/store/"]')).toBeVisible();
  await page.getByRole("link", { name: "CS3700's test files" }).click();
}

async function openCourse(page: Page): Promise<{ cluster: Locator; course: Locator }> {
  const cluster = await openPage(page);
  await toTable(page);
  const course = page.locator("raft-course");
  await expect(course.getByRole("button", { name: "Choose files" })).toBeVisible();
  return { cluster, course };
}

function done(course: Locator) {
  return expect(course.getByRole("status")).toHaveText(/^Done: /);
}

function row(course: Locator, name: string): Locator {
  // The table is hidden while one of its rows is watched.
  return course.locator("tr").filter({ has: course.page().getByText(name, { exact: true }) });
}

async function saved(page: Page, course: Locator, button: string): Promise<string> {
  const download = page.waitForEvent("download");
  await course.getByRole("button", { name: button }).click();
  return readFileSync(await (await download).path(), "utf8");
}

async function drop(page: Page, target: Locator, files: Record<string, string>): Promise<void> {
  const dataTransfer = await page.evaluateHandle((files) => {
    const transfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) {
      transfer.items.add(new File([text], name, { type: "application/json" }));
    }
    return transfer;
  }, files);
  await target.dispatchEvent("dragover", { dataTransfer });
  await expect(page.locator("body.dropping")).toHaveCount(1);
  await target.dispatchEvent("drop", { dataTransfer });
  await expect(page.locator("body.dropping")).toHaveCount(0);
}

const FEW = "few-messages.json";
const THREE = Object.fromEntries(
  [FEW, "storm.json", "malformed.json"].map((name) => [name, pinned(name)]),
);

test("the table runs dropped files", async ({ page, complaints }) => {
  const { cluster, course } = await openCourse(page);

  await test.step("a click anywhere in a row watches it", async () => {
    await page.getByRole("link", { name: "Laboratory" }).click();
    await drop(page, page.locator("canvas.front"), { [FEW]: pinned(FEW) });
    await done(course);
    await row(course, "few-messages").getByRole("cell").nth(2).click();
    await expect(cluster.getByRole("heading", { name: "few-messages" })).toBeVisible();
    await toTable(page);
  });

  await test.step("other settings are shown beside ours, and a malformed file says what is wrong", async () => {
    await course.getByRole("combobox", { name: "Replication" }).selectOption("eager");
    await course.getByRole("combobox", { name: "Reads" }).selectOption("log");
    for (const [label, value] of [
      ["Heartbeat, ms", "100"],
      ["Election timeout, ms", "300"],
      ["Entries per message", "1"],
      ["Runs per file", "2"],
    ] as const) {
      await course.getByRole("spinbutton", { name: label }).fill(value);
    }
    // Files can be dropped anywhere, even on a heading far from the table.
    await drop(page, page.getByRole("heading", { name: "Raftarium" }), THREE);
    await expect(row(course, "storm")).toHaveCount(2);
    await done(course);
    expect(await saved(page, course, "Save as Markdown")).toBe(pinned("compared.md"));
    expect(await saved(page, course, "Save as CSV")).toBe(pinned("compared.csv"));
    await expect(row(course, "storm").last()).toContainText("bonus below 0.300 ms");
    await expect(course.getByText("malformed", { exact: true }).last()).toBeVisible();
    await expect(course.getByText("lifetime: must be 5 to 600, not 4")).toBeVisible();
  });

  await test.step("a table downloads the core once, and runs even if no worker's script can be fetched", async () => {
    await expect(course.getByText(/^Ran in /)).toHaveText("Ran in a worker.");
    expect(complaints).toEqual([]);

    await page.route(/\/worker-[^/]*\.js$|\.wasm$/, (route) => route.abort());
    await course.getByRole("button", { name: "Run again" }).click();
    await expect(course.getByText(/^Ran in /)).toContainText("Ran in the page itself");
    await done(course);
    expect(await saved(page, course, "Save as CSV")).toBe(pinned("compared.csv"));
    expect(page.workers()).toEqual([]);
    complaints.splice(0);
    await page.unrouteAll();
  });

  await test.step("with the default settings restored, there is nothing to compare", async () => {
    await course.getByRole("button", { name: "Our settings" }).click();
    await course.getByRole("button", { name: "Run again" }).click();
    await done(course);
    await expect(row(course, "storm")).toHaveCount(1);
    await expect(course.getByRole("columnheader", { name: "settings" })).toHaveCount(0);
    await course.getByRole("spinbutton", { name: "Heartbeat, ms" }).fill("1200");
    await course.getByRole("button", { name: "Run again" }).click();
    await expect(course.getByRole("spinbutton", { name: "Election timeout, ms" })).toHaveValue(
      "1210",
    );
    await done(course);
    await expect(row(course, "storm")).toHaveCount(2);
    await expect(course.getByRole("alert")).toHaveCount(0);
  });
});

test("the table runs the built-in files", async ({ page }) => {
  const { cluster, course } = await openCourse(page);

  await test.step("the built-in tests are listed before anything is run, and each opens with its score", async () => {
    await expect(course.getByRole("link")).toHaveCount(16);
    await course.getByRole("link", { name: "simple-reads" }).click();
    await expect(cluster.getByRole("region", { name: "Score" })).toContainText("simple-reads");
  });

  await test.step("the scenario menu finds a test, and leads to the separate nodes", async () => {
    const menu = await openMenu(cluster, "Scenario:");
    await expect(menu.getByRole("link")).toHaveAttribute("href", "examples/store/");
    await menu.getByRole("searchbox").fill("CS3700 writes");
    await page.keyboard.press("Enter");
    await expect(cluster.getByRole("region", { name: "Score" })).toContainText("simple-writes");
    await expect(page).toHaveURL(/#course\.simple-writes\.1\.\d+-\d+/);
    await toTable(page);
  });

  await test.step("a table can be stopped, and the cluster does not mind", async () => {
    await course.getByRole("spinbutton", { name: "Runs per file" }).fill("100");
    await course.getByRole("button", { name: "Run the built-in files" }).click();
    await expect(course.getByRole("progressbar")).toBeVisible();
    await expect(course.getByText(/^[1-9]\d* of 1,600 runs: [a-z]/)).toBeVisible();
    await page.getByRole("link", { name: "Laboratory" }).click();
    const { events } = await view(cluster);
    await expect.poll(async () => (await view(cluster)).events).toBeGreaterThan(events);
    await page.goBack();
    await course.getByRole("button", { name: "Stop" }).click();
    await expect(course.getByRole("status")).toHaveText(/^Stopped: /);
    await expect(course.getByRole("progressbar")).toHaveCount(0);
    await expect(row(course, "advanced-all")).toContainText("not run");
    expect(await saved(page, course, "Save as CSV")).toContain("advanced-all,default,not run,");
    await course.getByRole("button", { name: "Watch simple-reads", exact: true }).click();
    await expect(cluster.getByRole("heading", { name: "simple-reads" })).toBeVisible();
  });

  await test.step("the built-in table is the command line's, and a row is watched as it was run", async () => {
    await toTable(page);
    await course.getByRole("spinbutton", { name: "Runs per file" }).fill("1");
    await course.getByRole("button", { name: "Run the built-in files" }).click();
    await expect(course.getByRole("status")).toHaveText("Done: 16 passed, 0 failed.");
    await expect(page.getByText(words.course_built_in)).toBeVisible();
    expect(await saved(page, course, "Save as Markdown")).toBe(pinned("shipped.md"));
    expect(await saved(page, course, "Save as CSV")).toBe(pinned("shipped.csv"));
    // The table shows the same.
    const reads = row(course, "simple-reads");
    await expect(reads.getByRole("cell")).toHaveText([
      "yes",
      /976\s+bonus/,
      /0\s+bonus/,
      /0\s+bonus/,
      /0\.300 ms\s+bonus/,
    ]);

    const button = course.getByRole("button", { name: "Watch crash-leader", exact: true });
    await button.focus();
    await page.keyboard.press("Enter");
    await expect(cluster.getByRole("heading", { name: "crash-leader" })).toBeVisible();
    await expect(row(course, "crash-leader")).toHaveAttribute("aria-current", "true");
    await expect(page.getByRole("main")).toBeFocused();
    await expect.poll(async () => (await view(cluster)).clients.length).toBe(9);

    // The interventions are listed, and clicking one seeks to it.
    const crash = cluster
      .locator("raft-narration-panel li")
      .filter({ hasText: /^\s*15\.000 s\s+R\d crashes\./ });
    await crash.getByRole("button").click();
    await expect.poll(async () => (await view(cluster)).now_us).toBeGreaterThan(14_900_000);
    const before = await view(cluster);
    await cluster.getByRole("button", { name: "Step forward", exact: true }).click();
    await showTab(cluster, "Events");
    await expect(cluster.locator("raft-event-list li").getByText(/^R\d crashes\.$/)).toBeVisible();
    expect(
      (await view(cluster)).replicas.filter(({ status }) => status === "crashed"),
    ).toHaveLength(1);
    await showTab(cluster, "Narration");
    await crash.getByRole("button").click();
    await expect.poll(async () => (await view(cluster)).events).toBe(before.events);

    // A long narration does not make the page longer.
    const heights = () =>
      page.evaluate(() => document.documentElement.scrollHeight - document.body.offsetHeight);
    expect(await heights()).toBeLessThanOrEqual(1);

    // At its end the world has sent as many messages as the table says.
    const messages = await call(cluster, ({ simulation }) => {
      while (simulation && simulation.nextDue(37_000_000) !== 0) {
        simulation.proceed();
      }
      return simulation?.view().counters.replica_messages;
    });
    await expect(row(course, "crash-leader")).toContainText(`${messages} bonus`);

    // Restarting keeps the recorded interventions.
    await use(cluster, "Start again");
    await expect(crash).toBeVisible();
    await expect.poll(async () => (await view(cluster)).now_us).toBeLessThan(14_000_000);

    // A manual action discards the rest of the recording. The narration shows that even while paused,
    // when no frame is drawn by itself.
    await call(cluster, (element) => element.pause());
    await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
    await expect(crash).toHaveCount(0);
    await expect(cluster.locator("raft-narration-panel")).toContainText("R2 crashes.");
  });
});

test("files run in a worker, or in one from a blob, or in the page: whatever may start", async ({
  page,
  complaints,
}) => {
  const places = {
    "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src data:": "Ran in a worker.",
    "worker-src blob:": "Ran in a worker made from a blob, because no other worker may start here.",
    "worker-src 'none'": "Ran in the page itself, because no worker may start here.",
  };
  for (const [policy, where] of Object.entries(places)) {
    await page.route("**/index.html", async (route) => {
      const response = await route.fetch();
      const headers = { ...response.headers(), "content-security-policy": policy };
      await route.fulfill({ response, headers });
    });
    // Changing only the fragment would not reload the page.
    await page.goto("about:blank");
    await page.goto("./index.html#course");
    const course = page.locator("raft-course");
    await course
      .locator("input[type=file]")
      .setInputFiles({ name: FEW, mimeType: "application/json", buffer: Buffer.from(pinned(FEW)) });
    await done(course);
    await expect(course.getByText(/^Ran in /)).toHaveText(where);
    await expect(course.getByRole("status")).toHaveText("Done: 1 passed, 0 failed.");
    // A row can be watched wherever it was run.
    await course.getByRole("button", { name: "Watch few-messages", exact: true }).click();
    await expect(page.getByRole("button", { name: "Scenario: few-messages" })).toBeVisible();
    await page.unroute("**/index.html");
    if (policy.startsWith("default-src")) {
      expect(complaints).toEqual([]);
    }
  }
  // The only errors were violations of the content security policy.
  expect(complaints.splice(0).filter((text) => !text.includes("Content Security Policy"))).toEqual(
    [],
  );
});

test("a table with other settings, on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 800 });
  const { cluster, course } = await openCourse(page);
  await course.getByRole("combobox", { name: "Reads" }).selectOption("log");
  await drop(page, page.getByRole("heading", { name: "Raftarium" }), THREE);
  await done(course);

  await test.step("a row of the table opens with the score of its own settings", async () => {
    const watch = page.getByRole("button", { name: "Watch few-messages, reads log" });
    const cells = await course.locator("tr", { has: watch }).locator(".value").allTextContents();
    await watch.click();
    await press(cluster, "Go to the end");
    await expectFigures(
      cluster,
      cells.map((text) => text.replace(" ms", "")),
    );
    await expect(page).toHaveURL(/#run\./);
  });

  await expect(course.locator("tr[aria-current]")).toHaveCount(1);
  await toTable(page);
  for (const colorScheme of ["light", "dark"] as const) {
    await test.step(`axe finds nothing wrong in the table, ${colorScheme}`, async () => {
      await page.emulateMedia({ colorScheme });
      expect(await violations(page, { within: ["raft-course"] })).toEqual([]);
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(width).toBeLessThanOrEqual(360);
    });
  }
});
