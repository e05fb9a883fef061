/** The teacher's answers, in the form of the file that `raftarium grade --answers` reads. */

import type { NamedFile } from "../../cluster/ui/files/drops.js";
import { fileText } from "../../model/core/file-text.js";

export interface Answers {
  /** The title of the exercise. */
  readonly exercise?: string;
  /** The owners of each submission. A submission that names itself gets a row of its own. */
  readonly submissions: Readonly<Record<string, readonly string[]>>;
  readonly points: Readonly<Record<string, number>>;
}

/** Applies a change to the current answers. `focus` is the key of a question that gets the focus afterwards. */
export type Answer = (change: (answers: Answers) => Answers, focus?: string) => void;

export const NO_ANSWERS: Answers = { submissions: {}, points: {} };
const ANSWERS_BYTES_MAX = 1 << 18;

export function hasAnswers({ submissions, points }: Answers): boolean {
  return Object.keys({ ...submissions, ...points }).length > 0;
}

/** Sets the owners of a submission. `undefined` withdraws the answer. */
export function withOwners(answers: Answers, key: string, owners?: readonly string[]): Answers {
  const others = without(answers.submissions, [key]);
  return { ...answers, submissions: owners ? { ...others, [key]: owners } : others };
}

/** Sets the points of the student with these keys. `undefined` restores the computed points. */
export function withPoints(
  answers: Answers,
  keys: [string, ...string[]],
  points?: number,
): Answers {
  const others = without(answers.points, keys);
  return { ...answers, points: points === undefined ? others : { ...others, [keys[0]]: points } };
}

export function merged(earlier: Answers, later: Partial<Answers>): Answers {
  return {
    ...later,
    submissions: { ...earlier.submissions, ...later.submissions },
    points: { ...earlier.points, ...later.points },
  };
}

/** Returns the file of answers among some files. One in a folder is ignored, because it may be a student's. */
export async function findAnswers(files: readonly NamedFile[]) {
  for (const named of files.filter(({ name }) => /^[^/]*\.json$/i.test(name))) {
    try {
      const answers: Partial<Answers> = JSON.parse(
        await fileText(named.file.slice(0, ANSWERS_BYTES_MAX)),
      );
      if (typeof (answers.submissions ?? answers.points) === "object") {
        return { named, answers };
      }
    } catch {
      // The file is a submission, and is listed as one.
    }
  }
  return undefined;
}

function without<T>(record: Readonly<Record<string, T>>, keys: readonly string[]) {
  return Object.fromEntries(Object.entries(record).filter(([key]) => !keys.includes(key)));
}
