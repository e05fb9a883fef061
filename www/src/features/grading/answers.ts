/** The teacher's answers, in the form of the file that `raftarium grade --answers` reads. */

import type { ExerciseIdentity, GradingOptions } from "../../../pkg/grader.js";
import { errorText } from "../../base/wasm/errors.js";
import type { NamedFile } from "../../cluster/ui/files/drops.js";
import { fileText, lossyText } from "../../model/input/file-text.js";

export interface Answers extends ExerciseIdentity {
  /** The owners of each submission. A submission that names itself gets a row of its own. */
  readonly submissions: Readonly<Record<string, readonly string[]>>;
  readonly points: Readonly<Record<string, number>>;
}

/** The teacher's input for one exercise. */
export interface Work {
  readonly answers: Answers;
  readonly options: GradingOptions;
}

/** The contents of a file of answers. The grader checks them. */
type AnswersFile = Partial<Answers> & { readonly options?: object };

/** Applies a change to the current answers. `focus` is the key of a question that gets the focus afterwards. */
export type Answer = (change: (answers: Answers) => Answers, focus?: string) => void;

export const NO_WORK: Work = { answers: { submissions: {}, points: {} }, options: {} };
const ANSWERS_BYTES_MAX = 1 << 18;

/** True if there is something to save. The page chooses the option `canvas` by itself. */
export function hasInput({ answers, options }: Work): boolean {
  const { canvas: _, ...chosen } = options;
  return (
    Object.keys({ ...answers.submissions, ...answers.points }).length > 0 ||
    Object.values(chosen).some((value) => value !== undefined)
  );
}

export function answersText(identity: ExerciseIdentity, { answers, options }: Work): string {
  return `${JSON.stringify({ ...identity, ...answers, options }, undefined, 2)}\n`;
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

/** Returns the work with the contents of a file, which take precedence. */
export function merged({ answers, options }: Work, file: AnswersFile): Work {
  const { options: saved, ...later } = file;
  // A file that was written by hand may give the points or a column as a number.
  const entries = Object.entries(saved ?? {}).map(([name, value]) => [
    name,
    typeof value === "number" ? String(value) : value,
  ]);
  return {
    answers: {
      ...later,
      submissions: { ...answers.submissions, ...later.submissions },
      points: { ...answers.points, ...later.points },
    },
    options: { ...options, ...Object.fromEntries(entries) },
  };
}

export type FoundAnswers = NonNullable<Awaited<ReturnType<typeof findAnswers>>>;

/** Returns the file of answers among some files. One in a folder is ignored, because it may be a student's. */
export async function findAnswers(files: readonly NamedFile[]) {
  for (const named of files.filter(({ name }) => !name.includes("/"))) {
    const answers = await answersIn(named);
    if (answers) {
      return await fileText(named.file).then(
        () => ({ named, answers, problem: undefined }),
        (error) => ({ named, answers: {} as AnswersFile, problem: errorText(error) }),
      );
    }
  }
  return undefined;
}

/** Returns the files of answers that `findAnswers` ignores. */
export async function answersInFolders(files: readonly NamedFile[]): Promise<NamedFile[]> {
  const found: NamedFile[] = [];
  for (const named of files.filter(({ name }) => name.includes("/"))) {
    if (await answersIn(named)) {
      found.push(named);
    }
  }
  return found;
}

async function answersIn({ name, file }: NamedFile): Promise<AnswersFile | undefined> {
  if (!/\.json$/i.test(name)) {
    return undefined;
  }
  try {
    const answers: AnswersFile = JSON.parse(await lossyText(file.slice(0, ANSWERS_BYTES_MAX)));
    const content = answers.submissions ?? answers.points ?? (answers.exercise && answers.options);
    return typeof content === "object" ? answers : undefined;
  } catch {
    // The file is a submission, and is listed as one.
    return undefined;
  }
}

function without<T>(record: Readonly<Record<string, T>>, keys: readonly string[]) {
  return Object.fromEntries(Object.entries(record).filter(([key]) => !keys.includes(key)));
}
