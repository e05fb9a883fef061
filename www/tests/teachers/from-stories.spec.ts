/** Exercises that continue a story or a table of logs. */
import { readFileSync } from "node:fs";
import { ClassGrading, initSync } from "../../pkg/grader.js";
import { exerciseLink, liveFigure, type Recording, takeOverStory } from "../../pkg/raftarium.js";
import { PAPER_FIGURES } from "../../src/features/authoring/logs/examples.js";
import { withGuide } from "../../src/features/guide/controller.js";
import { basisOf, fileOf, freshDraft } from "../../src/features/guide/exercise/draft.js";
import { badBeginning } from "../../src/features/guide/exercise/solvable.js";
import { type Trial, tryNumbers } from "../../src/features/guide/exercise/trial.js";
import { ruleNotes } from "../../src/features/guide/panel/flaw-note.js";
import { goOn, inCopy, outcome } from "../../src/model/world/copies.js";
import { expect, test } from "../cluster.js";
import { type Learner, withLearner } from "../lessons/learner.js";
import { example, LONG_NAMES, perform } from "../story/stories.js";

/** A late message deletes an entry that B has applied. */
const STOPS = `bug: stale-append-truncates
replicas: A B C
A wins
put x=1 at A
A sends to B, delayed
put x=2 at A
A sends to all
the delayed message arrives`;

/** Makes an exercise from an untouched cluster, opens its link, solves it, and grades the code. */
function expectGraded(learner: Learner, recording: Recording): void {
  const picture = () =>
    learner.view.replicas.map(({ status, role, term, log }) => ({ status, role, term, log }));
  learner.guide.close();
  learner.controller.open(JSON.stringify(recording));
  learner.goTo(recording.shown?.at_us ?? 0);
  const shown = picture();
  const running = learner.view.replicas.filter(({ status }) => status === "running");
  const basis = basisOf(recording, 0);
  expect(badBeginning(basis, freshDraft(basis))).toBeUndefined();
  const file = fileOf(basis, { ...freshDraft(basis), goal: { running: running.length - 1 } });
  learner.controller.open(exerciseLink(file));
  learner.guide.open();
  expect(picture()).toEqual(shown);
  expect(ruleNotes(withGuide(learner.controller), learner.state) ?? []).toEqual([]);
  const { exercise } = learner.play({ crash: { replica: running[0]?.id ?? 0 } });
  expect(exercise?.warning).toBeUndefined();
  initSync({ module: readFileSync(new URL("../../pkg/grader_bg.wasm", import.meta.url)) });
  const grading = new ClassGrading(file);
  grading.add("codes.txt", Buffer.from(`A ${exercise?.code}`), false);
  grading.prepare({});
  expect(grading.finish().text()).toContain("1 of 1 solved it");
}

for (const [name, text, step] of [
  ["the middle of a story", example("figure-8"), 3],
  ["a story with a flaw", example("figure-8-with-the-bug"), 2],
  ["a story with a variant", example("longest-log-wins"), 2],
  ["a story with a table", `${PAPER_FIGURES[7]}\nL sends to a`, 1],
  ["a story with long logs", LONG_NAMES, 2],
] as const) {
  test(
    `an exercise continues ${name}`,
    withLearner((learner) => expectGraded(learner, JSON.parse(takeOverStory(text, false, step)))),
  );
}

test(
  "an exercise continues a table of logs",
  withLearner((learner) =>
    expectGraded(learner, (liveFigure(PAPER_FIGURES[7]) as { Ok: Recording }).Ok),
  ),
);

for (const [name, open] of [
  ["table", () => (liveFigure(PAPER_FIGURES[7]) as { Ok: Recording }).Ok],
  ["story", () => basisAfter("replicas: A B C\nA wins").recording],
] as const) {
  test(
    `actions before Play belong to the solution of an exercise from a ${name}`,
    withLearner((learner) => {
      const opened = open();
      learner.guide.close();
      learner.controller.open(JSON.stringify(opened));
      learner.goTo(opened.shown?.at_us ?? 0);
      const running = learner.view.replicas.length - 1;
      learner.controller.attempt({ crash: { replica: 1 } });
      learner.controller.attempt({ restart: { replica: 1 } });
      const laterUs = (opened.shown?.at_us ?? 0) + 900_000;
      learner.goTo(laterUs);
      learner.controller.attempt({ crash: { replica: 2 } });
      const run = learner.controller.run?.look((world) => world.recording()) as Recording;
      const basis = basisOf(run, laterUs);
      const { before, fromUs } = freshDraft(basis);
      const [goal] = outcome(basis.recording, [{ running }], { from_us: fromUs, to_us: laterUs });
      expect.soft(goal?.since?.at_us).toBe(fromUs);
      // The form offers these times as starting points.
      expect(basis.done.slice(before).map(({ at_us }) => at_us)).toEqual([fromUs, fromUs, laterUs]);
    }),
  );
}

function basisAfter(text: string) {
  return basisOf(JSON.parse(takeOverStory(text, false, perform(text).steps.length)), 0);
}

test("no exercise begins in a stopped cluster, or after more actions than a code holds", () => {
  const objection = (text: string) => {
    const basis = basisAfter(text);
    return badBeginning(basis, freshDraft(basis));
  };
  expect(objection(STOPS)).toContain("already stopped");
  expect(objection("replicas: a b c\na wins\na appends 900 entries\na sends to all")).toContain(
    "would not fit into a code",
  );
});

test("the longest story that is accepted leaves room in the code for a solution", () => {
  const withEntries = (count: number) =>
    basisAfter(`replicas: a b c\na wins\na appends ${count} entries\na sends to all`);
  let [fits, tooMany] = [1, 900];
  while (tooMany - fits > 1) {
    const count = Math.floor((fits + tooMany) / 2);
    const basis = withEntries(count);
    [fits, tooMany] = badBeginning(basis, freshDraft(basis)) ? [fits, count] : [count, tooMany];
  }
  const basis = withEntries(fits);
  const draft = freshDraft(basis);
  const longer = inCopy(basis.recording, basis.recording.seed, (world) => {
    for (let move = 1; move <= 50; move++) {
      goOn(world, world.nowUs + 20_000 + (move ** 5 % 70_001));
      const target = { replica: 1 + (Math.ceil(move / 2) % 3) };
      world.apply(move % 2 === 1 ? { crash: target } : { restart: target });
      if (move === 12) {
        expect(world.handIn(fileOf(basis, draft))).toMatch(/^run\.1\./);
      }
    }
    return world.recording();
  });
  expect(badBeginning(basisOf(longer, 0), draft)).toContain("would not fit into a code");
});

test("the trial of student numbers notices a story that depends on the seed", async () => {
  const unlike = async (name: string) => {
    const basis = basisAfter(example(name));
    const reports: Trial[] = [];
    const file = fileOf(basis, { ...freshDraft(basis), seconds: 0.01 });
    await tryNumbers(file, undefined, new AbortController().signal, (trial) => reports.push(trial));
    return reports.at(-1)?.unlike.length;
  };
  expect(await unlike("one-command")).toBe(0);
  expect(await unlike("retry")).toBeGreaterThan(10);
});
