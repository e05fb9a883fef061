/**
 * Evaluates the exams of a class from the students' submissions: progress files, or lists of
 * progress links.
 */
import words from "../../../../src/text/en/lessons.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import type { NamedFile } from "../../cluster/ui/files/drops.js";
import { fileText, lossyText, NotTextError } from "../../model/input/file-text.js";
import { questionsAsked, type Theme } from "../guide/chapters/outline.js";
import { type Answers, CODE, type Saved, savedAt, savedIn } from "../guide/chapters/progress.js";

export interface Person {
  readonly name: string;
  readonly before: Answers;
  readonly after: Answers;
}

export interface HandedIn {
  readonly people: readonly Person[];
  /** Files and lines that hold no progress. */
  readonly leftOut: readonly string[];
}

/**
 * The maximum file size. No class list is larger, and the limit avoids reading archives or videos.
 */
const FILE_BYTES_MAX = 4 << 20;

export async function readClass(files: readonly NamedFile[]): Promise<HandedIn> {
  const read = await Promise.all(
    files.map(async ({ name: path, file }) => {
      const name = path.replace(/^[^/]*\//, "");
      const none = { people: [], leftOut: [name] };
      if (file.size > FILE_BYTES_MAX) {
        return none;
      }
      try {
        const owner = name.replace(/[/_ -]+raftarium-progress\.json$|\.\w+$/i, "");
        const handedIn = peopleIn(await lossyText(file), owner);
        // A student's own file may have invalid bytes, but a list would lose its names.
        if (handedIn.people.length > 1 || /\.[ct]sv$/i.test(name)) {
          await fileText(file);
        }
        return handedIn.people.length > 0 ? handedIn : none;
      } catch (error) {
        return error instanceof NotTextError ? { people: [], leftOut: [error.message] } : none;
      }
    }),
  );
  return {
    people: read.flatMap(({ people }) => people),
    leftOut: read.flatMap(({ leftOut }) => leftOut),
  };
}

/**
 * Parses a progress file, or a list of progress links with one person per row and the name before
 * or after the link.
 */
export function peopleIn(text: string, name = ""): HandedIn {
  const saved = savedIn(text);
  if (saved) {
    return { people: [personOf(name || rowName(1), [saved])], leftOut: [] };
  }
  const rows = rowsOf(text).map((row, at) => ({
    links: row.match(LINK) ?? [],
    said: textOf(row.replaceAll(LINK, " ")),
    number: at + 1,
  }));
  const linked = rows.filter(({ links }) => links.length > 0);
  // If a file has only one link, the name of the file or of its folder identifies the student.
  const file = linked.length === 1 ? name : "";
  return {
    people: linked.map(({ links, said, number }) => {
      const names = [file, said].filter(Boolean).join(": ");
      return personOf(names || rowName(number), links.map(savedAt));
    }),
    leftOut: rows.flatMap(({ links, said }) => (links.length === 0 && said ? [said] : [])),
  };
}

const rowName = (number: number) => say(words.class_row, { number });

/**
 * Matches a progress link, including the URL before it and any suffix that a mail filter has added.
 */
const LINK = new RegExp(
  String.raw`(?:[a-z]{2,5}://[^\s"<>]{0,999}?)?#?(?:learn\.)?${CODE.source}(?:[&%][^\s"<>,;]*)?`,
  "g",
);

/** Splits a table into rows. A quoted cell may span several lines. */
function rowsOf(text: string): string[] {
  const cells = /(?<=^|[,;\t])"(?:[^"]|"")*"(?=[,;\t\r]|$)/gm;
  return text.replaceAll(cells, (cell) => cell.replaceAll(/\s+/g, " ")).split(/\r\n?|\n/);
}

/** Returns the readable text of a row: its cells without quotes or markup. */
function textOf(row: string): string {
  const cells = row.replaceAll(/<[/!]?[a-z][^<>@]*>|&\w+;/gi, " ").split(/[,;\t]/);
  const bare = cells.map((cell) =>
    cell.replaceAll('""', '"').replaceAll(/^[\s":|–-]+|[\s":|–-]+$/g, ""),
  );
  return bare.filter(Boolean).join(", ");
}

/**
 * Merges the given submissions of one student, so that a row with a link for each exam gets both
 * results. If two submissions answer the same question of the same exam, the later one counts.
 */
function personOf(name: string, all: readonly (Saved | undefined)[]): Person {
  const answers = (when: "before" | "after") => {
    const together: (boolean | undefined)[] = [];
    for (const saved of all) {
      for (const [question, right] of (saved?.[when] ?? []).entries()) {
        together[question] = typeof right === "boolean" ? right : together[question];
      }
    }
    return together;
  };
  return { name, before: answers("before"), after: answers("after") };
}

// --- results ---

const EXAMS = ["before", "after"] as const;
type When = (typeof EXAMS)[number];

/**
 * Returns how many of these questions were answered correctly. An unanswered question counts as
 * wrong.
 */
export function rightIn(answers: Answers, questions: readonly number[]): number {
  return questions.filter((at) => answers[at]).length;
}

export function took(person: Person, when: When): boolean {
  return person[when].some((it) => it !== undefined);
}

/** Returns how many of these questions were in a person's exam, or 0 if they did not take it. */
export function askedIn(person: Person, when: When, questions: readonly number[]): number {
  return took(person, when) ? questionsAsked(person[when], questions).length : 0;
}

/**
 * Returns the people who took both exams, since only they can show a difference. If there are none,
 * returns all people.
 */
export function compared(people: readonly Person[]): readonly Person[] {
  const both = people.filter((person) => EXAMS.every((when) => took(person, when)));
  return both.length > 0 ? both : people;
}

/**
 * Returns the percentage of correct answers to these questions, or `undefined` if no student was
 * asked them in that exam.
 */
export function percentRight(
  people: readonly Person[],
  when: When,
  questions: readonly number[],
): number | undefined {
  const asked = people.reduce((sum, person) => sum + askedIn(person, when, questions), 0);
  const right = people.reduce((sum, person) => sum + rightIn(person[when], questions), 0);
  return asked === 0 ? undefined : Math.round((100 * right) / asked);
}

/** Returns the themes, followed by one more theme that has all questions. */
export function withAll(themes: readonly Theme[]): Theme[] {
  const questions = themes.flatMap((theme) => theme.questions);
  return [...themes, { title: words.all_themes, questions }];
}

export function themesCsv(people: readonly Person[], themes: readonly Theme[]): string {
  const those = compared(people);
  const heads = [
    [words.theme, words.questions],
    [words.people_before, words.percent_before],
    [words.people_after, words.percent_after],
  ];
  const rows = withAll(themes).map(({ title, questions }) => [
    title,
    questions.length,
    ...EXAMS.flatMap((when) => [
      those.filter((person) => askedIn(person, when, questions) > 0).length,
      percentRight(those, when, questions),
    ]),
  ]);
  return csv([heads.flat(), ...rows]);
}

/**
 * Returns CSV with a row for each person: the number of answers, and the number of correct answers
 * by theme and in total.
 */
export function peopleCsv(people: readonly Person[], themes: readonly Theme[]): string {
  const all = withAll(themes);
  const heads = [
    words.person,
    words.answered_before,
    words.answered_after,
    ...all.flatMap(({ title }) => [
      say(words.theme_before, { theme: title }),
      say(words.theme_after, { theme: title }),
    ]),
  ];
  const rows = people.map((person) => [
    person.name,
    ...EXAMS.map((when) => person[when].filter((it) => it !== undefined).length),
    ...all.flatMap(({ questions }) =>
      EXAMS.map((when) =>
        askedIn(person, when, questions) > 0 ? rightIn(person[when], questions) : undefined,
      ),
    ),
  ]);
  return csv([heads, ...rows]);
}

/** Formats rows as CSV, with a byte order mark so that spreadsheets recognise UTF-8. */
function csv(rows: readonly (readonly (string | number | undefined)[])[]): string {
  return `\uFEFF${rows.map((row) => `${row.map(cell).join(",")}\r\n`).join("")}`;
}

/**
 * Formats a CSV cell. Text that begins with `=`, `+`, `-` or `@` gets an apostrophe, so that
 * spreadsheets do not run it as a formula.
 */
function cell(value: string | number | undefined): string {
  const text = String(value ?? "").replaceAll(/\p{Cc}/gu, " ");
  const safe = /^[\p{C}\p{Z}]*[=+\-@＝＋－＠]/u.test(text) ? `'${text}` : text;
  return /[",;]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
