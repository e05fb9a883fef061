// Checks that the Node command replaces the same files as the native program, with the cases of its tests.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { closeSync, cpSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const TESTS = new URL("../", import.meta.url);
const CASES = JSON.parse(readFileSync(new URL("commands_and_files/command_line/outputs.json", TESTS), "utf8"));

export function guardsOutputs(/** @type {string} */ program, /** @type {string} */ folder) {
  /** Runs a line that may end with `< FILE`, and also returns the output file before and after it. */
  function run(/** @type {string} */ line, /** @type {string[]} */ ...flags) {
    const [command, input] = line.split(" < ");
    const words = [...command.split(" "), ...flags, "--exercise", "exercise.json"];
    const file = join(folder, words[words.indexOf("--out") + 1]);
    const contents = () => (existsSync(file) ? readFileSync(file, "utf8") : undefined);
    const before = contents();
    const stdin = openSync(join(folder, input ?? "empty.txt"), "r");
    const result = spawnSync("node", [program, ...words], { cwd: folder, encoding: "utf8", stdio: [stdin] });
    closeSync(stdin);
    return { ...result, before, after: contents() };
  }

  /** Yields the lines of `grade`, each with a fresh folder. */
  function* gradings(/** @type {string[]} */ lines) {
    for (const line of lines.filter((line) => line.startsWith("grade "))) {
      fill(folder);
      yield line;
    }
  }

  function assertRefused(/** @type {string} */ line, /** @type {string} */ advice, /** @type {string[]} */ ...flags) {
    const { status, stderr, before, after } = run(line, ...flags);
    assert.ok(status === 2 && stderr.trimEnd().endsWith(advice), `${line}: ${stderr}`);
    assert.equal(after, before, line);
    return stderr;
  }

  for (const line of gradings(CASES.always_refused)) {
    assertRefused(line, "give the output another name", "--force");
  }
  for (const line of gradings(CASES.refused_unless_forced)) {
    assertRefused(line, "or add --force");
    const { before, after } = run(line, "--force");
    assert.notEqual(after, before, line);
  }
  for (const line of gradings(CASES.repeatable)) {
    const { before, after } = run(line);
    assert.notEqual(after, before, line);
    const { status, stderr } = run(line);
    assert.ok(status === 0 || status === 1, `${line}: ${stderr}`);
  }
  for (const { first, line, drops, changes, writes, reports } of CASES.regraded) {
    fill(folder);
    if (first) assert.notEqual(run(first).status, 2, first);
    const marks = [drops, changes].filter(Boolean);
    if (marks.length > 0) {
      const refusal = assertRefused(line, "or add --force");
      for (const part of [...marks, "keep them"]) assert.ok(refusal.includes(part), `${line}: ${refusal}`);
    }
    const { status, after, stderr } = marks.length > 0 ? run(line, "--force") : run(line);
    assert.notEqual(status, 2, `${line}: ${stderr}`);
    if (drops) assert.ok(stderr.includes(`dropped: ${drops}`), `${line}: ${stderr}`);
    if (changes) assert.ok(stderr.includes(`replaced: ${changes}`), `${line}: ${stderr}`);
    for (const part of writes) assert.ok(after?.replaceAll(CASES.code, "CODE").includes(part), `${line}: ${after}`);
    for (const part of reports) assert.ok(stderr.includes(part), `${line}: ${stderr}`);
  }
  for (const line of gradings(CASES.printed)) {
    const { stdout, after } = run(line, "-");
    assert.equal(stdout, run(line, "out").after, line);
    assert.equal(after, undefined, line);
  }
}

function fill(/** @type {string} */ folder) {
  rmSync(folder, { recursive: true, force: true });
  for (const [name, text] of Object.entries(CASES.files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text.replaceAll("CODE", CASES.code));
  }
  for (const [name, source] of Object.entries(CASES.copies)) {
    cpSync(new URL(source, TESTS), join(folder, name));
  }
}
