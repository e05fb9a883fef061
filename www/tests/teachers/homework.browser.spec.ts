/** The student's side of homework: sheets, student numbers, damaged links, lessons in other pages, and sandboxes. */

import type { Locator, Page } from "@playwright/test";
import guideWords from "../../../src/text/en/guide.json" with { type: "json" };
import type { Action } from "../../pkg/raftarium.js";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, openPage, ready, test } from "../cluster.js";
import { withLearner } from "../lessons/learner.js";
import { hurry } from "../lessons/lesson-screens.js";
import { textsIn } from "../rendered.js";

test.use({ reducedMotion: "reduce" });

const TWO_LEADERS = {
  title: "Two leaders",
  at_us: 600_000,
  say: "Make two replicas believe that they lead.",
  may: ["links"],
  task: { goal: { leaders: 2 }, until_us: 5_000_000, points: 3 },
};
const TWO_CRASHES = {
  title: "Two crashes",
  at_us: 1_000_000,
  say: "Now crash two replicas.",
  may: ["crash"],
  task: { goal: { running: 3 }, until_us: 9_000_000 },
};
const EXERCISE = {
  title: "Homework 1",
  recording: { scenario: { replicas: 5 }, seed: 1, behaviour: 4 },
  steps: [TWO_LEADERS],
};
const SHEET = { ...EXERCISE, steps: [TWO_LEADERS, TWO_CRASHES] };

/** Shows a lesson in the guide, and returns the element. */
async function openLesson(page: Page, lesson: object): Promise<Locator> {
  const cluster = await openPage(page, "#learn");
  await expect(page.getByRole("heading", { level: 2 })).toBeVisible();
  await cluster.evaluate((element, lesson) => {
    (element as RaftCluster).controller.guide.haste = "faster";
    (element as RaftCluster).open(JSON.stringify(lesson));
  }, lesson);
  await hurry(cluster);
  return cluster;
}

function act(cluster: Locator, ...actions: Action[]): Promise<void> {
  return cluster.evaluate((element, actions) => {
    for (const action of actions) {
      (element as RaftCluster).controller.attempt(action);
    }
  }, actions);
}

const CUT_OFF: Action = { isolate: { replica: "leader" } };
const CRASHES: Action[] = [{ crash: { replica: 1 } }, { crash: { replica: 2 } }];
const press = (cluster: Locator, name: string) =>
  cluster.getByRole("button", { name, exact: true }).click();

test("a sheet goes on after each task, and gives one code with the points so far", async ({
  page,
}) => {
  const cluster = await openLesson(page, SHEET);
  const solved: unknown[] = [];
  await page.exposeFunction("onSolved", (detail: unknown) => solved.push(detail));
  await page.evaluate("addEventListener('raft-solved', ({ detail }) => onSolved(detail))");
  await expect(cluster.getByText("Task 1 of 2 · 3 points")).toBeVisible();
  await press(cluster, "Skip");
  await expect(cluster.getByText("Task 2 of 2 · 1 point")).toBeVisible();
  await act(cluster, ...CRASHES);
  await expect(cluster.getByText("The code covers 1 of 2 tasks: 1 of 4 points")).toBeVisible();
  await press(cluster, "Next");
  await expect(cluster.getByRole("button", { name: /^Next/ })).toHaveCount(0);
  await cluster.getByRole("button", { name: "Two leaders Not solved" }).click();
  await act(cluster, CUT_OFF);
  await expect(cluster.getByText("The code covers 2 of 2 tasks: 4 of 4 points")).toBeVisible();
  const code = await cluster.getByLabel("Your code to hand in").inputValue();
  await expect
    .poll(() => solved)
    .toMatchObject([{ points: 1 }, { points: 4, points_max: 4, code }]);

  // The teacher sees each solution as a branch.
  await page.goto(`./#${code}`);
  await expect
    .poll(() =>
      call(cluster, ({ simulation }) => simulation?.branches().branches.map(({ name }) => name)),
    )
    .toEqual(["", "Task 1", "Task 2"]);
});

test("solved tasks survive a reload, for their student number only", async ({ page }) => {
  const cluster = await openLesson(page, { ...SHEET, own_seed: true });
  const start = async (number: string) => {
    await cluster.getByLabel("Student number", { exact: true }).fill(number);
    await press(cluster, "Start");
    await expect(cluster.getByText("Task 1 of 2")).toBeVisible();
  };
  await start("4711");
  await act(cluster, CUT_OFF);
  await expect(cluster.getByText("1 of 2 tasks: 3 of 4 points")).toBeVisible();
  await page.reload();
  await press(cluster, "No. 4711");
  await start("4712");
  await expect(cluster.getByLabel("Your code to hand in")).toHaveCount(0);
  await press(cluster, "No. 4712");
  await start("4711");
  await press(cluster, "Next");
  await act(cluster, ...CRASHES);
  await expect(cluster.getByText("2 of 2 tasks: 4 of 4 points")).toBeVisible();
});

test("“Learn” leads back to the exercise after reloads in the laboratory", async ({ page }) => {
  const cluster = await openLesson(page, { ...SHEET, own_seed: true });
  await cluster.getByLabel("Student number", { exact: true }).fill("4711");
  await press(cluster, "Start");
  await act(cluster, CUT_OFF);
  const code = await cluster.getByLabel("Your code to hand in").inputValue();
  await expect(page).toHaveURL(/#exercise\./);
  const link = page.url();
  await page.getByRole("link", { name: "Laboratory" }).click();
  await expect(page).toHaveURL(/#run\./);
  for (const action of CRASHES) {
    await page.reload();
    await ready(cluster);
    await act(cluster, action);
  }
  await page.getByRole("link", { name: "Learn" }).click();
  await expect(cluster.getByRole("button", { name: "No. 4711" })).toBeVisible();
  await expect(cluster.getByLabel("Your code to hand in")).toHaveValue(code);
  await expect(page).toHaveURL(link);
});

test(
  "a move in one task never becomes part of the next task",
  withLearner((learner) => {
    learner.controller.open(JSON.stringify(SHEET));
    // A move after the span that the guide has precomputed stays on the lesson's own branch.
    learner.goTo(700_000);
    learner.play(CUT_OFF);
    expect(learner.feedback).toContain("1 of 2 tasks: 3 of 4 points");
    learner.guide.next();
    expect(textsIn(learner.column, "h2")).toEqual(["Two crashes"]);
    expect(learner.view.cuts).toEqual([]);
    learner.play(...CRASHES);
    expect(learner.feedback).toContain("2 of 2 tasks: 4 of 4 points");
  }),
);

test(
  "a task is shown at its beginning, and an earlier move is undone",
  withLearner((learner) => {
    learner.controller.open(JSON.stringify(EXERCISE));
    expect(learner.simulation.nowUs).toBe(600_000);
    learner.goTo(400_000);
    learner.play(CUT_OFF);
    expect(learner.feedback).toContain("your move was undone");
    expect(learner.simulation.nowUs).toBe(600_000);
    expect(learner.play(CUT_OFF).exercise?.code).toMatch(/^run\.1\./);
    expect(learner.feedback).toContain("Your code to hand in");
  }),
);

test(
  "the page gives no code that grading would refuse",
  withLearner((learner) => {
    learner.controller.open(JSON.stringify(SHEET));
    learner.guide.next();
    // The guide does not see what the host does, but grading does.
    learner.controller.apply({ isolate: { replica: 5 } }, "host");
    learner.play(...CRASHES);
    expect(learner.feedback).toMatch(/Grading would not accept .* is not allowed/);
    expect(learner.feedback).not.toContain("Your code to hand in");
  }),
);

test("a long student number works, is shown, can be corrected, and stays out of the address", async ({
  page,
}) => {
  const cluster = await openLesson(page, { ...EXERCISE, own_seed: true });
  await expect(page).toHaveURL(/#exercise\.1\./);
  const address = page.url();
  const field = cluster.getByLabel("Student number", { exact: true });
  await field.fill("12345678901234567");
  await field.press("Enter");
  await expect.poll(() => call(cluster, ({ seed }) => seed)).toBe(345_678_901_234_567);
  await press(cluster, "No. 12345678901234567");
  await field.fill("4711");
  await press(cluster, "Start");
  await expect(cluster.getByRole("button", { name: "No. 4711" })).toBeVisible();
  await act(cluster, CUT_OFF);
  await expect(cluster.getByLabel("Your code to hand in")).toHaveValue(/^run\.1\./);
  expect(page.url()).toBe(address);
});

test("punctuation after a link is ignored, and a damaged link is reported and kept", async ({
  page,
}) => {
  const cluster = await openLesson(page, EXERCISE);
  await expect(page).toHaveURL(/#exercise\.1\./);
  const link = page.url();
  const reload = async (address: string) => {
    await page.goto("about:blank");
    await page.goto(address);
    await ready(cluster);
  };
  await reload(`${link}).`);
  await expect(cluster.getByRole("heading")).toHaveText("Two leaders");

  // First in the open page, and then in a new one.
  const cut = link.slice(0, -40);
  const message = /The link can't be opened: the end of this link is missing/;
  for (const visit of [page.goto.bind(page), reload]) {
    await visit(cut);
    await expect(cluster.getByRole("alert")).toHaveText(message);
    await page.getByRole("link", { name: "Laboratory" }).click();
    await expect(cluster.getByRole("alert")).toHaveText(message);
    // The page writes its address before it is left.
    await page.evaluate(() => dispatchEvent(new Event("beforeunload")));
    expect(page.url()).toBe(cut);
  }
  await page.goto("./#learn.less");
  await expect(cluster.getByRole("alert")).toContainText("no lesson named “less”");
  await page.goto("./#learn.lesson-3.");
  await expect
    .poll(() => call(cluster, ({ controller }) => controller.state.guide?.place?.chapter))
    .toBe(2);
});

test("another page names a shipped lesson or passes its own as an object", async ({
  sharedPage: page,
}) => {
  await openPage(page);
  await page.evaluate((lesson) => {
    document.body.innerHTML = `<raft-cluster link="#learn.lesson-3" level="steps"></raft-cluster>
      <raft-cluster scenario="lesson-4" parts="guide"></raft-cluster>
      <raft-cluster scenario="lesson-44"></raft-cluster>
      <raft-cluster level="steps"></raft-cluster>`;
    Object.assign(document.body.lastElementChild ?? {}, { scenario: lesson });
  }, EXERCISE);
  const shown = async (index: number) => {
    const cluster = page.locator("raft-cluster").nth(index);
    await call(cluster, ({ controller }) => controller.session.wake());
    return cluster;
  };
  for (const [index, chapter] of [2, 3].entries()) {
    const cluster = await shown(index);
    await expect
      .poll(() => call(cluster, ({ controller }) => controller.state.guide?.place?.chapter))
      .toBe(chapter);
  }
  await expect((await shown(2)).getByRole("alert")).toContainText("no lesson named “lesson-44”");
  const own = await shown(3);
  await expect(own.getByText("Make two replicas believe that they lead.")).toBeVisible();
  expect(await call(own, ({ scenario }) => scenario)).toEqual(EXERCISE);
});

test("forms work where the sandbox does not allow forms", async ({ page }) => {
  await page.route("**/some/sub/path/", async (route) => {
    const response = await route.fetch();
    const policy = { "content-security-policy": "sandbox allow-scripts allow-same-origin" };
    await route.fulfill({ response, headers: { ...response.headers(), ...policy } });
  });
  const cluster = await openLesson(page, { ...EXERCISE, own_seed: true });
  const field = cluster.getByLabel("Student number", { exact: true });
  await field.fill("none");
  await press(cluster, "Start");
  await field.fill("4711");
  await field.press("Enter");
  await expect.poll(() => call(cluster, ({ seed }) => seed)).toBe(4711);
  await page.getByRole("link", { name: "Laboratory" }).click();
  await press(cluster, "Put");
  const requests = () =>
    call(
      cluster,
      ({ simulation }) =>
        simulation?.recording().interventions?.filter(({ action }) => "request" in action).length,
    );
  await expect.poll(requests).toBe(1);
});

test("the form shows the whole key and value of the goal", async ({ page }) => {
  const task = { goal: { write: "color=dark blue", acknowledged: true }, until_us: 5_000_000 };
  await openLesson(page, { ...EXERCISE, steps: [{ ...TWO_LEADERS, task }] });
  const fields = page.getByRole("form", { name: "Ask the cluster" }).getByRole("textbox");
  await expect(fields.last()).toHaveValue("dark blue");
  for (const width of [1280, 360]) {
    await page.setViewportSize({ width, height: 740 });
    const hiddenPx = () =>
      fields.evaluateAll((all) => all.map((field) => field.scrollWidth - field.clientWidth));
    await expect.poll(hiddenPx).toEqual([0, 0]);
  }
});

test(
  "a pause asks for a next move only while one is left",
  withLearner((learner) => {
    const task = { goal: { running: 2 }, until_us: 30_000_000, actions: 2 };
    learner.controller.open(JSON.stringify({ ...EXERCISE, steps: [{ ...TWO_CRASHES, task }] }));
    learner.guide.open();
    learner.watch();
    learner.play({ crash: { replica: 1 } });
    expect(learner.feedback).toContain(guideWords.paused);
    learner.play({ crash: { replica: 2 } });
    expect(learner.feedback).not.toContain(guideWords.paused);
    expect(learner.feedback).toContain(guideWords.paused_without_move);
  }),
);
