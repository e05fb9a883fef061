/** The task "Be a replica", and the words of the glossary in a step's text. */

import { readFileSync } from "node:fs";
import { call, expect, test, view } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { type Learner, withLearner } from "./learner.js";
import { TASKS } from "./lesson-files.js";
import { openScreen, press } from "./lesson-screens.js";

/** Returns the address of a lesson's decision. Both numbers begin at 1. */
function decision(lesson: number, number: number): string {
  const decisions = TASKS.filter(({ place, task }) => place.chapter === lesson - 1 && task.decide);
  return decisions[number - 1]?.address ?? "";
}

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

test("a wrong yes breaks the rule once, plays on to the harm, and can be undone", async ({
  sharedPage: page,
}) => {
  for (const [lesson, number, choice, harm] of WRONG_YES) {
    const cluster = await openScreen(page, decision(lesson, number));
    const digest = () => call(cluster, ({ simulation }) => simulation?.digest());
    await expect(cluster.getByRole("button", { name: choice, exact: true })).toBeEnabled();
    const before = await digest();
    await press(cluster, choice);
    await expect(cluster.locator("raft-stage .harm")).toContainText(harm);
    expect((await view(cluster)).flaws).toEqual([]);
    await press(cluster, "Undo");
    await expect(cluster.locator("raft-stage .harm")).toHaveText("");
    expect(await digest()).toBe(before);
  }
});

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

test("a leader waits with an older entry, and commits one of its own term", async ({
  sharedPage: page,
}) => {
  const cluster = await openScreen(page, decision(4, 2));
  await expect(cluster.locator(".facts")).toContainText(
    "Entry 3 is from term 1. It is on R1 and R2: 2 of 3 replicas.",
  );
  await press(cluster, "Wait");
  await expect(cluster.locator(".yes")).toContainText("Entry 3 is from an older term.");
  await press(cluster, "Next");
  await press(cluster, "Commit entry 4");
  await expect(cluster.locator(".yes")).toContainText("That commits it, and every entry before it");
});

test("a word of the glossary explains itself to the pointer and to the keyboard", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, decision(3, 1));
  const tip = page.getByRole("tooltip");
  await cluster.locator(".word", { hasText: "follower" }).click();
  await expect(tip).toHaveText(/^A replica that stores what the leader sends/);
  await expect(tip).toBeInViewport({ ratio: 1 });
  await page.keyboard.press("Tab");
  await expect(tip).toHaveText(/^The replica that a majority has elected/);
  await page.keyboard.press("Escape");
  await expect(tip).toHaveCount(0);
});

test("the manual's glossary has every word that the page explains", () => {
  const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
  const manual = read("docs/src/glossary.md");
  const words = Object.entries<string>(JSON.parse(read("src/text/en/glossary.json")))
    .filter(([key]) => key.endsWith("_forms"))
    .map(([, forms]) => forms.split(", ")[0]);
  expect(words).toContain("read index");
  expect(words.filter((word) => !manual.includes(`**${word}** —`))).toEqual([]);
});
