/** The judge's workers under a site's policy and at their limits, and the settings of runs without a stage. */

import { deflateSync } from "node:zlib";
import type { Page } from "@playwright/test";
import type { RaftReport } from "../../src/features/report/raft-report.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import {
  button,
  heading,
  link,
  menu,
  needOneRun,
  read,
  run,
  solution,
  write,
} from "./workbench.js";

async function choose(page: Page, name: string, value: string): Promise<void> {
  await page.getByText(/ runs? · /).click();
  await page.getByRole("combobox", { name }).selectOption(value);
  await page.getByText(/ runs? · /).click();
}

async function underPolicy(page: Page, policy: string, fragment: string): Promise<void> {
  await page.route(/index\.html|worker-/, async (route) => {
    const response = await route.fetch();
    const headers = { ...response.headers(), "content-security-policy": policy };
    await route.fulfill({ response, headers });
  });
  await page.goto(`./index.html${fragment}`);
}

test("the correct replica passes under a strict policy", async ({ page, complaints }) => {
  const code = read("../../src/features/own/replicas/correct.js");
  const faults = ["delay", "loss", "duplicate", "partition", "pause", "kill"];
  const linked = deflateSync(JSON.stringify({ code, nodes: 3, runs: 1, faults }));
  const policy = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src data:";
  await underPolicy(page, policy, `#own.code.1.${linked.toString("base64url")}`);
  const report = page.locator("raft-report");
  const repeatsItsRun = async () => {
    await expect(page.getByText("3 replicas · 1 run · 6 kinds of faults")).toBeVisible();
    expect(await run(page)).toContain("1 run passed");
    await link(page, "Report").click();
    const { messages, end_us } = (await report.evaluate((it) => (it as RaftReport).run)) ?? {};
    expect([messages?.length, end_us]).toEqual([1865, 7_372_360]);
  };

  await test.step("a module that cannot be fetched is reported", async () => {
    await page.route("**/emscripten-module*.wasm", (route) => route.fulfill({ status: 503 }));
    await button(page, "Run the tests").click();
    await expect(page.getByRole("alert")).toContainText(/could not be loaded: .* 503/);
    await page.unroute("**/emscripten-module*.wasm");
    expect(complaints.splice(0).filter((text) => !/503|emscripten-module/.test(text))).toEqual([]);
  });

  await test.step(
    "the next run fetches it, and a link that knows six kinds of faults repeats its run",
    repeatsItsRun,
  );

  await test.step("the report opens another seed", async () => {
    await report.evaluate((it) => it.dispatchEvent(new CustomEvent("raft-seed", { detail: 2 })));
    await expect(report).toContainText("seed 2");
  });

  await test.step("a draft that knows six kinds of faults repeats its run", async () => {
    await page.evaluate((code) => {
      localStorage.setItem("raftarium.draft.Mine", JSON.stringify({ code }));
      localStorage.setItem("raftarium.last-draft", "Mine");
    }, code);
    await page.goto("./#own.write");
    await choose(page, "Runs", "1");
    await repeatsItsRun();

    await link(page, "Workbench").click();
    await page.getByText(/ runs? · /).click();
    await page.getByRole("checkbox", { name: "Figure 8" }).check();
    await menu(page).selectOption("right");
    await expect(page.getByText(/ · all faults$/)).toBeVisible();
    await menu(page).selectOption("Mine");
    await expect(page.getByText(/ · 7 kinds of faults$/)).toBeVisible();
  });
});

test("a policy decides where the workers may start", async ({ page, complaints }) => {
  await test.step("where no worker may start, the page says what it needs", async () => {
    await underPolicy(page, "worker-src 'none'", "#own.write");
    await button(page, "Run the tests").click();
    await expect(page.getByRole("alert")).toContainText("worker-src 'self'");
    complaints.splice(0);
  });

  await test.step("where only workers from blobs may start, a replica runs in one", async () => {
    await page.goto("about:blank");
    await underPolicy(page, "worker-src blob:", "#own.write.solution-store");
    await expect(menu(page).locator("option:checked")).toHaveText("Solution: Store");
    await needOneRun(page);
    expect(await run(page)).toContain("Stage 1 passed");
    expect(new Set(page.workers().map((worker) => new URL(worker.url()).protocol))).toEqual(
      new Set(["blob:"]),
    );
    expect(complaints.splice(0).filter((text) => !text.includes("Content Security"))).toEqual([]);
  });
});

test("runs without a stage follow their settings, and can be stopped", async ({ page }) => {
  await page.goto("./#own.write");
  await page.getByRole("button", { name: /^Leave the stages/ }).click();
  await choose(page, "Runs", "1");

  await test.step("code that exhausts a worker's stack or memory has its line", async () => {
    for (const [line, verdict] of [
      ["onMessage();", /Line 2: .*stack overflow/],
      ["new ArrayBuffer(3e8);", /out of memory/],
    ] as const) {
      await write(page, `function onMessage(from, body) {\n${line}\n}`);
      expect.soft(await run(page), line).toMatch(verdict);
    }
    await button(page, "Go to line 2").click();
    await expect(page.locator(".cm-activeLine")).toHaveText("new ArrayBuffer(3e8);");
  });

  await test.step("other code runs after it, and its failed seed opens at its line", async () => {
    await write(page, solution("store"));
    expect(await run(page)).toContain("1 of 1 run failed");
    await expect(page.locator(".checklist .seed.chosen")).toContainText(
      await heading(page).innerText(),
    );
    await expect(page.locator(".cm-red, .cm-amber")).toBeInViewport();
    await button(page, "Step").click();
    await button(page, "By hand").click();
    await expect(page.locator(".checklist .seed.chosen")).toHaveCount(0);
    await page.locator(".seed .choose").click();
    await expect(page.locator(".checklist .seed.chosen")).toHaveCount(1);
  });

  await test.step("runs that are stopped have their findings", async () => {
    await choose(page, "Replicas", "1");
    await choose(page, "Runs", "1000");
    await button(page, "Run the tests").click();
    await page.getByText(/[1-9]\d* of 1000 runs/).waitFor();
    await button(page, "Stop").click();
    await expect(page.locator(".verdict")).toContainText(
      /You stopped before.*Choose three replicas.*Not tested: restarts/s,
    );
    expect(await violations(page)).toEqual([]);
  });

  await test.step("a puzzle gives its hint on request", async () => {
    await menu(page).selectOption("Puzzle 3");
    await expect(button(page, "Hint")).toBeVisible();
    await expect(page.getByText(/^Find the last message/)).toHaveCount(0);
    await button(page, "Hint").click();
    await expect(page.getByText(/^Find the last message/)).toBeVisible();
  });
});
