/**
 * A learner's progress in the lessons and the stages, as the page of commit 210a56fe saved it in the
 * browser, in a file and in links, and a test that commit a2521d80 kept. The files are in
 * `tests/saved/files/page`. Those in `files/0.4.0` are from commit 89625447.
 */
import { readFileSync } from "node:fs";
import { Progress } from "../src/features/guide/chapters/progress.js";
import { expect } from "./cluster.js";

export const saved = (name: string) =>
  readFileSync(new URL(`../../tests/saved/files/page/${name}`, import.meta.url), "utf8").trim();

/** The progress that a link holds. Lessons and parts are counted from 0. */
export const IN_LINK = {
  solved: ["0.1", "0.6", "2.2", "9.5"],
  done: [0, 9],
  before: [true, undefined, false],
  after: [undefined, true],
  stops: [],
};
/** A file and the browser also hold the steps at which the learner stopped. */
export const IN_FILE = {
  ...IN_LINK,
  stops: [
    { place: { chapter: 2, part: 3 }, step: 1 },
    { place: { chapter: 1, part: -1 }, step: 0 },
  ],
};

export function contents(progress: Progress) {
  const lessons = [...Array(10).keys()];
  const places = lessons.flatMap((chapter) =>
    [...Array(20).keys()].map((part) => ({ chapter, part })),
  );
  return {
    solved: places.filter((place) => progress.has(place)).map((it) => `${it.chapter}.${it.part}`),
    done: lessons.filter((lesson) => progress.isDone(lesson)),
    before: [...progress.answers("before")],
    after: [...progress.answers("after")],
    stops: progress.stops,
  };
}

export function ofFile(text: string) {
  const progress = new Progress();
  expect(progress.read(text)).toBe(true);
  return contents(progress);
}
