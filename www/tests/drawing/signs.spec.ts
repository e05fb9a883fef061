/** The signs and texts on the stage: those of a harm, a waiting client, a message and a lesson's question. */
import { messageText } from "../../src/base/text/messages.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { StepLink } from "../../src/features/guide/stage/step-link.js";
import { stepParts } from "../../src/features/guide/stage/style.js";
import { expect } from "../cluster.js";
import { overlap } from "../geometry/ink.js";
import { illegible } from "../geometry/legibility.js";
import { draw, THEME } from "../geometry/pictures.js";
import { test } from "../laboratory/model.js";
import { withLearner } from "../lessons/learner.js";
import { textsIn } from "../rendered.js";
import { BESIDE_PANEL, drawStage, textsOnStage } from "./laboratory-stage.js";

test("the stamp of a stale read leaves the lease in sight", ({ lab }) => {
  lab.open("stale-lease", 2_520_000);
  const drawn = drawStage(lab);
  expect(drawn.scene.harm).toBeDefined();
  const { x = 0, y = 0, r = 0 } = drawn.layout.replicas[0] ?? {};
  const lowerRim = { x: x + 0.35 * r - 26, y: y + r - 10, w: 52, h: 24 };
  const lease = drawn.texts.find(({ mark }) => /lease \d/.test(mark.text));
  expect(lease && overlap(lease.box, lowerRim)).toBe(true);
  expect(lease?.mark.colour).toBe(THEME.ink);
  expect(illegible(drawn).filter((fault) => fault.includes("lease"))).toEqual([]);
  const red = drawn.inks.filter(
    ({ mark }) =>
      mark.kind === "shape" && [mark.fill, mark.stroke?.colour].includes(THEME.danger.edge),
  );
  expect(red.some(({ box }) => overlap(box, lowerRim))).toBe(true);
});

test("a client that waits shows what it waits for, and neither its last answer nor a dead leader", ({
  lab,
}) => {
  lab.open("leader-crash", 980_000);
  expect(textsOnStage(lab)).toContain("✓ k5 is v14");
  // There is no leader, and no request has an answer.
  lab.goTo(1_170_000);
  const texts = textsOnStage(lab);
  expect(texts.filter((text) => /✓ k|leader/i.test(text))).toEqual([]);
  expect(texts.some((text) => /^(Saving|Reading) k\d/.test(text))).toBe(true);
});

test("the second copy of a message is told as one", ({ lab }) => {
  lab.open("replicated-put", 620_000);
  lab.apply({ duplicate: { message: lab.simulation.messages()[0] ?? 0 } });
  const names = readMessages(lab.simulation.messages(), 100).map((it) => messageText(it));
  expect(names.filter((name) => /second copy/.test(name))).toHaveLength(1);
});

test("the laboratory draws the harm in every layout, and only once it has occurred", ({ lab }) => {
  lab.open("ignores-older-log", 800_000);
  expect(textsOnStage(lab)).not.toContain("SAVED VALUE LOST");
  lab.goTo(3_000_000);
  for (const [layout, own] of [
    ["rows", "entry 2"],
    ["disk", "Memory"],
    ["regions", "Region 1"],
    ["ring", "election timer"],
  ] as const) {
    lab.controller.showAs(layout);
    expect(textsOnStage(lab), layout).toEqual(
      expect.arrayContaining(["SAVED VALUE LOST", "no x = 1", "saved", own]),
    );
  }
});

test(
  "a question keeps its message on the stage once it is answered",
  withLearner((learner) => {
    const { controller, guide } = learner;
    learner.open("lesson-3.8.3");
    const { lesson, at } = learner.state;
    const answers = lesson.steps[at]?.task?.guess?.answers ?? [];
    guide.choose(answers.findIndex(({ say }) => say === "No"));
    learner.watch();
    expect(textsIn(learner.column, "p.yes")).toHaveLength(1);
    const { run, frame } = controller.shown;
    const parts = stepParts(controller.state.guide);
    const picture =
      run &&
      frame &&
      new StepLink(controller).describe(controller, run, frame, { parts, reducedMotion: true });
    const drawn = picture && draw("question", BESIDE_PANEL, parts, picture.scene, picture.look);
    expect(drawn?.texts.map(({ mark }) => mark.text).join(" ")).toContain("Do you have");
  }),
);
