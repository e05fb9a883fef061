/** The rules by which the guide counts a student's moves, without a browser. */
import guideWords from "../../../src/text/en/guide.json" with { type: "json" };
import { expect, test } from "../cluster.js";
import { withLearner } from "../lessons/learner.js";
import { textsIn } from "../rendered.js";
import { CRASHES, CUT_OFF, EXERCISE, SHEET, TWO_CRASHES } from "./sheets.js";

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
    learner.controller.actions.apply({ isolate: { replica: 5 } }, "host");
    learner.play(...CRASHES);
    expect(learner.feedback).toMatch(/Grading would not accept .* is not allowed/);
    expect(learner.feedback).not.toContain("Your code to hand in");
  }),
);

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
