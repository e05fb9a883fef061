/** The lessons in other languages than English. These tests run in Node. */

import { expect, test } from "@playwright/test";
import { pseudoLanguage } from "../../packaging/languages/catalogue.mjs";
import { ENGLISH, Language, withLanguage } from "../../src/base/text/language.js";
import { EXAM, placeText } from "../../src/features/guide/chapters/course.js";
import { withGuide } from "../../src/features/guide/controller.js";
import { endingsAt, endUsOf } from "../../src/features/guide/endings/ending.js";
import { panelText } from "../../src/features/guide/endings/panel.js";
import { wordMarker } from "../../src/features/guide/glossary.js";
import { solutionText } from "../../src/features/guide/moves.js";
import { examPage } from "../../src/features/guide/pages/exam.js";
import { overview } from "../../src/features/guide/pages/overview.js";
import { lessonEnd } from "../../src/features/guide/pages/rules.js";
import { feedback } from "../../src/features/guide/panel/feedback.js";
import { flawNote } from "../../src/features/guide/panel/flaw-note.js";
import { whereabouts } from "../../src/features/guide/panel/whereabouts.js";
import { piecesOf } from "../../src/features/guide/step-text.js";
import { watchText } from "../../src/features/guide/watch.js";
import { expectNoFaults } from "../geometry/pictures.js";
import { CHINESE, inLanguage, strayEnglish } from "../languages.js";
import { textIn, textsIn } from "../rendered.js";
import { EVERY_SIZE } from "../wide.js";
import { type Learner, put, withLearner } from "./learner.js";
import { CHAPTERS } from "./lesson-files.js";
import { illegibleIn, LAPTOP, PHONE, pictureOf, picturesOf } from "./lesson-sketch.js";

/** The pseudo-language with Chinese lists, whose “and” would otherwise count as English. */
const PSEUDO = new Language("en-XA", "zh-Hans").add(pseudoLanguage());
/** A small translation that stays the same when the real one is corrected. */
const SAMPLE = new Language("zh-Hans").add({
  content: {},
  sentences: {
    "stage.name_term": "任期",
    "stage.name_entry": "条目|索引",
    "stage.name_and": "和",
    "stage.name_to": "到",
    "glossary.term_forms": "任期",
    "glossary.candidate_forms": "候选人",
    "glossary.heartbeat_forms": "心跳",
    "glossary.partition_forms": "网络分区，分区",
    "glossary.committed_forms": "已提交, 提交",
    "glossary.commit_index_forms": "提交索引",
  },
});

test("names are found in Chinese, and in a sentence that fell back to English", () =>
  inLanguage(SAMPLE, () => {
    const namesIn = (text: string) =>
      piecesOf(text)
        .flatMap(({ names }) => names.map((name) => Object.values(name).join(" ")))
        .join();
    for (const text of [
      "R1 在任期 2 写入 x = 1，还有条目 3、4 和 5。",
      "让R1在任期2写入x=1和条目3到5。",
      "R1 在任期 2 把 x = 1 写入条目 3 到 5，6 个副本都有。",
      "R1 of term 2 has x = 1 in entries 3, 4 and 5.",
      "R1 of term 2 has x = 1 in entries 3 to 5.",
    ]) {
      expect.soft(namesIn(text), text).toBe("replica 1,term 2,value x=1,entry 3,entry 4,entry 5");
    }
    expect(namesIn("重发条目 12 次，每个任期 1 票。midterm 2, term2, PR1")).toBe("");
  }));

test("the glossary marks whole terms once, in Chinese and in English", () =>
  inLanguage(SAMPLE, () => {
    const termsIn = (text: string) => textsIn(wordMarker()(text), "span.word");
    expect(termsIn("网络分区后，候选人在任期内收到心跳，提交索引和任期都不变。")).toEqual([
      "网络分区",
      "候选人",
      "任期",
      "心跳",
      "提交索引",
    ]);
    expect(termsIn("预候选人上任期间，不必担心跳过部分区域。")).toEqual([]);
    expect(termsIn("A pre-candidate determines its term by a heartbeat.")).toEqual([
      "term",
      "heartbeat",
    ]);
  }));

/** Shows each step of every `stride`th part, and yields its address. */
function* everyStep(learner: Learner, stride = 1): Generator<string> {
  for (const [chapter, { parts }] of CHAPTERS.entries()) {
    for (const part of [...parts.keys()].filter((part) => (chapter + part) % stride === 0)) {
      learner.guide.school.open({ chapter, part });
      for (const step of learner.state.lesson.steps.keys()) {
        learner.guide.show(step);
        learner.drawFrame();
        yield placeText({ chapter, part }, step);
      }
    }
  }
}

/** Returns the texts beside the stage, with every hint and verdict that the step has. */
function textsOf({ controller, guide, state, column }: Learner): string[] {
  const task = state.lesson.steps[state.at]?.task;
  const misses = [...(task?.not_yet ?? []), ...guide.school.deadEndsAt(state)];
  const changes = [
    { solved: true },
    ...(task?.hints ?? []).map((_, at) => ({ hints: at + 1 })),
    ...misses.map(({ say }) => ({ notYet: say })),
    ...((task?.guess ?? task?.rule)?.answers ?? []).map(({ why }, at) => ({
      guessed: true,
      chosen: [at],
      notYet: why,
    })),
  ];
  return [
    column,
    whereabouts(withGuide(controller), state),
    flawNote(withGuide(controller), state),
    watchText(guide.school, state),
    watchText(guide.school, { ...state, phase: "moving" }),
    task && solutionText(task),
    ...changes.map((change) => feedback(guide, { ...state, ...change })),
  ].map(textIn);
}

test("no step, ending or page of the lessons has stray English", { tag: "@wide" }, () =>
  inLanguage(
    PSEUDO,
    withLearner((learner) => {
      const { school } = learner.guide;
      const stages = EVERY_SIZE ? [PHONE, LAPTOP] : [LAPTOP];
      const texts: string[] = [];
      for (const name of everyStep(learner)) {
        const drawn = picturesOf(learner, name, stages).flatMap(({ texts }) => texts);
        texts.push(...textsOf(learner), ...drawn.map(({ mark }) => mark.whole ?? mark.text));
      }
      const pages = [overview(school, ""), examPage(school, "")];
      for (const [at, chapter] of CHAPTERS.slice(0, EXAM).entries()) {
        pages.push(lessonEnd(school, at, false));
        for (const endings of chapter.endings ?? []) {
          texts.push(...endingsAt(chapter, endings, endUsOf(chapter, endings)).map(panelText));
        }
      }
      texts.push(...pages.flatMap(Object.values).map(textIn));
      expect(texts.length).toBeGreaterThan(5000);
      expect(strayEnglish(texts.join("\n"))).toEqual([]);
    }),
  ),
);

test("the pictures of the steps are legible in Chinese", { tag: "@wide" }, () =>
  inLanguage(
    CHINESE,
    withLearner((learner) => {
      const stages = EVERY_SIZE ? [PHONE, LAPTOP] : [PHONE];
      for (const name of everyStep(learner, EVERY_SIZE ? 1 : 4)) {
        expectNoFaults(picturesOf(learner, name, stages), illegibleIn);
      }
    }),
  ),
);

test("progress, codes, recordings and the subjects of pictures are the same in every language", async () => {
  const results: unknown[] = [];
  const play = withLearner((learner) => {
    const { controller, guide } = learner;
    const remarks = ["lesson-7.5", "lesson-7.9.3"].map((address) => {
      learner.open(address);
      return pictureOf(learner, PHONE).scene.facts?.remarks.map(({ end }) => end);
    });
    learner.open("lesson-7.2");
    expect(learner.play(...learner.solution).solved).toBe(true);
    const run = [learner.digest, learner.simulation.recording()];
    learner.open("exam-after.1");
    guide.choose(0);
    guide.check();
    controller.open(JSON.stringify(CHAPTERS[6]?.parts[1]));
    learner.watch();
    const { exercise, lesson } = learner.play(...learner.solution);
    expect(exercise?.code).toBeDefined();
    // This copy is now a teacher's own text.
    expect(textsIn(learner.column, "h2")).toEqual([lesson.steps[0]?.title ?? lesson.title]);
    const { progress, themes } = guide.school;
    results.push([remarks, run, exercise?.code, progress.code, progress.text, themes]);
  });
  for (const language of [ENGLISH, CHINESE, PSEUDO]) {
    await inLanguage(language, play);
    expect(results.at(-1)).toEqual(results[0]);
  }
});

test(
  "a verdict follows a change of language",
  withLearner((learner) => {
    const expectTranslated = () => {
      expect(learner.state.outcome).toBeTruthy();
      expect(strayEnglish(withLanguage(PSEUDO, () => learner.feedback))).toEqual([]);
    };
    learner.open("lesson-10.5.2");
    expect(learner.play(put("1")).notYet).toBeDefined();
    expectTranslated();
    learner.watchUntil(() => false);
    expectTranslated();
  }),
);
