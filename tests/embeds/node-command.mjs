// Checks that the npm package's `notes` and its adapters give the same bytes, files and exit status as the native program.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { env, execPath } from "node:process";

const LECTURE = fs.readFileSync(new URL("built/lecture.md", import.meta.url), "utf8");
const STORY = "replicas: A B C\nA wins\n> A 当选。\n";
const PAGE = `~~~raft-story\n${STORY}~~~\n`;
const TAG = "<raft-cluster></raft-cluster>\n";
const FILES = {
  "notes/lecture.md": LECTURE,
  "notes/第一周/选举.md": `---\nlang: zh-CN\n---\n${PAGE}\n${TAG}`,
  "notes/wide.md": Buffer.from(`\ufeff${PAGE}`, "utf16le"),
  "notes/old.html": Buffer.from("<p>café</p><raft-logs>a: 1</raft-logs>", "latin1"),
  "notes/video.bin": Buffer.alloc(200_000, "a\r\n\0"),
  "notes/node_modules/skipped.md": "~~~raft-logs\n?\n~~~\n",
  "notes/.env": "TOKEN=made-up",
  "notes/.gitignore": "*.csv\r\n/solutions/\r\n",
  "notes/grades.csv": "Ann,10",
  "notes/solutions/one.md": PAGE,
  "notes/links.md": "[Grades](grades.csv)",
  "course/lecture.md": PAGE,
  "course/old/exam.md": PAGE,
  "one.md": PAGE,
  "false.md": PAGE.replace("A wins", "A is leader"),
  "invalid.md": "~~~raft-logs\n?\n~~~\n",
  "empty.md": "",
  "study/a.md": '<raft-cluster src="sheet.json"></raft-cluster>',
  "study/sheet.json": fs.readFileSync(new URL("../worlds/lessons/majority.json", import.meta.url)),
  "edited/one.md": "My own words",
};
const LINKS = { "notes/circle": ".", "notes/broken.md": "nowhere", "notes/outside.md": "../one.md", "linked/one.md": "../false.md" };
/** The arguments of `notes`, by their exit status. They run in this order, in one folder. */
const CALLS = [
  [0, "notes --json"],
  [0, "notes --out copy"],
  [0, "notes notes/solutions notes/.env --out copy --json"],
  [0, "course --out published"],
  [0, "one.md --out notes/inner --lang zh-Hans --answers"],
  [0, "one.md --out notes/inner --layout slide --theme dark"],
  [0, "one.md --out linked --force"],
  [0, "--help"],
  [0, "--mdbook supports html"],
  [0, "study --out solved --answers"],
  [1, "study --out none"],
  [1, "false.md --out none"],
  [2, "invalid.md"],
  [2, "empty.md"],
  [2, "missing.md"],
  [2, "one.md --out edited"],
  [2, "one.md --out . --force"],
  [2, "one.md --out empty.md"],
  [2, "one.md --out copy --lang xx"],
  [2, "one.md --jsno"],
  [2, "--mdbook"],
];

/** `command` is the package's script, and `folder` is for scratch files. The program is on the `PATH`. */
export function matchesProgram(command, folder) {
  const native = filled(join(folder, "native"));
  const node = filled(join(folder, "node"));

  function compare(status, words, { input = "", variables = {} } = {}) {
    const run = (cwd, program, ...first) => {
      // Latin-1 keeps every byte.
      const how = { cwd, input: Buffer.from(input), env: { ...env, ...variables }, encoding: "latin1", maxBuffer: Infinity };
      const { status, stdout, stderr } = spawnSync(program, [...first, ...words], how);
      return { words, status, stdout, stderr, files: contentsOf(cwd) };
    };
    const expected = run(native, "raftarium");
    assert.deepEqual(run(node, execPath, command), expected);
    assert.equal(expected.status, status, `${words}: ${expected.stderr}`);
  }

  for (const [status, line] of CALLS) {
    compare(status, ["notes", ...line.split(" ")]);
  }
  for (const place of [native, node]) fs.rmSync(join(place, "course/old"), { recursive: true });
  compare(0, ["notes", "course", "--out", "published"]);
  assert.ok(!fs.existsSync(join(node, "published/old")) && !fs.existsSync(join(node, "copy/grades.csv")));
  for (const place of [native, node]) {
    execFileSync("git", ["init", "--quiet", "--template=", join(place, "course")]);
    fs.writeFileSync(join(place, "course/.gitignore"), "{term}.key");
    fs.writeFileSync(join(place, "course/{term}.key"), "R2 wins");
  }
  compare(0, ["notes", "course", "--out", "published"], { variables: { GIT_DIR: "nowhere" } });
  assert.ok(!fs.existsSync(join(node, "published/{term}.key")));
  // A sparse checkout shows that Git gets the real index for one question, and no index for the others.
  const sparse = join(folder, "sparse");
  fs.rmSync(sparse, { recursive: true, force: true });
  fs.cpSync(join(node, "course"), sparse, { recursive: true });
  execFileSync("git", ["add", "--force", "."], { cwd: sparse });
  compare(0, ["notes", sparse, "--out", "of-sparse"]);
  assert.ok(!fs.existsSync(join(node, "of-sparse/{term}.key")));
  execFileSync("git", ["update-index", "--skip-worktree", ".gitignore"], { cwd: sparse });
  fs.rmSync(join(sparse, ".gitignore"));
  compare(2, ["notes", sparse, "--out", "of-sparse"]);
  const how = { cwd: node, env: { ...env, PATH: "/nowhere" }, encoding: "utf8" };
  const withoutGit = spawnSync(execPath, [command, "notes", "course", "--out", "refused"], how);
  assert.equal(withoutGit.status, 2);
  assert.match(withoutGit.stderr, /install Git/);
  for (const renderer of ["html", "epub"]) {
    // Without this setting, only the npm package has a script to supply.
    const config = { book: { language: "zh-CN" }, preprocessor: { raftarium: { script: "/raftarium.js" } } };
    const book = { items: [{ Chapter: { path: "a.md", content: `${PAGE}\n${TAG}` } }] };
    compare(0, ["notes", "--mdbook"], { input: JSON.stringify([{ renderer, config }, book]) });
  }
  const variables = { PANDOC_VERSION: "3", PANDOC_READER_OPTIONS: "{}" };
  const blocks = [{ t: "CodeBlock", c: [["", ["raft-story"], []], STORY] }, { t: "RawBlock", c: ["html", TAG] }];
  const input = JSON.stringify({ meta: { lang: { t: "MetaString", c: "zh" } }, blocks });
  for (const format of ["html", "revealjs", "docx", "pptx"]) {
    compare(0, [format], { input, variables });
  }
  compare(2, ["html"], { input: "{", variables });
}

function filled(folder) {
  fs.rmSync(folder, { recursive: true, force: true });
  const placeFor = (name) => {
    fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
    return join(folder, name);
  };
  for (const [name, contents] of Object.entries(FILES)) fs.writeFileSync(placeFor(name), contents, { mode: 0o750 });
  for (const [name, target] of Object.entries(LINKS)) fs.symlinkSync(target, placeFor(name));
  return folder;
}

function contentsOf(path) {
  const entry = fs.lstatSync(path);
  if (entry.isSymbolicLink()) return fs.readlinkSync(path);
  if (entry.isFile()) return { mode: entry.mode, bytes: fs.readFileSync(path, "latin1") };
  return Object.fromEntries(fs.readdirSync(path).map((name) => [name, contentsOf(join(path, name))]));
}
