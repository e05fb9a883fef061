/** The pictures and options of stories, without a browser. */

import { readdirSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { performStory, takeOverStory } from "../../pkg/raftarium.js";
import { ENGLISH } from "../../src/base/text/language.js";
import { worded } from "../../src/base/text/say.js";
import { translatedExample } from "../../src/features/authoring/story/editor/captions.js";
import { DEFAULT_OPTIONS, optionsOf } from "../../src/features/authoring/story/options.js";
import { screenOf, svgFileOf } from "../../src/features/authoring/story/pictures.js";
import { changedRules } from "../../src/features/authoring/story/take-over.js";
import { THEME } from "../geometry/pictures.js";
import { CHINESE, inLanguage, PSEUDO, strayEnglish } from "../languages.js";
import { EVERY_CASE, seeds } from "../wide.js";
import { illegibleIn, textsIn } from "./lettering.js";
import { example, FAULTS, LONG_NAMES, perform, randomStory } from "./stories.js";

function screen(text: string, width = 760) {
  perform(text);
  return screenOf(text, false, { width }, THEME);
}

const lettersIn = (markup = "") => textsIn(markup).map(({ text }) => text);

async function expectLegible(text: string): Promise<void> {
  for (const language of [ENGLISH, CHINESE]) {
    await inLanguage(language, () => {
      for (const width of [360, 760]) {
        const { steps, legend } = screen(text, width);
        const all = [
          ...steps.map(({ picture }) => picture),
          legend,
          svgFileOf(text, false, { width }),
        ];
        expect(all.flatMap(illegibleIn), `${language.code}, ${width} px\n${text}`).toEqual([]);
      }
    });
  }
}

test("no text of a story overlaps or is clipped, on screen or in a file", async () => {
  const crowded =
    '<svg viewBox="0 0 30 20" font-size="11"><text y="12">ab</text><text x="9" y="12">WWW</text></svg>';
  expect(illegibleIn(crowded)).toEqual(["WWW is clipped", "WWW covers ab"]);
  for (const text of [FAULTS, LONG_NAMES, example("forgotten-vote")]) {
    await expectLegible(text);
  }
});

for (const seed of seeds(EVERY_CASE ? 4 : 1, 1)) {
  test(`no text of a random story overlaps or is clipped, seed ${seed}`, { tag: "@wide" }, () =>
    expectLegible(randomStory(seed)),
  );
}

test("a finished step keeps its RPCs and its refusal, and an election has no empty logs", () => {
  const { steps } = screen(
    "A: 1 1\nB: 1 1\nC: 1\nA wins\nput x=1 at A\nA sends to all, once\n> C refuses",
  );
  expect(lettersIn(steps.at(-1)?.picture).join(" ")).toMatch(
    /RequestVote.*AppendEntries.*no entry 2/,
  );
  const election = screen("replicas: A B C\nA wins\n> A leads.");
  expect(
    Number(/"columns" viewBox="0 0 (\d+)/.exec(election.steps[0]?.picture ?? "")?.[1]),
  ).toBeGreaterThan(600);
  expect(election.legend).not.toContain("committed");
});

test("the first line gives the options, and a bad value is ignored with a warning", () => {
  perform(FAULTS);
  expect(optionsOf("# hide=legend,commits\n", 1).hide.commits).toBe(true);
  expect(optionsOf("A: 1\nB: 1\nmark A", 1)).toMatchObject({
    view: "logs",
    hide: { commits: true },
  });
  expect(optionsOf("# range=2-9 width=12cm view=logs theme=dark step=3\n", 5)).toEqual({
    ...DEFAULT_OPTIONS,
    range: [2, 5],
    width: 454,
    view: "logs",
    theme: "dark",
    step: 3,
    answers: false,
    warnings: [],
  });
  for (const bad of "range=0 range=4-2 range=6 width=279 width=50in width=50% view=ring theme=red step=x".split(
    " ",
  )) {
    expect(optionsOf(`# ${bad}\n`, 5)).toEqual({
      ...DEFAULT_OPTIONS,
      warnings: [expect.stringContaining(bad.replace(/=.*/, ""))],
    });
  }
});

test("a live cluster names the no-op as a changed rule only if the story had none", () => {
  const rules = (text: string) =>
    changedRules(takeOverStory(text, false, perform(text).steps.length));
  expect(rules("replicas: A B\nA wins")).toContain("no-op");
  expect(rules("replicas: A B\nno-op: yes\nA wins")).not.toContain("no-op");
});

test("the examples have no English outside the catalogue", () =>
  inLanguage(PSEUDO, () => {
    const files = readdirSync(
      new URL("../../../src/extras/figures/story/examples", import.meta.url),
    );
    const examples = files.map((file) => example(file.replace(".txt", "")));
    const others = [
      FAULTS.replaceAll(/^>.*/gm, ">"),
      "no-op: yes\na: 1\nb: ?\na wins\na sends to b",
    ];
    const texts = [...examples, ...others].flatMap((source) => {
      const text = translatedExample(source, examples);
      const story = perform(text);
      const { steps } = story;
      const events = steps.flatMap((step) => step.events);
      return [
        /^#.*/.exec(text)?.[0],
        performStory(text, true).error?.text,
        ...story.doubts,
        ...story.rules.map((rule) => rule.text),
        ...steps.flatMap(({ caption, waiting }) => [caption, ...waiting]),
        ...events.flatMap(({ sentences, harm }) => [...sentences, harm?.text]),
        ...screen(text).steps.flatMap(({ picture, description }) => [
          description,
          ...lettersIn(picture),
        ]),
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
