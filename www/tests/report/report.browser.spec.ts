/** A report as the command line writes it: one file, opened from the disk, under its own policy. */
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

import type { Page } from "@playwright/test";
import type { RaftReport } from "../../src/features/report/raft-report.js";
import { type Failure, type Run, runIn, withRun } from "../../src/features/report/run.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import { longRun } from "../long-run.mjs";

const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
const VIEWER = read("../../../src/cli/programs/judge/viewer.html");
/** A saved run, which every later version has to open. */
const SAVED: Run & { failure: Failure } = JSON.parse(
  read("../../../tests/saved/judged/old-answer.json"),
);

test.use({ everyFrame: true, hasTouch: true });

interface Drawn {
  texts: { text: string; x: number; y: number }[];
  strokes: number;
}
declare const drawn: Drawn;

/**
 * Records the texts drawn on canvases, with their positions in the window. Runs in the page before
 * its scripts.
 */
function watchCanvases(): void {
  Object.assign(window, { drawn: { texts: [], strokes: 0 } });
  const all = CanvasRenderingContext2D.prototype;
  const { fillText, lineTo } = all;
  all.fillText = function (text, x, y) {
    const { left, top } = this.canvas.getBoundingClientRect();
    drawn.texts.push({ text, x: left + x + 4, y: top + y - 4 });
    fillText.call(this, text, x, y);
  };
  all.lineTo = function (x, y) {
    drawn.strokes += 1;
    lineTo.call(this, x, y);
  };
}

test.beforeEach(({ page }) => page.addInitScript(watchCanvases));

async function open(page: Page, run: Run): Promise<void> {
  const file = test.info().outputPath("report.html");
  writeFileSync(file, withRun(VIEWER, run));
  await page.goto(pathToFileURL(file).href);
}

/** Gives the open report another run, and forgets what was drawn. This costs less than opening a file. */
async function show(page: Page, run: Run): Promise<void> {
  await page.locator("raft-report").evaluate(async (report: RaftReport, json) => {
    report.run = JSON.parse(json);
    Object.assign(drawn, { texts: [], strokes: 0 });
    await report.updateComplete;
  }, JSON.stringify(run));
}

/** Waits until a text is drawn, and returns where. */
async function seen(page: Page, pattern: RegExp): Promise<[number, number]> {
  const find = () =>
    page.evaluate(async (pattern) => {
      await new Promise(requestAnimationFrame);
      return drawn.texts.findLast(({ text }) => pattern.test(text));
    }, pattern);
  await expect.poll(find, `${pattern} is drawn`).toBeDefined();
  const { x = 0, y = 0 } = (await find()) ?? {};
  return [x, y];
}

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const selected = (page: Page) => page.getByRole("region", { name: "What is selected" });
const span = (page: Page) =>
  page.locator("raft-report").evaluate((it) => (it as RaftReport).look.span);

test("a saved run opens on its failure, and is stepped through", { tag: "@journey" }, async ({
  page,
}) => {
  await open(page, SAVED);
  await expect(page.getByRole("heading", { level: 2 })).toHaveText(/gave an old answer/);
  for (const pattern of [/^believes that it still leads/, /ms later$/, /write \d+/]) {
    await seen(page, pattern);
  }
  await page.mouse.click(...(await seen(page, /wrong$/)));
  await expect(selected(page)).toContainText(/read → \d+/);
  await expect(selected(page)).toContainText(/[1-9]\d* messages may have led to it/);
  await button(page, "Step through it").focus();
  for (const { text, at_us } of SAVED.failure.steps) {
    await page.keyboard.press("Enter");
    await expect(page.locator(".step")).toContainText(text.slice(1));
    const { from_us, to_us } = await span(page);
    expect(from_us <= at_us && at_us <= to_us).toBe(true);
  }
  await button(page, "Terms and logs").click();
  await button(page, SAVED.failure.title.split(" ")[0] ?? "").click();
  await expect(selected(page)).toContainText("A later term has begun");
  expect(await violations(page)).toEqual([]);
});

test("a run is explored by pointer and by keys", async ({ page }) => {
  await test.step("messages and entries are reached by pointer and by keys", async () => {
    await open(page, { ...longRun(80, 3), nodes: ["ant", "bee", "cat"] });
    await page.mouse.click(...(await seen(page, /^cut$/)));
    await expect(selected(page)).toContainText(/lost: the link was cut.*"type": "append/s);
    await page.keyboard.press("Escape");
    await expect(selected(page)).toHaveCount(0);
    await page.getByRole("slider").press("Home");
    for (const key of ["ArrowUp", "ArrowRight", "ArrowRight", "ArrowRight", "Enter"]) {
      await page.getByRole("application").press(key);
    }
    await expect(page.getByText("0.005 s, cat → bee: appended")).toBeAttached();
    await page.getByRole("slider").press("End");
    await button(page, "Terms and logs").click();
    await page.mouse.click(...(await seen(page, /^x ?= ?27$/)));
    await expect(selected(page)).toContainText("Why isn’t entry 27 committed at bee?");
    expect(await page.evaluate(() => drawn.texts.filter(({ text }) => /^R\d/.test(text)))).toEqual(
      [],
    );
    await page.keyboard.press("Escape");
    await expect(selected(page)).toHaveCount(0);
    expect(await page.evaluate(() => drawn.texts.map(({ text }) => text))).not.toContain("22");
    await page.getByRole("checkbox", { name: "Commands" }).uncheck();
    await seen(page, /^22$/);
  });

  await test.step("a run plays from its start, and stops at its end", async () => {
    const run = longRun(10, 3);
    const cursorUs = () =>
      page.locator("raft-report").evaluate((it) => (it as RaftReport).look.cursorUs);
    await show(page, run);
    await page.getByRole("slider").press("End");
    await button(page, "Terms and logs").click();
    await button(page, "Play").click();
    await expect.poll(cursorUs).toBeLessThan(run.end_us);
    await expect(button(page, "Play")).toBeVisible();
    expect(await cursorUs()).toBe(run.end_us);
  });

  await test.step("another seed tells its command, unless the page opens it", async () => {
    const campaign = [
      { seed: 1 },
      { seed: 2 },
      { seed: 3, failure: "n1 ended", again: "judge --seed 3" },
    ];
    const findings: Run["findings"] = [{ topic: "answers", status: "shown", text: "30 requests" }];
    await show(page, { ...longRun(10), seed: 1, campaign, findings });
    // The findings count the requests of all seeds.
    await expect(page.locator(".verdict")).toContainText(/In all 3 runs.*30 requests/s);
    const strip = page.getByRole("slider", { name: "3 runs, 1 failed" });
    await page.evaluate(() => {
      const take = (event: Event) => {
        document.title = `took ${(event as CustomEvent).detail}`;
        event.preventDefault();
      };
      addEventListener("raft-seed", take, { once: true });
    });
    await strip.click({ position: { x: 36, y: 15 } });
    await expect(page).toHaveTitle("took 2");
    await expect(selected(page)).toHaveCount(0);
    await strip.press("PageDown");
    await strip.press("Enter");
    await expect(selected(page)).toContainText("judge --seed 3");
    await button(page, "Copy the command").click();
    await expect(selected(page).getByRole("status")).toHaveText(/Copied|selected/);
  });
});

test("a report fits a phone", async ({ page }) => {
  await test.step("on a dark phone nothing sticks out, and two fingers zoom", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    await page.emulateMedia({ colorScheme: "dark" });
    await open(page, SAVED);
    const [x, y] = await seen(page, /wrong$/);
    const before = await span(page);
    const session = await page.context().newCDPSession(page);
    await page.touchscreen.tap(x, y);
    await expect(selected(page)).toBeInViewport();
    for (const [type, gap] of [
      ["touchStart", 30],
      ["touchMove", 60],
      ["touchEnd", 60],
    ] as const) {
      await session.send("Input.dispatchTouchEvent", {
        type,
        touchPoints: [-gap, gap].map((by, id) => ({ id, x: 200 + by, y })),
      });
    }
    const after = await span(page);
    expect((before.to_us - before.from_us) / (after.to_us - after.from_us)).toBeCloseTo(2, 1);
    await button(page, "Close").click();
    await button(page, "Operations").click();
    await page.getByRole("searchbox").fill("→ done");
    expect(await page.locator(".report").evaluate((it) => it.scrollWidth)).toBeLessThanOrEqual(360);
    expect(await violations(page)).toEqual([]);
  });

  await test.step("a pass says what it has not tested, before what it has shown", async () => {
    await page.emulateMedia({ colorScheme: "light" });
    const findings: Run["findings"] = [
      { topic: "answers", status: "shown", text: "linearizable, in 9 requests" },
      { topic: "restarts", status: "not_tested", text: "no kills", advice: "Save <the log>." },
    ];
    await show(page, { ...longRun(80, 3), findings });
    await expect(page.getByRole("term")).toHaveText([/Not tested: restarts$/, /Shown: answers$/]);
    await expect(page.getByText("Save <the log>.")).toBeInViewport();
    expect(await violations(page)).toEqual([]);
  });
});

test("a run of any origin and size is shown", async ({ page }) => {
  await test.step("of a long run little is drawn and listed, all is found, and text stays text", async () => {
    const run = longRun(10_000);
    const text = "</script><!-- <img src=x> $& (needle";
    run.lines.unshift({ lane: 2, at_us: 0, text });
    expect(runIn(withRun(VIEWER, run))?.lines[0]?.text).toBe(text);
    await open(page, run);
    await seen(page, /^about 1 message in/);
    const { strokes, texts } = await page.evaluate(() => drawn);
    const pictures = texts.filter((it) => it.text === "What the clients saw").length;
    expect(strokes / pictures).toBeLessThan(2000);
    await button(page, "Printed lines").click();
    await expect(page.locator("samp").first()).toBeVisible();
    expect(await page.locator("samp").count()).toBeLessThanOrEqual(200);
    await page.getByRole("searchbox").fill("(NEEDLE");
    await page.locator("samp").click();
    await expect(selected(page).locator("pre")).toHaveText(text);
  });

  await test.step("guesses are marked in the pictures and in words", async () => {
    const known = longRun(80, 3);
    const guessed = <Thing>(all: Thing[]) => all.map((thing) => ({ ...thing, guessed: true }));
    const [states, messages] = [guessed(known.states), guessed(known.messages)];
    await show(page, { ...known, states, messages, faults: guessed(known.faults) });
    for (const pattern of [/^≈ ★ \d/, /^≈ ★ n\d/, /^≈ cut/, /^\?$/]) {
      await seen(page, pattern);
    }
    const unmarked = /^(★|cut|term \d|believes)/;
    expect(
      (await page.evaluate(() => drawn.texts)).filter(({ text }) => unmarked.test(text)),
    ).toEqual([]);
    await expect(page.locator(".guesses")).toContainText(/guessed roles .*messages .*faults/);
    await expect(page.getByText("Who led when (guessed)")).toBeVisible();
    await expect(page.getByRole("slider")).toHaveAttribute("aria-valuetext", /leader.*\(guessed\)/);
    await button(page, "Guessed roles").click();
    await expect(page.getByRole("img", { name: /leader in term \d+ \(guessed\)/ })).toBeVisible();
    await seen(page, /^≈$/);
    await button(page, "n1").click();
    await expect(selected(page)).toContainText("This role is a guess");
    await expect(selected(page)).not.toContainText(/commit|vote|§/);
    await button(page, "Messages").click();
    await page.locator("samp").last().click();
    await expect(page.locator("samp").last()).toContainText("(guessed)");
    await expect(selected(page)).toContainText("inferred from the wording of the log");
    expect(await violations(page)).toEqual([]);
  });

  await test.step("an imported log shows times of day, unanswered elections and its caveats", async () => {
    const HOUR_US = 3600e6;
    await show(page, {
      ...longRun(80, 3),
      nodes: ["ant", "bee", "cat"],
      messages: [],
      operations: [],
      time_of_day_us: 20.25 * HOUR_US,
      end_us: 6 * HOUR_US,
      states: [
        { node: 0, at_us: 10_000, term: 2, role: "leader" },
        { node: 0, at_us: 5 * HOUR_US, term: 2, role: "unknown", guessed: true },
      ],
      unanswered: [
        { node: 1, elections: 9, from_us: 5 * HOUR_US, until_us: 6 * HOUR_US, is_ongoing: true },
      ],
      notes: ["cat has no log", "a second note"],
      caveat_count: 1,
    });
    await expect(page.getByRole("heading", { level: 2 })).toHaveText(/^bee is still asking/);
    await expect(page.locator(".summary")).toContainText(
      "20:15:00.010 until about 01:15:00.000 on day 2",
    );
    await seen(page, /^22:00:00$/);
    await expect(page.locator(".caveat")).toHaveText(["cat has no log."]);
    await expect(page.locator(".notes p")).toHaveText(["A second note."]);
    await page.getByRole("button", { name: "bee asked for votes 9 times" }).click();
    await expect(selected(page)).toContainText("bee at 01:15:00.000 on day 2");
    expect(await violations(page)).toEqual([]);
  });

  await test.step("a run may lack any part, and only answers make it pass", async () => {
    const none = longRun(0, 0, 0);
    const roles = longRun(42, 21).states.map(({ node, at_us, role }) => ({
      node,
      at_us,
      role,
      term: 0,
    }));
    const runs: [Run, string, RegExp][] = [
      [none, "No verdict", /^Nothing happened/],
      [{ ...none, lines: [{ at_us: 0, text: "hello" }] }, "No verdict", /^hello$/],
      [{ ...longRun(500, 0, 100), clock: "order" }, "Passed", /^event 200$/],
      [{ ...longRun(42, 21), states: roles, undecided: true }, "Not decided", /^↓ \d+ more/],
    ];
    for (const [run, verdict, pattern] of runs) {
      await show(page, run);
      await expect(page.locator(".source b")).toHaveText(verdict);
      await seen(page, pattern);
      await page.getByRole("application").press("ArrowUp");
    }
    await expect(selected(page)).toContainText("don’t report their terms");
    await open(page, { ...SAVED, nodes: [], clients: [] });
    await expect(page.getByRole("status")).toContainText("messages[0].from is not a lane");
  });
});

test("the page shows reports from files", async ({ page }) => {
  await test.step("the page opens a report, and saves the same file", async () => {
    const buffer = Buffer.from(withRun(VIEWER, SAVED));
    await page.goto("./#own");
    const [chooser] = await Promise.all([
      page.waitForEvent("filechooser"),
      button(page, "Choose logs").click(),
    ]);
    await chooser.setFiles({ name: "report.html", mimeType: "text/html", buffer });
    const [saved] = await Promise.all([
      page.waitForEvent("download"),
      button(page, "Save as a file").click(),
    ]);
    expect(readFileSync(await saved.path()).equals(buffer)).toBe(true);
  });

  await test.step("possible causes have a line each, and a doubt is a sentence", async () => {
    const choose = async (run: object) => {
      const [chooser] = await Promise.all([
        page.waitForEvent("filechooser"),
        button(page, "Choose logs").click(),
      ]);
      const buffer = Buffer.from(JSON.stringify(run));
      await chooser.setFiles({ name: "run.json", mimeType: "application/json", buffer });
    };
    const check = "Two causes.\n1. The vote.\n2. The log.";
    await page.goto("./#own");
    await choose({ ...SAVED, failure: { ...SAVED.failure, check } });
    await expect(page.locator(".card.check")).toContainText("Two causes.");
    expect(await page.locator(".card.check").innerText()).toContain(check);
    await page.goto("./#own");
    await choose({
      ...SAVED,
      failure: undefined,
      undecided: true,
      why_undecided: "the log was long",
    });
    await expect(page.getByText("The log was long.", { exact: true })).toBeVisible();
  });
});

/** Returns a long run, and an outage whose second clue describes its message 40. */
function outage() {
  const run = longRun(400, 5, 8);
  Object.assign(run.messages[40] ?? {}, { kind: "the_vote" });
  // Only a highlighted message is drawn with both its kind and its label.
  Object.assign(run.messages[39] ?? {}, { kind: "the_request", label: "vote?" });
  const { to: lane = 0, arrived_us: at_us = 0, text = "" } = run.messages[40] ?? {};
  run.lines = [
    { lane, at_us: 0, text: "too early" },
    { lane, at_us, text: `${"a long print ".repeat(12)}with its end` },
    { lane: (lane + 1) % 5, at_us, text: "of another replica" },
  ];
  const failure: Failure = {
    kind: "test",
    title: "No leader was elected",
    what: "nothing was stored",
    at_us: run.end_us,
    operations: [],
    contradicting: [],
    steps: [
      { at_us, lane, text: "the request arrives", message: 39 },
      { at_us, lane, text: "the vote arrives", message: 40 },
      { at_us: run.end_us, text: "nothing was stored" },
    ],
    hints: ["No replica led.", "A majority was ignored."],
    hint_messages: [null, 40],
    advice: ["Count the votes", "Restart the timer"],
  };
  return { run, failure, text, clue_step: { node: lane, at_us } };
}

test("a report leads to the clues of its failure", async ({ page }) => {
  await test.step("a report opens at its clue's message, with the replica's prints and the first advice", async () => {
    const { run, failure, text } = outage();
    await page.setViewportSize({ width: 1366, height: 700 });
    await open(page, { ...run, failure });
    await seen(page, /^n4$/);
    await seen(page, /^the_vote$/);
    const texts = await page.evaluate(() => drawn.texts.map(({ text }) => text));
    expect(texts).not.toContain("the_request: vote?");
    const lastFrame = texts.slice(texts.lastIndexOf("the_vote")).join(" ");
    expect(lastFrame).toMatch(/n0 n1 n2 n3 n4 [^↓]*$/);
    await expect(page.getByText("majority was ignored")).toHaveCount(1);
    const evidence = page.locator(".evidence");
    await expect(evidence.locator("pre")).toHaveText([text, /with its end$/]);
    await expect(evidence).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator(".at-clue p")).toHaveText([
      /majority was ignored/,
      /Count the votes$/,
    ]);
    expect((await span(page)).to_us).toBeLessThan(run.end_us / 2);
    expect(await violations(page)).toEqual([]);

    await button(page, "Printed lines").click();
    await button(page, "Show this step").click();
    await expect(evidence).toContainText(text);
  });

  await page.setViewportSize({ width: 1280, height: 800 });

  await test.step("the warning of a pass opens at its clue's step, and the run stays passed", async () => {
    const { run, failure, text, clue_step } = outage();
    Object.assign(run.messages[45] ?? {}, { kind: "the_lost_one" });
    const warning = { ...failure, steps: [], clue_step, hint_messages: [null, 45] };
    await show(page, { ...run, warning });
    await expect(page.locator(".source .passed")).toHaveText("Passed, with a warning");
    await expect(page.locator(".at-clue")).toContainText("No replica led.");
    await expect(page.getByText("No replica led.")).toHaveCount(1);
    await expect(page.locator(".evidence")).toContainText(text);
    // A clue's message is highlighted even if it never arrived.
    await button(page, "Next").click();
    await seen(page, /^the_lost_one: cut$/);
  });

  await test.step("a failover fails with its clues apart, and a held message shows its delay", async () => {
    const late = { from: 0, to: 1, sent_us: 0, arrived_us: 2_500_000, kind: "voted", text: "{}" };
    const steps = [2_500_000, 9_000_000].map((at_us) => ({ at_us, lane: 1, text: "A step" }));
    const hints = ["Are votes counted?", "Is `<b>vote</b>` saved?"];
    await show(page, {
      ...longRun(0, 3, 0),
      end_us: 9_000_000,
      messages: [late, { ...late, sent_us: 2_490_000, arrived_us: 2_492_000, kind: "append" }],
      faults: [{ kind: "hold", nodes: [1], from_us: 0, until_us: 2_500_000 }],
      failure: {
        ...SAVED.failure,
        kind: "failover",
        at_us: 9_000_000,
        contradicting: [],
        steps,
        hints,
      },
    });
    await seen(page, /^incoming messages are held back/);
    expect((await span(page)).from_us).toBe(0);
    await expect(page.locator(".clues")).toContainText(
      /not part of the verdict.*Are votes counted/s,
    );
    await expect(page.locator(".clues code")).toHaveText("<b>vote</b>");
    await expect(page.locator(".verdict")).not.toContainText("Are votes counted?");
    await button(page, "Step through it").click();
    await page.mouse.click(...(await seen(page, /^voted, sent 2.50 s earlier$/)));
    await expect(selected(page)).toContainText("arrived at 2.500 s, 2.50 s later");
  });
});
