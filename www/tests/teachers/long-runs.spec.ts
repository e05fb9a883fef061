/** A teacher may pause for minutes before, between or after their actions. */

import embed from "../../../src/text/en/embed.json" with { type: "json" };
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { Simulation } from "../../pkg/raftarium.js";
import { type Trial, tryNumbers } from "../../src/features/guide/exercise/trial.js";
import { goOn, inCopy } from "../../src/model/core/world/copies.js";
import { call, expect, goTo, openPage, test } from "../cluster.js";
import { Driver } from "../driver.js";
import { use } from "../menus.mjs";

const RECORDING = { scenario: { replicas: 3 }, seed: 1, behaviour: 5 };

// The driver loads the core.
test.beforeAll(() => {
  new Driver();
});

/** Tries a task that a crash of the leader solves, and returns the last report. */
async function trialOf(
  beginning: object,
  crashUs: number,
  untilUs: number,
  recording: object = RECORDING,
) {
  const solution = [{ at_us: crashUs, do: { crash: { replica: "leader" } } }];
  const task = { goal: { running: 2 }, until_us: untilUs, solution };
  const steps = [{ ...beginning, say: "Crash one.", may: ["crash"], task }];
  const exercise = JSON.stringify({ title: "Late", recording, own_seed: true, steps });
  const reports: Trial[] = [];
  const { signal } = new AbortController();
  await tryNumbers(exercise, undefined, signal, (trial) => reports.push(trial));
  return reports.at(-1);
}

const PASSED = { tried: 50, idle: [], unsolved: [], hasWay: true };

test("the trial simulates each student's beginning once", async () => {
  const quietUs = 5_000_000;
  const beginningEvents = inCopy(JSON.stringify(RECORDING), 1, (world) => {
    goOn(world, quietUs);
    return world.events;
  });
  const { proceedUntil } = Simulation.prototype;
  let events = 0;
  Simulation.prototype.proceedUntil = function (...limits) {
    const count = proceedUntil.apply(this, limits);
    events += count;
    return count;
  };
  try {
    expect(await trialOf({ at_us: quietUs }, quietUs, quietUs + 200_000)).toMatchObject(PASSED);
  } finally {
    Simulation.prototype.proceedUntil = proceedUntil;
  }
  expect(events / 50 / beginningEvents).toBeCloseTo(1, 0);
});

test("the trial begins a task at its event", async () => {
  expect(await trialOf({ on: "leader_elected" }, 1_000_000, 1_200_000)).toMatchObject(PASSED);
});

test("the trial goes on beyond a minute", async () => {
  // Slow clocks keep the number of events small.
  const slow = { ...RECORDING, scenario: { replicas: 3, timing: { tick_us: 1_000_000 } } };
  expect(await trialOf({ at_us: 0 }, 70_000_000, 72_000_000, slow)).toMatchObject(PASSED);
});

test("the form checks the whole time limit, and its trial can be skipped", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=first-election&seed=7");
  await goTo(cluster, 1_000_000);
  await call(cluster, ({ controller }) => {
    controller.requests.submit({ put: { key: "x", value: "1" } }, {}).catch(() => undefined);
  });
  await goTo(cluster, 71_000_000);
  await call(cluster, ({ controller }) => controller.attempt({ crash: { replica: "leader" } }));
  await use(page, "Make an exercise");
  const dialog = page.getByRole("dialog", { name: words.make });
  await expect(dialog.getByLabel(words.goal)).toHaveValue("new_leader");
  await expect(dialog.getByRole("status")).toContainText(words.solvable);

  await dialog.getByRole("button", { name: words.skip_trial }).click();
  await expect(dialog.getByLabel(words.own_seed)).not.toBeChecked();
  await expect(dialog.getByLabel(words.own_seed)).toBeFocused();
  await expect(dialog.getByRole("status")).toContainText(words.shared);
  await expect(dialog.getByRole("button", { name: words.save })).toBeEnabled();
});

test("the form says how much of an enormous time limit it has checked", async ({ page }) => {
  const task = { goal: { running: 2 }, until_us: 86_400_000_000 };
  const steps = [{ at_us: 0, say: "Crash one.", may: ["crash"], task }];
  const cluster = await openPage(page, "?scenario=first-election");
  await cluster.evaluate(
    (element, lesson) => Object.assign(element, { scenario: JSON.stringify(lesson) }) && 0,
    { title: "All day", recording: RECORDING, steps },
  );
  await page.getByRole("link", { name: "Laboratory" }).click();
  await use(page, "Make an exercise");
  const status = page.getByRole("dialog", { name: words.make }).getByRole("status");
  await expect(status).toContainText(/Only the first [\d,]+ seconds/);
  await expect(status).not.toContainText(words.not_shown);
});

test("“Embed” says beforehand which of its figures it cannot open again", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=first-election&seed=7");
  await goTo(cluster, 500_000_000);
  await use(page, "Embed");
  const dialog = page.getByRole("dialog", { name: embed.heading });
  for (const kind of ["moment", "start"] as const) {
    await dialog.getByLabel(embed.kinds[kind]).check();
    const opens = kind === "start";
    await expect(dialog.getByText(embed.cannot_revise)).toBeVisible({ visible: !opens });
    const tag = await dialog.getByLabel("Code", { exact: true }).inputValue();
    await dialog.getByLabel(embed.revise).fill(tag);
    await expect(dialog.getByText(opens ? embed.opened : embed.too_long)).toBeVisible();
  }
});
