// `raftarium grade` for Node. This script reads the files, and the grader's wasm module grades them as
// the native program does.

import {
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  statSync,
} from "node:fs";
import { join } from "node:path";
import process, { argv, exit, stderr, stdout } from "node:process";
import { parseArgs } from "node:util";
import { decode } from "./decode.js";
import { ClassGrading, initSync, isAddress } from "./grader.js";
import { outputTo } from "./output-file.mjs";

const USAGE = `raftarium grade FILE-OR-FOLDER... --exercise FILE [--number COLUMN] [--points N --into COLUMN] [--csv | --json]`;
const HELP = `Grades the codes that students have handed in.

Usage: ${USAGE}

  FILE-OR-FOLDER   A table from a learning platform, a list with a name and a code on each line, or a
                   folder or zip archive with the students' files. "-" is the standard input.
  --exercise FILE  The exercise: its file, or the link to it.
  --number COLUMN  The column with the student numbers, by its heading or its position.
  --name COLUMN    The column with the students' names.
  --code COLUMN    The column with the codes. By default, every column with a student's code is read.
  --points N       The points for the whole exercise.
  --into COLUMN    Print the table with the points in this column. A missing column is added.
  --canvas         Print a Canvas quiz report as a file for Canvas's gradebook. --into names the assignment.
  --answers FILE   Your answers to open questions, your own points, and options. The page "For teachers" saves this file.
  --csv            Print a table as comma-separated values.
  --json           Print the results as JSON.
  --out FILE       Write the output to this file, in UTF-8.
  --force          Let the output replace a file that you have written or edited. Inputs stay protected.
  -h, --help       Print this help.
  -V, --version    Print the version.

Exit status: 0 if every student solved the exercise; 1 if one did not, or a question is open;
2 if a file or an option is bad.
`;
const CHUNK_BYTES = 1 << 16;
/** The files that were read, which the output must not replace. @type {string[]} */
const inputs = [];

/** @returns {never} */
function fail(/** @type {string} */ why) {
  stderr.write(`raftarium: ${why}\n`);
  exit(2);
}

/**
 * Returns the result of `call`. If it throws, exits with an error that names the file or option at
 * fault.
 */
function about(/** @type {string} */ file, /** @type {() => any} */ call) {
  try {
    return call();
  } catch (error) {
    const reasons = {
      ENOENT: "there is no such file",
      EACCES: "you do not have permission to read it",
      EISDIR: "this is a folder, not a file",
    };
    if (error.code === "argument" && error.path !== "codes") fail(`--${error.message}`);
    return fail(`${file}: ${reasons[error.code] ?? error.message.replace(/^codes: /, "")}`);
  }
}

/** Reads a file, but stops soon after exceeding the size that the grader accepts. */
function read(/** @type {string} */ file) {
  const descriptor = file === "-" ? 0 : openSync(file, "r");
  inputs.push(file);
  const chunks = [];
  for (let left = ClassGrading.bytesMax(file) + 1; left > 0;) {
    const chunk = Buffer.alloc(CHUNK_BYTES);
    const length = readSync(descriptor, chunk);
    if (length === 0) break;
    chunks.push(chunk.subarray(0, length));
    left -= length;
  }
  if (file !== "-") closeSync(descriptor);
  return Buffer.concat(chunks);
}

/** Adds a file, or the files in a folder in the order of their names. */
function add(/** @type {ClassGrading} */ grading, /** @type {string} */ path, inFolder = false) {
  about(path, () => {
    if (path === "-" || !statSync(path).isDirectory()) {
      grading.add(path, read(path), inFolder);
      return;
    }
    const entries = readdirSync(path, { withFileTypes: true });
    entries.sort((one, other) => Buffer.compare(Buffer.from(one.name), Buffer.from(other.name)));
    for (const entry of entries) {
      const inner = join(path, entry.name);
      // A symbolic link to a folder could lead in a circle.
      const isReadable = () =>
        entry.isDirectory() || statSync(inner, { throwIfNoEntry: false })?.isFile();
      if (!entry.name.startsWith(".") && isReadable()) {
        add(grading, inner, true);
      } else {
        // The results still name whatever is not read.
        grading.add(inner, new Uint8Array(), true);
      }
    }
  });
}

function readText(/** @type {string} */ file) {
  const cure = "save it as UTF-8, or in Excel as “CSV UTF-8”";
  return decode(read(file)) ?? fail(`${file}: this is not UTF-8 text; ${cure}`);
}

function options() {
  const text = /** @type {const} */ ({ type: "string" });
  const flag = /** @type {const} */ ({ type: "boolean" });
  try {
    return parseArgs({
      args: argv.slice(2),
      allowPositionals: true,
      options: {
        exercise: text,
        number: text,
        name: text,
        code: text,
        points: text,
        into: text,
        out: text,
        answers: text,
        canvas: flag,
        csv: flag,
        json: flag,
        force: flag,
        help: { ...flag, short: "h" },
      },
    });
  } catch (error) {
    return fail(`${error.message}\nusage: ${USAGE}`);
  }
}

function grade(
  /** @type {string[]} */ files,
  /** @type {ReturnType<typeof options>["values"]} */ values,
) {
  const { exercise, csv, json, out, force, ...choices } = values;
  if (files.length === 0 || exercise === undefined) fail(`usage: ${USAGE}`);
  if (csv && json) fail("--csv and --json can't be used together");
  if (choices.into !== undefined && (choices.points ?? choices.answers) === undefined) {
    fail("--into needs --points or --answers");
  }
  if (choices.canvas && choices.into === undefined) fail("--canvas needs --into");
  initSync({ module: readFileSync(new URL("grader_bg.wasm", import.meta.url)) });
  const isLink = isAddress(exercise) && !existsSync(exercise);
  const name = isLink && exercise.length > 60 ? `${exercise.slice(0, 60)}…` : exercise;
  const grading = about(name, () => new ClassGrading(isLink ? exercise : readText(exercise)));
  const { answers } = choices;
  if (answers !== undefined) choices.answers = about(answers, () => readText(answers));
  for (const file of files) add(grading, file);
  about(files[0], () => grading.prepare(choices));
  const reasonToKeep = (/** @type {string} */ target, /** @type {string[]} */ readAs) =>
    grading.reasonToKeep(read(target), readAs, csv === true, json === true);
  const save =
    out === undefined || out === "-"
      ? undefined
      : about(out, () => outputTo(out, inputs, force === true, reasonToKeep));
  const results = about(files[0], () => grading.finish());

  const report = results.report();
  const write = (/** @type {string} */ text) =>
    save ? about(out, () => save(text)) : stdout.write(text);
  if (json) {
    // The native program writes `null` for a missing value.
    write(`${JSON.stringify(report, (_, value) => value ?? null)}\n`);
  } else if (grading.writesGradebook(csv === true)) {
    write(results.gradebook());
    stderr.write(results.review());
  } else {
    write(csv ? results.csv() : results.text());
    if (csv) {
      stderr.write(results.remarks());
    } else if (out?.toLowerCase().endsWith(".csv")) {
      const hint = "the output is text; for a table, add --csv, or --points and --into";
      stderr.write(`raftarium: ${hint}\n`);
    }
  }
  process.exitCode = report.solved === report.students.length && results.questions() === "" ? 0 : 1;
}

// A reader such as `head` may close the pipe early.
stdout.on(
  "error",
  (error) => error.code === "EPIPE" || fail(`cannot write the output: ${error.message}`),
);
const { positionals, values } = options();
const [command, ...files] = positionals;
if (values.help || command === "help") {
  stdout.write(HELP);
} else if (command === "grade") {
  grade(files, values);
} else {
  fail(`usage: ${USAGE}`);
}
