/** Solves tasks of each kind with the guide's controls, and reads their verdicts. */
import { expect, test } from "@playwright/test";
import { textIn, textsIn } from "../rendered.js";
import { type Learner, put, withLearner } from "./learner.js";
import { choose, press, pressOnly, screenOf } from "./learner-controls.js";
import { findTask } from "./lesson-files.js";

/** Selects a replica, and presses one of its actions. */
function actOn(learner: Learner, id: number, action: string): void {
  learner.controller.selection.inspect({ kind: "replica", id });
  pressOnly(learner, action);
}

test(
  "a press while time runs goes to the end of the step",
  withLearner((learner) => {
    learner.controller.open("first-election");
    learner.guide.show(1);
    const phases = [1, 2].map(() => {
      pressOnly(learner, "Next");
      return `${learner.state.at} ${learner.state.phase}`;
    });
    expect(phases).toEqual(["2 moving", "2 waiting"]);
    expect(learner.view.leader).toBe(2);
  }),
);

test(
  "a snapshot without sessions shows its harm before the rule is asked for",
  withLearner((learner) => {
    learner.open("lesson-10.6");
    expect(textIn(learner.column)).toContain("Select a replica");
    actOn(learner, 1, "Take a snapshot");
    learner.watch();
    expect(learner.feedback).toContain("Paused.");
    actOn(learner, 3, "Restart");
    learner.watch();
    expect(textIn(learner.column)).toContain("R3 would apply it again");
    press(learner, "A snapshot holds the clients’ sessions.", "Check my answer");
    expect(learner.feedback).toContain("including the sessions");
  }),
);

test(
  "two candidates among three replicas get a verdict",
  withLearner((learner) => {
    learner.open("lesson-2.5");
    actOn(learner, 1, "Time out now");
    actOn(learner, 2, "Time out now");
    learner.watch();
    press(learner, /Continue$/);
    expect(textsIn(learner.column, ".not")[0]).toContain(
      "R1 won an election. A replica still had its vote to give",
    );
  }),
);

test(
  "a put that is too slow is told its time and the goal",
  withLearner((learner) => {
    learner.open("lesson-10.5.2");
    learner.play(put("1"));
    expect(textsIn(learner.column, ".not")[0]).toMatch(
      /“x = 1 saved” after 48\d\sms\. The goal is 80\sms\./,
    );
  }),
);

test(
  "a lesson's last question can be tried again at once",
  withLearner((learner) => {
    learner.open(findTask(({ happened }) => happened?.includes("replaced R3 as a voter")).address);
    choose(learner, false);
    press(learner, "Check my answer");
    expect(textsIn(screenOf(learner), ".big")).toEqual(["Try again"]);
    press(learner, "Try again");
    choose(learner, true);
    press(learner, "Check my answer");
    expect(learner.feedback).toContain("Correct.");
    expect(textIn(screenOf(learner))).not.toMatch(/completes the lesson|Try again/);
  }),
);

test(
  "a correct choice that was left out is marked as missed",
  withLearner((learner) => {
    learner.open("lesson-6.5");
    press(learner, "Its term", "Whom it voted for", "Check my answer");
    expect(textsIn(learner.column, "button").filter((text) => /(✓|missed)$/.test(text))).toEqual([
      "Its term ✓",
      "Whom it voted for ✓",
      "Its log missed",
    ]);
  }),
);

test(
  "a verdict names the wrong answer, which may have scrolled out of sight",
  withLearner((learner) => {
    learner.open("lesson-8.6.2");
    press(learner, "As soon as a majority confirms that it leads", "Check my answer");
    expect(textsIn(learner.column, ".not")[0]).toContain(
      "You chose “As soon as a majority confirms that it leads”. That is not enough.",
    );
    learner.open("exam-after.4");
    press(learner, "Entry 1", "Check my answer");
    expect(textsIn(learner.column, ".not")[0]).toContain("You missed “Entry 2”.");
  }),
);

test(
  "an action without a place on the stage is offered as a button",
  withLearner((learner) => {
    const { address, task } = findTask(
      ({ offers, solution, rule }) => offers.length > 1 && solution.length === 1 && !rule,
    );
    const right = task.offers.find(
      (offer) => JSON.stringify(offer.do) === JSON.stringify(task.solution[0]?.do),
    );
    learner.open(address);
    press(learner, right?.say ?? "");
    expect(learner.feedback).toContain(`✓ Done. ${task.happened}`);
  }),
);

test(
  "a task that limits the actions says that a put is not one",
  withLearner((learner) => {
    learner.open("lesson-6.2");
    expect(textsIn(learner.column, ".means")[0]).toContain("1 action left. A put does not count.");
  }),
);

test(
  "success says what happened before it asks, and a shown solution earns no praise",
  withLearner((learner) => {
    const { address, task, place } = findTask(
      ({ rule, solution }) => rule && solution.length === 1,
    );
    const { guide } = learner;
    const solved = () => JSON.parse(guide.school.progress.text).solved;
    const answer = (right: boolean) => {
      guide.choose(task.rule?.answers.findIndex((it) => Boolean(it.right) === right) ?? -1);
      guide.check();
      return learner.feedback;
    };
    const question = `${task.happened} Which rule is broken here?`;
    learner.open(address);
    for (const _ of [...task.hints, "Show me how"]) {
      guide.hint();
    }
    learner.watch();
    expect(textIn(learner.column)).toContain(`This is what happened ${question}`);
    expect(answer(true)).toContain("Correct.");
    expect(solved()).toEqual([]);

    guide.again();
    learner.watch();
    learner.play(...learner.solution);
    expect(textIn(learner.column)).toContain(`You did it ${question}`);
    expect(answer(false)).toContain("Not quite.");
    expect(answer(true)).toContain(String(task.learned));
    expect(learner.feedback).not.toContain("The shortest solution");
    expect(solved()).toEqual([`${place.chapter + 1}.${place.part + 1}`]);
  }),
);

test(
  "time waits after the first right move, and a detour is shown the shortest way",
  withLearner((learner) => {
    learner.open("lesson-1.1.5");
    learner.play({ crash: { replica: 2 } });
    expect(learner.feedback).toMatch(
      /So far: Only one has crashed\. .*\s*Paused\. Make your next move, or press Continue\./,
    );
    learner.play({ restart: { replica: 2 } }, { crash: { replica: 2 } });
    learner.play({ crash: { replica: 4 } }, put("8"));
    expect(learner.feedback).toContain("✓ Done.");
    expect(learner.feedback).toMatch(
      /The shortest solution we know: Crash R\d\. Crash R\d\. Put x = 8\./,
    );
  }),
);
