import { harmShown } from "../../src/features/guide/stage/step-picture.js";
import { harmText } from "../../src/picture/scene/harm.js";
import { expect, test } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { type Learner, withLearner } from "./learner.js";
import { press } from "./learner-controls.js";
import { decision } from "./lesson-files.js";

/** Gives a wrong answer, and returns its verdict. */
function verdictOn(learner: Learner, answer: string): string | undefined {
  const { answers = [] } = learner.state.lesson.steps[learner.state.at]?.task?.guess ?? {};
  learner.guide.choose(answers.findIndex(({ say }) => say === answer));
  learner.watch();
  return textsIn(learner.column, ".not")[0];
}

const WRONG_YES = [
  [
    2,
    2,
    "Vote for R2",
    "Two leaders. R2: leader of term 1; R1: leader of term 1; R3: voted for R1 and R2.",
  ],
  [2, 4, "Vote for R2", "Saved value lost. R2: new leader has no x = 1"],
  [
    3,
    3,
    "Accept",
    "Replicas disagree. R1: applied y = 2; R2: applied y = 1. You were told that y = 2 was saved.",
  ],
  [4, 2, "Commit entry 3", "R3: new leader has no y = 1; R1: committed y = 1."],
] as const;

test(
  "a wrong yes breaks the rule once, plays on to the harm, and can be undone",
  withLearner((learner) => {
    const harmNow = () => harmShown(learner.controller.run, learner.view, learner.state);
    for (const [lesson, number, choice, text] of WRONG_YES) {
      learner.open(decision(lesson, number));
      const before = learner.digest;
      press(learner, choice);
      const harm = harmNow();
      expect(harm && harmText(harm)).toContain(text);
      expect(learner.view.flaws).toEqual([]);
      press(learner, "Undo");
      expect(harmNow()).toBeUndefined();
      expect(learner.digest).toBe(before);
    }
  }),
);

test(
  "a wrong no drops the message, and the verdict has the delay",
  withLearner((learner) => {
    learner.open(decision(3, 4));
    expect(textsIn(learner.column, ".facts")[0]).toContain(
      "Here are entries 5 to 6. They follow entry 4 from term 1.",
    );
    expect(verdictOn(learner, "Refuse")).toMatch(
      /getting the entries took \d+\sms instead of 1\d\sms/,
    );
  }),
);

test(
  "the decision about a gap keeps its address, and a yes there does no harm",
  withLearner((learner) => {
    learner.open("lesson-3.9.2");
    expect(textsIn(learner.column, "h2")).toEqual(["After a gap"]);
    expect(verdictOn(learner, "Accept")).toContain("no harm followed");
  }),
);

test(
  "in a teacher's own task, the verdict says if no harm follows",
  withLearner((learner) => {
    const actions = [1, 2].map((replica) => ({
      at_us: 43_000 + 7000 * replica,
      do: { time_out: { replica } },
    }));
    const scenario = {
      replicas: 5,
      network: { latency: { fixed: { us: 10_000 } } },
      workload: { clients: 0 },
      actions,
    };
    const task = { decide: { from: 2, to: 3 }, goal: { leader: 1 }, until_us: 76_000 };
    learner.controller.open({
      title: "Five",
      recording: { scenario, seed: 1 },
      steps: [{ at_us: 63_000, say: "Decide.", task }],
    } as never);
    expect(verdictOn(learner, "Vote for R2")).toMatch(/no harm followed/i);
  }),
);

test(
  "a leader waits with an older entry, and commits one of its own term",
  withLearner((learner) => {
    learner.open(decision(4, 2));
    expect(textsIn(learner.column, ".facts")[0]).toContain(
      "Entry 3 is from term 1. It is on R1 and R2: 2 of 3 replicas.",
    );
    press(learner, "Wait");
    expect(textsIn(learner.column, ".yes")[0]).toContain("Entry 3 is from an older term.");
    press(learner, "Next", "Commit entry 4");
    expect(textsIn(learner.column, ".yes")[0]).toContain(
      "That commits it, and every entry before it",
    );
  }),
);
