/** Sorts the files that a teacher drops into the exercise and the students' submissions. */
import words from "../../../../src/text/en/teachers.json" with { type: "json" };
import { ClassGrading, type ExerciseIdentity } from "../../../pkg/grader.js";
import { readLesson } from "../../../pkg/raftarium.js";
import { counted, say } from "../../base/text/say.js";
import { enterCore, loadCore } from "../../base/wasm/load.js";
import type { NamedFile } from "../../cluster/ui/files/drops.js";
import { fileText, lossyText } from "../../model/input/file-text.js";
import { GRADER } from "./grader.js";

/** An exercise that can be graded. */
export interface Exercise {
  /** The text of the exercise's file, or its link. */
  readonly text: string;
  readonly title: string;
  readonly identity: ExerciseIdentity;
  /**
   * A description of the exercise: the number of tasks, and whether each student has their own
   * cluster.
   */
  readonly about: string;
}

/** The largest file that can be an exercise. */
const EXERCISE_BYTES_MAX = 4 << 20;

/** Reads an exercise from its link or from the text of its file. Throws if it can't be graded. */
export async function readExercise(given: string): Promise<Exercise> {
  await Promise.all([loadCore(), GRADER.load()]);
  const text = given.trim();
  const identity = withGrading(text, (grading) => grading.identity());
  const { title, steps, own_seed } = enterCore(() => readLesson(text));
  const graded = steps.filter(({ task }) => task && !task.guess && !task.decide);
  const tasks = counted(words.exercise_tasks, graded.length);
  const about = own_seed ? say(words.exercise_own, { tasks }) : say(words.exercise_same, { tasks });
  return { text, title, identity, about };
}

/** True if the contents of a file of answers name another exercise. */
export function isOfOtherExercise(answers: object, { text }: Exercise): boolean {
  return withGrading(text, (grading) => grading.isOfOtherExercise(JSON.stringify(answers)));
}

function withGrading<T>(exercise: string, use: (grading: ClassGrading) => T): T {
  return GRADER.enter(() => {
    const grading = new ClassGrading(exercise);
    try {
      return use(grading);
    } finally {
      grading.free();
    }
  });
}

/** Returns the text of a file that is meant as the exercise. */
export function exerciseText(file: File): Promise<string> {
  return fileText(file, EXERCISE_BYTES_MAX);
}

/**
 * Returns the dropped JSON file that is the exercise, if any. Files in a student's submission
 * folder are ignored.
 */
export async function findExercise(files: readonly NamedFile[]): Promise<NamedFile | undefined> {
  const likely = files.filter(({ name }) => name.split("/").length <= 2 && /\.json$/i.test(name));
  for (const named of likely) {
    const text = await lossyText(named.file.slice(0, EXERCISE_BYTES_MAX)).catch(() => "");
    if (text.includes('"steps"') && !named.name.includes("_assignsubmission_")) {
      return named;
    }
  }
  return undefined;
}
