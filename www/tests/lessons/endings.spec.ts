/** The two endings of each lesson are true and legible. The simulator and the painters run in Node. */
import { expect, test } from "@playwright/test";
import harm from "../../../src/text/en/harm.json" with { type: "json" };
import type { Goal, Lesson } from "../../pkg/raftarium.js";
import { translated } from "../../src/base/text/say.js";
import { endingsAt, endUsOf } from "../../src/features/guide/endings/ending.js";
import { drawPanel, panelText } from "../../src/features/guide/endings/panel.js";
import { goOn, inCopy, outcome } from "../../src/model/world/copies.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { inkOf, isText } from "../geometry/ink.js";
import { illegible } from "../geometry/legibility.js";
import { loadCore, sceneNow } from "../geometry/moments.js";
import { inBothLanguages, THEME } from "../geometry/pictures.js";
import { DEJAVU } from "../geometry/ruler.js";
import { CHAPTERS } from "./lesson-files.js";

const BAD_ENDINGS = [
  "Replicas disagree. R3: applied x = 2; R2: applied x = 1. You were told that x = 1 was saved.",
  "Two leaders. R2: leader of term 1; R1: leader of term 1; R3: voted for R1 and R2.",
  "Saved value lost. R3: new leader has no x = 1; R1: committed x = 1. You were told that x = 1 was saved.",
  "Replicas disagree. R1: applied x = 2; R2: applied x = 1. You were told that x = 1 was saved.",
  "Saved value lost. R5: new leader has no x = 1; R1: committed x = 1. You were told that x = 1 was saved.",
  "R3: Candidate, term 4. No leader",
  "Leader deposed",
  "Saved value lost. R2: new leader has no x = 1; R1: committed x = 1. You were told that x = 1 was saved.",
  "Applied twice. R1: applied again x = 1; R1: applied x = 1. You were told that x = 2 was saved.",
  "Stale read. R1: read returned x = 1; R2: already saved x = 2.",
  "Replicas disagree. R2: applied x = 2; R1: applied x = 1. You were told that x = 1 was saved.",
];

const PAIRS = CHAPTERS.flatMap((chapter) =>
  (chapter.endings ?? []).map((endings) => ({ chapter, endings })),
);
const RUNS = PAIRS.flatMap(({ chapter, endings }) =>
  (["off", "on"] as const).map((side, at) => {
    const part = chapter.parts[endings[side] - 1] as Lesson;
    const endUs = endings.until_us?.[side] ?? part.steps.at(-1)?.at_us ?? 0;
    return {
      part,
      endUs,
      causes: endings.causes[side],
      endingAt: (us: number) => endingsAt(chapter, endings, us)[at],
    };
  }),
);

test.beforeAll(loadCore);

test("each run without its rule ends in its harm, beside a run without any", () => {
  expect(PAIRS).toHaveLength(BAD_ENDINGS.length);
  for (const [at, { chapter, endings }] of PAIRS.entries()) {
    const [off, on] = endingsAt(chapter, endings, endUsOf(chapter, endings)).map(panelText);
    expect.soft(off).toMatch(new RegExp(`^Rule off.*${BAD_ENDINGS[at]}$`));
    expect.soft(on).toMatch(new RegExp(`^Rule on.*${endings.good}$`));
  }
});

test("each pair has its own headline, and only the run without the rule has a wrong step", () => {
  const titles = PAIRS.map(
    ({ chapter, endings }) => (chapter.parts[endings.on - 1] as Lesson).steps.at(-1)?.title,
  );
  expect(new Set(titles).size).toBe(PAIRS.length);
  for (const { causes } of PAIRS.map(({ endings }) => endings)) {
    expect([causes.off, causes.on].map((own) => own.some(({ wrong }) => wrong))).toEqual([
      true,
      false,
    ]);
  }
});

test("every cause holds at its moment, and each of its arrows is a message in flight", () => {
  for (const {
    part: { title, recording },
    causes,
    endUs,
  } of RUNS) {
    for (const { at_us, so, head, messages = [] } of causes) {
      const [goal] = outcome(recording, [so as Goal], { from_us: 0, to_us: at_us });
      expect.soft(goal?.holds && at_us <= endUs, `${title}: ${head}`).toBe(true);
      const flight = inCopy(recording, recording.seed, (world) => {
        goOn(world, at_us);
        return sceneNow(world).messages.map(({ from, to, kind }) => `${from} ${to} ${kind}`);
      });
      for (const { from, to, kind } of messages) {
        expect.soft(flight, title).toContain(`${from} ${to} ${kind}`);
      }
    }
  }
});

test("a value hangs on the entry that wrote it, halfway and at the end", () => {
  let values = 0;
  for (const {
    part: { title, recording },
    endUs,
    endingAt,
  } of RUNS) {
    inCopy(recording, recording.seed, (world) => {
      // The truth is watched, not searched for: which entries were applied when the value changed?
      const seen = world.view().replicas.map(() => ({ value: "", applied: 0, after: 0, upTo: 0 }));
      for (const untilUs of [endUs / 2, endUs]) {
        while (world.nowUs < untilUs) {
          goOn(world, Math.min(untilUs, world.nowUs + 10_000));
          for (const [at, own] of seen.entries()) {
            const value = world.store(at + 1, 2).find(({ key }) => key === "x")?.value ?? "";
            const applied = world.replica(at + 1, 0).view.last_applied;
            Object.assign(
              own,
              value === own.value
                ? { applied }
                : { value, applied, after: own.applied, upTo: applied },
            );
          }
        }
        const entries = endingAt(untilUs)?.entries ?? [];
        for (const [at, { value, after, upTo }] of seen.entries()) {
          const writers = (entries[at] ?? []).filter(({ isWriter }) => isWriter);
          expect
            .soft(
              writers.map(({ cell, index }) => [
                cell.command,
                cell.state,
                index > after && index <= upTo,
              ]),
              `${title}, R${at + 1}`,
            )
            .toEqual(value ? [[`x=${value}`, "committed", true]] : []);
          values += writers.length;
        }
      }
    });
  }
  expect(values).toBeGreaterThan(40);
});

test("only the repeated request of lesson 7 is marked as skipped", () => {
  const skipped = RUNS.flatMap(({ part, endUs, endingAt }) =>
    (endingAt(endUs)?.entries ?? [])
      .flat()
      .flatMap(({ index, isSkipped }) => (isSkipped ? [`${part.title}, entry ${index}`] : [])),
  );
  expect(skipped).toEqual(Array(3).fill("With the rule: sessions, entry 4"));
});

test("both runs of the stale read have x = 2 in the same entry", () => {
  const indices = PAIRS.filter(({ endings }) => endings.good === "No stale read").flatMap(
    ({ chapter, endings }) =>
      endingsAt(chapter, endings, endUsOf(chapter, endings)).map(
        ({ entries }) => entries?.[1]?.[0]?.index,
      ),
  );
  expect(indices).toEqual([5, 5]);
});

test(
  "every ending is legible on a phone and a desktop, with its causes above the harm",
  inBothLanguages(() => {
    for (const { part, endUs, endingAt, causes } of RUNS) {
      const ending = endingAt(endUs);
      for (const [w, h] of [
        [328, 380],
        [470, 370],
        [600, 510],
      ] as const) {
        const brush = new SketchBrush(DEJAVU, THEME);
        if (ending) {
          drawPanel(brush, { x: 0, y: 0, w, h }, ending);
        }
        const sketch = brush.sketch(w, h);
        // A torn “saved” is struck out on purpose.
        const inks = inkOf(sketch).filter((ink) => !isText(ink) || ink.mark.text !== harm.saved);
        expect.soft(illegible({ sketch, inks }), `${part.title} at ${w}`).toEqual([]);
        const upper = inks
          .filter(isText)
          .filter(({ box }) => box.y < h / 3)
          .map(({ mark }) => mark.text);
        expect(upper).toEqual(expect.arrayContaining(causes.map(({ head }) => translated(head))));
      }
    }
  }),
);
