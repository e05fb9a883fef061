/** The scenes and pictures of stories, without a browser. */
import { readdirSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { performStory } from "../../pkg/raftarium.js";
import { worded } from "../../src/base/text/say.js";
import { translatedExample } from "../../src/features/authoring/story/editor/captions.js";
import { describe, paintLogs, paintTraffic } from "../../src/features/authoring/story/paint.js";
import { planStory } from "../../src/features/authoring/story/plan.js";
import { eventMs, frameOf } from "../../src/features/authoring/story/scenes.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { inkOf, isText } from "../geometry/ink.js";
import { illegible } from "../geometry/legibility.js";
import { THEME } from "../geometry/pictures.js";
import { DEJAVU } from "../geometry/ruler.js";
import { CHINESE, inLanguage, PSEUDO, strayEnglish } from "../languages.js";
import { example, FAULTS, LONG_NAMES, LONGEST, perform } from "./stories.js";

const WIDTHS = [328, 700];

/** Draws the ends of the last steps. */
function draw(text: string, width: number) {
  const { story, steps } = perform(text);
  const plan = planStory(new SketchBrush(DEJAVU, THEME), width, story);
  return steps.slice(-5).map((step) => {
    const [brush, frame] = [new SketchBrush(DEJAVU, THEME), frameOf(step, step.events.length)];
    paintLogs(brush, plan, frame.moment);
    paintTraffic(brush, plan, frame);
    const sketch = brush.sketch(width, plan.layout.height);
    const inks = inkOf(sketch);
    return { sketch, inks, texts: inks.filter(isText).map(({ mark }) => mark.text) };
  });
}

function legibleTexts(text: string, width: number): string[] {
  return draw(text, width).flatMap((drawn) => {
    expect(illegible(drawn, /Frankfurt/), `${width} px`).toEqual([]);
    return drawn.texts;
  });
}

for (const [name, text, shown] of [
  ["a bug", example("forgotten-vote"), [/^TWO LEADERS$/]],
  ["faults", FAULTS, [/^Client$/, /lost/, /^x = 1$/, /^c is cut off$/]],
  ["long names", LONG_NAMES, [/^São Paulo$/, /500$/, /502$/]],
  ["200 steps", LONGEST, [/^i$/, /^99$/]],
] as const) {
  test(`a story with ${name} is legible, and shows its subject`, () => {
    for (const width of WIDTHS) {
      const texts = legibleTexts(text, width);
      // A phone has shorter forms of the others.
      for (const wanted of width < 700 ? shown.slice(0, 2) : shown) {
        expect(texts).toContainEqual(expect.stringMatching(wanted));
      }
    }
  });

  test(`a story with ${name} is legible in Chinese`, () =>
    inLanguage(CHINESE, () => {
      for (const width of WIDTHS) {
        legibleTexts(text, width);
      }
    }));
}

test("the examples have no English outside the catalogue", () =>
  inLanguage(PSEUDO, () => {
    const files = readdirSync(new URL("../../../src/story/examples", import.meta.url));
    const examples = files.map((file) => example(file.replace(".txt", "")));
    const others = [
      FAULTS.replaceAll(/^>.*/gm, ">"),
      "no-op: yes\na: 1\nb: ?\na wins\na sends to b",
    ];
    const texts = [...examples, ...others].flatMap((source) => {
      const text = translatedExample(source, examples);
      const { story, steps } = perform(text);
      const events = steps.flatMap((step) => step.events);
      return [
        /^#.*/.exec(text)?.[0],
        performStory(text, true).error?.text,
        ...story.doubts,
        ...story.rules.map((rule) => rule.text),
        ...steps.flatMap(({ caption, waiting, end }) => [caption, ...waiting, describe(end, true)]),
        ...events.flatMap(({ sentences, harm, messages }) => [
          ...sentences,
          harm?.text,
          ...messages.map(({ label }) => label),
        ]),
        ...draw(text, 700).flatMap((drawn) => drawn.texts),
      ];
    });
    // A command is shown as its author wrote it.
    const said = texts.map((text = "") => worded(text).replaceAll("get x", ""));
    expect(strayEnglish(said.join("\n"))).toEqual([]);
  }));

test("an author's captions stay, even if an example has the same words", () =>
  inLanguage(PSEUDO, () => {
    const examples = ["one-command", "split-vote"].map(example);
    const own = "> S1 is elected.";
    for (const text of [`replicas: S1\n${own}`, examples[1] + own]) {
      expect(translatedExample(text, examples)).toContain(own);
    }
    expect(translatedExample(example("one-command"), examples)).not.toContain(own);
  }));

test("a delayed message waits halfway through later steps, and changes a log only when it arrives", () => {
  const { steps } = perform(FAULTS);
  const frames = steps.slice(1).map((step) => frameOf(step, 0.5));
  expect(frames.map(({ messages }) => messages)).toMatchObject([
    [{ to: 2, share: 0.5, isHeld: true }],
    [
      { to: 2, share: 0.5, isHeld: true },
      { to: 3, isLost: true },
    ],
    [{ to: 2, share: 0.75, isHeld: false }],
    [],
  ]);
  expect(frames.map(({ moment }) => moment.scene.replicas[1]?.log?.last)).toEqual([0, 0, 0, 1]);
});

test("a snapshot replaces its entries, and a rejection marks its index", () => {
  expect(perform(FAULTS).steps.at(-1)?.end.scene.replicas[0]?.log).toMatchObject({
    last: 1,
    snapshot: 1,
    entries: [],
  });
  const { steps } = perform("a: 1 1\nb: 1\na wins\na sends to b once");
  expect(steps.flatMap((step) => frameOf(step, step.events.length).rejected)).toEqual([
    { id: 2, first: 2, last: 2 },
  ]);
});

test("a step of many events plays for eight seconds", () => {
  const { steps } = perform(
    `replicas: a b\n${"a crashes\na restarts\n".repeat(20)}> Again and again.`,
  );
  expect(steps.map((step) => Math.round(eventMs(step) * step.events.length))).toEqual([8000]);
});
