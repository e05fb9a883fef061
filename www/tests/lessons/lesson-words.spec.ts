/** The words and the stamp of a step follow its picture, and the manual explains its terms. */

import { readFileSync } from "node:fs";
import { EXAM, placeText } from "../../src/features/guide/chapters/course.js";
import { harmShown } from "../../src/features/guide/stage/step-picture.js";
import { expect, test } from "../cluster.js";
import { EVERY_CASE } from "../wide.js";
import { type Learner, withLearner } from "./learner.js";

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
  { tag: "@wide" },
  withLearner((learner) => {
    const { guide } = learner;
    let stamped = 0;
    for (const chapter of EVERY_CASE ? Array(EXAM).keys() : [0, 3, 7]) {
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
    expect(stamped).toBeGreaterThan(EVERY_CASE ? 8 : 2);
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

test("the manual's glossary has every word that the page explains", () => {
  const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
  const manual = read("docs/src/glossary.md");
  const words = Object.entries<string>(JSON.parse(read("src/text/en/glossary.json")))
    .filter(([key]) => key.endsWith("_forms"))
    .map(([, forms]) => forms.split(", ")[0]);
  expect(words).toContain("read index");
  expect(words.filter((word) => !manual.includes(`**${word}** —`))).toEqual([]);
});
