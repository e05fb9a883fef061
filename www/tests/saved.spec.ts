/** The files and links that earlier versions of the page saved, as far as they need no browser. `saved.ts` describes them. */
import { checkCode, exerciseLink, lessonWithSeed } from "../pkg/raftarium.js";
import { Progress } from "../src/features/guide/chapters/progress.js";
import { KeptCodes } from "../src/features/guide/exercise/kept.js";
import { solutionsIn } from "../src/features/guide/exercise/work-file.js";
import { linkedIn } from "../src/features/own/workbench/code/link.js";
import { expect } from "./cluster.js";
import { test } from "./laboratory/model.js";
import { contents, IN_FILE, IN_LINK, ofFile, saved } from "./saved.js";

test("a saved file and a saved link hold the whole progress in the lessons", () => {
  expect(ofFile(saved("progress.json"))).toEqual(IN_FILE);
  const progress = new Progress();
  expect(progress.readCode(saved("progress.link"))).toBe(true);
  expect(contents(progress)).toEqual(IN_LINK);
});

test("progress of version 0.4.0 keeps its parts, and both sittings of its shorter exam", () => {
  const questions = [...Array(22).keys()];
  const expected = {
    solved: ["2.9", "4.9", "9.6"],
    done: [2, 9],
    before: questions.map((question) => question % 2 === 0),
    after: questions.map((question) => question !== 20),
  };
  const stops = [
    { place: { chapter: 4, part: 1 }, step: 2 },
    { place: { chapter: 3, part: -1 }, step: 0 },
  ];
  expect(ofFile(saved("../0.4.0/progress.json"))).toEqual({ ...expected, stops });
  const progress = new Progress();
  expect(progress.readCode(saved("../0.4.0/progress.link"))).toBe(true);
  expect(contents(progress)).toEqual({ ...expected, stops: [] });
});

test("a saved link to a stage holds its code and its settings", async () => {
  expect(await linkedIn(saved("stage.link"))).toEqual({
    code: "// My replication, grüße ✓",
    settings: {
      nodes: 3,
      runs: 50,
      faults: "delay loss duplicate partition pause kill hold stale-leader figure-8".split(" "),
      stage: "replication",
    },
  });
});

test("an exercise keeps the link under which a student's solutions are stored", ({ lab: _ }) => {
  const file = saved("../0.9.4/catching-up/exercise.json");
  const stored = saved("../0.9.4/catching-up/exercise.link");
  expect([exerciseLink(file), exerciseLink(stored)]).toEqual([stored, stored]);
});

test("solutions that are stored under an exercise's JSON are found under today's", ({ lab: _ }) => {
  const exercise = saved("../0.9.4/catching-up/exercise.json");
  const codes = [[0, saved("../0.9.4/catching-up/exercise.code")]];
  const value = { getItem: () => JSON.stringify([{ exercise, codes }]) };
  Object.defineProperty(globalThis, "localStorage", { value, configurable: true });
  const found = [1, 2].map((seed) =>
    new KeptCodes().of(JSON.stringify(lessonWithSeed(exercise, seed))),
  );
  Reflect.deleteProperty(globalThis, "localStorage");
  expect(found).toEqual([codes, []]);
});

test("a saved file of codes holds a solution for each of its exercises", async ({ lab: _ }) => {
  const all = await solutionsIn(new Blob([saved("../0.12.0/raftarium-codes.json")]));
  const checked = ["figure-8", "client-entry"].map((name, at) => {
    const exercise = saved(`../0.12.0/${name}-exercise.link`);
    return all?.[at]?.map(([step, code]) => [step, checkCode(exercise, code)[0]?.why_not]);
  });
  expect(checked).toEqual([[[0, undefined]], [[0, undefined]]]);
});
