/** The goals that “Make an exercise” offers need the work that their words describe. */
import { checkCode } from "../../pkg/raftarium.js";
import figure8 from "../../src/features/grading/ready/figure-8.json" with { type: "json" };
import { basisOf, fileOf, freshDraft } from "../../src/features/guide/exercise/draft.js";
import { beginningsOf } from "../../src/features/guide/exercise/fields.js";
import { goalOf, nameOf } from "../../src/features/guide/exercise/goals.js";
import { expect, test } from "../cluster.js";
import { actionOf, ELECT_R1, FIGURE_8, makeMove, PUT_ANSWERED } from "../laboratory/moves.js";
import { withLearner } from "../lessons/learner.js";

const TO_ALL = "h1 1>2 2>1 1>3 3>1 1>4 4>1 1>5 5>1";

test(
  "equal logs count only with a client's entry, except in a saved exercise",
  withLearner((learner) => {
    const { controller, guide } = learner;
    guide.close();
    const saved = { in_sync: "all" } as const;
    for (const [moves, isSolved] of [
      [ELECT_R1, false],
      [PUT_ANSWERED, false],
      [FIGURE_8, false],
      [`${ELECT_R1} p1 0>1 ${TO_ALL} ${TO_ALL}`, true],
    ] as const) {
      controller.open("by-hand");
      for (const move of moves.split(" ")) {
        makeMove(controller, move);
      }
      const { simulation } = learner;
      const basis = basisOf(simulation.recording(), simulation.nowUs);
      const scores = [goalOf("in_sync", "x=1"), saved].map((goal) => {
        const file = fileOf(basis, { ...freshDraft(basis), goal });
        return checkCode(file, simulation.handIn(file))[0]?.why_not === undefined;
      });
      expect(scores, moves).toEqual([isSolved, true]);
    }
    // The form shows the saved goal as the teacher's own condition, and so keeps it.
    expect(nameOf(saved)).toBeUndefined();
  }),
);

test(
  "an exercise can begin at any crash or election of a long run",
  withLearner((learner) => {
    const { controller, guide } = learner;
    guide.close();
    controller.open("by-hand");
    for (const move of FIGURE_8.split(" ")) {
      makeMove(controller, move);
    }
    const basis = basisOf(learner.simulation.recording(), learner.simulation.nowUs);
    const beginnings = beginningsOf(
      basis,
      freshDraft(basis),
      undefined,
      controller.session.world(),
    );
    expect(beginnings.map(({ before }) => before).slice(0, 8)).toEqual([
      0, 9, 10, 11, 18, 20, 21, 23,
    ]);
  }),
);

test(
  "Figure 8 calls x = 2 lost only once no log holds it",
  withLearner((learner) => {
    const { controller } = learner;
    controller.open(JSON.stringify({ ...figure8, own_seed: false }));
    learner.watch();
    const lossAfter = (moves: string) => {
      for (const move of moves.split(" ")) {
        learner.play(actionOf(move, learner.simulation));
      }
      const logs = learner.view.replicas.map(({ log }) => log.terms.join(""));
      // The goals are the task's own, and then its two cases.
      return [logs.join(" "), learner.simulation.goals()[2]?.holds];
    };
    // R5 copies x = 2 to R4 alone, and then R1 overwrites R5. R4 can still win.
    const copied = "r5 t5 t5 5>1 1>5 5>2 2>5 5>4 4>5 5>4 xx";
    const overwritten = "t1 1>2 2>1 1>3 3>1 1>5 5>1 1>5";
    expect(lossAfter(`${copied} ${overwritten}`)).toEqual(["1 1 1 2 1", false]);
    expect(lossAfter("1>4 4>1 1>4")).toEqual(["1 1 1 1 1", true]);
  }),
);
