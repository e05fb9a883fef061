/** The ten lessons and the exam, from `src/runs/lesson/chapters`. They are large, so they are loaded on demand. */
import { type Chapter, EXAM } from "./course.js";
import { type Theme, themesOf } from "./outline.js";

const files = import.meta.glob<Chapter>("../../../../../src/runs/lesson/chapters/*.json", {
  eager: true,
  import: "default",
});

export const CHAPTERS: readonly Chapter[] = Object.keys(files)
  .sort()
  .flatMap((name) => files[name] ?? []);

/** Returns the themes of the exam's questions. */
export function examThemes(): Theme[] {
  const exam = CHAPTERS[EXAM];
  return exam ? themesOf(exam) : [];
}
