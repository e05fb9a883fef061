/** The student's side of homework: sheets, student numbers, damaged links, lessons in other pages, and sandboxes. */

import type { Locator, Page } from "@playwright/test";
import { type Action, exerciseLink } from "../../pkg/raftarium.js";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, openAsVisitor, ready, test } from "../cluster.js";
import { Driver } from "../driver.js";
import { hurry } from "../lessons/lesson-screens.js";
import { CRASHES, CUT_OFF, EXERCISE, SHEET, TWO_LEADERS } from "./sheets.js";

test.use({ reducedMotion: "reduce" });

/** Shows a lesson in the open guide. */
function showLesson(cluster: Locator, lesson: object): Promise<void> {
  return cluster.evaluate((element, lesson) => {
    (element as RaftCluster).controller.guide.haste = "faster";
    (element as RaftCluster).open(JSON.stringify(lesson));
  }, lesson);
}

/** Loads the site, shows a lesson in its guide, and returns the element. */
async function openLesson(page: Page, lesson: object): Promise<Locator> {
  const cluster = await openAsVisitor(page, "#learn");
  await expect(page.getByRole("heading", { level: 2 })).toBeVisible();
  await showLesson(cluster, lesson);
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

const press = (cluster: Locator, name: string) =>
  cluster.getByRole("button", { name, exact: true }).click();

test("a student solves the tasks of an exercise", async ({ page }) => {
  const task = { goal: { write: "color=dark blue", acknowledged: true }, until_us: 5_000_000 };
  const cluster = await openLesson(page, { ...EXERCISE, steps: [{ ...TWO_LEADERS, task }] });

  await test.step("the form shows the whole key and value of the goal", async () => {
    const fields = page.getByRole("form", { name: "Ask the cluster" }).getByRole("textbox");
    await expect(fields.last()).toHaveValue("dark blue");
    for (const width of [360, 1280]) {
      await page.setViewportSize({ width, height: 740 });
      const hiddenPx = () =>
        fields.evaluateAll((all) => all.map((field) => field.scrollWidth - field.clientWidth));
      await expect.poll(hiddenPx).toEqual([0, 0]);
    }
  });

  await test.step("a sheet goes on after each task, and gives one code with the points so far", async () => {
    await showLesson(cluster, SHEET);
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
});

test("a student's work belongs to their number", async ({ page }) => {
  const cluster = await openLesson(page, { ...SHEET, own_seed: true });
  const start = async (number: string) => {
    await cluster.getByLabel("Student number", { exact: true }).fill(number);
    await press(cluster, "Start");
    await expect(cluster.getByText("Task 1 of 2")).toBeVisible();
  };
  await expect(page).toHaveURL(/#exercise\.1\./);
  const link = page.url();

  await test.step("a long student number works, is shown, can be corrected, and stays out of the address", async () => {
    const field = cluster.getByLabel("Student number", { exact: true });
    await field.fill("12345678901234567");
    await field.press("Enter");
    await expect.poll(() => call(cluster, ({ seed }) => seed)).toBe(345_678_901_234_567);
    await press(cluster, "No. 12345678901234567");
    await start("4711");
    await expect(cluster.getByRole("button", { name: "No. 4711" })).toBeVisible();
    await act(cluster, CUT_OFF);
    await expect(cluster.getByLabel("Your code to hand in")).toHaveValue(/^run\.1\./);
    expect(page.url()).toBe(link);
  });

  await test.step("“Learn” leads back to the exercise after reloads in the laboratory", async () => {
    const code = await cluster.getByLabel("Your code to hand in").inputValue();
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

  await test.step("solved tasks survive a reload, for their student number only", async () => {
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
});

test("punctuation after a link is ignored, and a damaged link is reported and kept", async ({
  page,
  baseURL,
}) => {
  // The driver loads the core, which makes the link.
  new Driver();
  const link = `${baseURL}#${exerciseLink(JSON.stringify(EXERCISE))}`;
  const cluster = page.locator("raft-cluster");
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
  await openAsVisitor(page);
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
