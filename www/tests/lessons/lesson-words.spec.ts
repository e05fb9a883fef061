/** The words and the stamp of a step follow its picture. */

import { EXAM, placeText } from "../../src/features/guide/chapters/course.js";
import { harmShown } from "../../src/features/guide/stage/step-picture.js";
import { expect, test } from "../cluster.js";
import { type Learner, withLearner } from "./learner.js";
import { openScreen, press } from "./lesson-screens.js";

/** Plays on until the guide waits, and returns the kinds of harm that were stamped. */
function stampsOf(learner: Learner): string[] {
  const kinds = new Set<string | undefined>();
  learner.watch(() => {
    const { run, frame } = learner.controller;
    kinds.add(frame && harmShown(run, frame.view, learner.state)?.kind);
  });
  return [...kinds].filter((kind) => kind !== undefined);
}

test(
  "a step's text appears when the picture shows it, and stays for a second viewing",
  withLearner((learner) => {
    const { guide, controller } = learner;
    const rolesUnderText = () => {
      const roles = new Set<string | undefined>();
      learner.watch(
        () => learner.state.textUs ?? roles.add(controller.frame?.view.replicas[1]?.role),
      );
      return [...roles];
    };
    learner.open("lesson-2.1.3");
    guide.next();
    expect(rolesUnderText()).toEqual(["leader"]);
    guide.again();
    expect(rolesUnderText()).toEqual(["candidate", "leader"]);
  }),
);

test(
  "“Done” never stands beside a read that is still waiting",
  withLearner((learner) => {
    learner.open("lesson-1.10");
    learner.controller.attempt({ crash: { replica: 1 } });
    expect(learner.play({ crash: { replica: 2 } }).solved).toBe(true);
    expect(learner.controller.frame?.view.clients[0]?.current).toBeUndefined();
  }),
);

test(
  "the step in which the replicas come to disagree has only that stamp",
  withLearner((learner) => {
    learner.guide.haste = "normal";
    learner.open("lesson-1.3.2");
    learner.guide.next();
    expect(stampsOf(learner)).toEqual(["disagree"]);
  }),
);

test(
  "no step and no answer has two stamps",
  withLearner((learner) => {
    const { guide } = learner;
    let stamped = 0;
    for (let chapter = 0; chapter < EXAM; chapter += 1) {
      for (const { part, shown } of guide.school.sectionsOf(chapter)) {
        for (const step of shown) {
          const address = placeText({ chapter, part }, step);
          learner.open(address);
          guide.again();
          const counts = [stampsOf(learner).length];
          for (const answer of learner.state.lesson.steps[step]?.task?.guess?.answers.keys() ??
            []) {
            guide.resume();
            guide.choose(answer);
            guide.check();
            counts.push(stampsOf(learner).length);
          }
          expect.soft(Math.max(...counts), address).toBeLessThan(2);
          stamped += Math.max(...counts);
        }
      }
    }
    expect(stamped).toBeGreaterThan(8);
  }),
);

test(
  "a refusal is called one, and the vote that follows it is explained",
  withLearner((learner) => {
    learner.open("lesson-2.12");
    learner.guide.choose(1);
    learner.watch();
    expect(learner.state.outcome).toContain(
      "You refused R1. Then R3 followed the rules again: R2 asked next, got its vote, and won.",
    );
  }),
);

test("no line ends between a number and its unit", async ({ sharedPage: page }) => {
  const cluster = await openScreen(page, "#learn.lesson-5.2");
  await expect(cluster.locator("raft-guide .words")).toContainText(/25\u00a0ms/);
  await expect(cluster.locator(".offers")).toContainText(/500\u00a0ms/);
});

test("a switch is drawn only where it works, and no line ends inside “x = 1”", async ({ page }) => {
  const cluster = await openScreen(page, "#learn.lesson-1.3.2");
  await expect(cluster.locator(".flaw")).toBeVisible();
  await expect(cluster.locator(".flaw .switch")).toHaveCount(0);
  const value = (within: string) => cluster.locator(within).getByText("x = 1", { exact: true });
  await expect(value("h2")).toHaveCSS("white-space", "nowrap");
  await page.goto("./#learn.lesson-1.3.4");
  await cluster.locator(".flaw .switch").click();
  await expect(page).toHaveURL(/lesson-1\.9/);
  await page.goto("./#learn.lesson-4.6");
  await press(cluster, "Hint");
  await expect(value(".answer")).toHaveCSS("white-space", "nowrap");
  await expect(cluster.locator(".flaw .switch")).toHaveCount(0);
});
