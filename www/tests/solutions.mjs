// Unpacks every file that is built for publishing, and fails if one holds a solution.
//
//     node tests/solutions.mjs FOLDER… [--copy-for-github] [--control FOLDER-WITH-SOLUTIONS]

import assert from "node:assert/strict";
import { execSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { gunzipSync, gzipSync } from "node:zlib";
import { unzipSync, zipSync } from "fflate";
import xz from "xz-decompress";
import { filesIn } from "../packaging/archives/zip.mjs";

/** @typedef {[name: string, bytes: Buffer]} File */

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const IN_WORKBENCH = [
  "www/src/features/own/replicas/correct.js",
  "www/src/features/own/stages/clients.js",
  "www/src/features/own/stages/disk.js",
  "www/src/features/own/stages/elections.js",
  "www/src/features/own/stages/repair.js",
  "www/src/features/own/stages/replication.js",
  "www/src/features/own/stages/snapshots.js",
];
const ELSEWHERE = [
  "examples/course_replica.rs",
  "examples/maelstrom_node.rs",
  "examples/replica.mjs",
  "examples/replica.py",
  "src/extras/judge/tests/runs/stages/replica",
  "tests/bugs/src/node",
  "tests/commands_and_files/course_processes/flawed.py",
  "tests/commands_and_files/grading/ready.rs",
  "tests/mit/raft.go",
  "tests/saved/files/catching-up/codes.txt",
];
/** A file holds a solution if it has most of this many lines of it. */
const LINES = 9;
const MAGIC = { zip: "PK\x03\x04", gzip: "\x1f\x8b", xz: "\xfd7zXZ" };
/** The single scripts and pages hold their modules as gzip or xz, in base64. */
const PACKED = /["'`]((?:H4sI|\/Td6WFo)[^"'`]{100,})/g;

const solutions = [...IN_WORKBENCH, ...ELSEWHERE]
  .flatMap((path) => filesAt(join(ROOT, path), path))
  .map(([name, bytes]) => ({ name, lines: longestLines(bytes.toString()) }));

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { "copy-for-github": { type: "boolean" }, control: { type: "string" } },
});
const published = positionals.flatMap((folder) => filesAt(folder));
if (values["copy-for-github"]) published.push(...copyForGitHub());
assert.ok(published.length > 0, "there is nothing to search");
const findings = await search(published);
assert.deepEqual(findings, [], "published files hold solutions");
if (values.control) await checkSearch(values.control);
console.log(`  ${published.length} files hold none of the ${solutions.length} files of solutions`);

/** The search must find the solutions in a site that has them, and inside archives. */
async function checkSearch(/** @type {string} */ site) {
  const names = async (/** @type {File[]} */ files) =>
    (await search(files)).map(({ solution }) => solution);
  assert.deepEqual(await names(filesAt(site)), IN_WORKBENCH);
  const packed = gzipSync(readFileSync(join(ROOT, "examples/replica.py"))).toString("base64");
  const archive = Buffer.from(zipSync({ "script.js": Buffer.from(`"${packed}"`) }));
  assert.deepEqual(await names([["archive", archive]]), ["examples/replica.py"]);
}

async function search(/** @type {File[]} */ files) {
  const found = [];
  const seen = new Set();
  const queue = [...files];
  // This loop also visits the files that it adds.
  for (const [file, bytes] of queue) {
    const hash = createHash("sha256").update(bytes).digest("hex");
    if (seen.has(hash)) continue;
    seen.add(hash);
    queue.push(...(await unpacked([file, bytes])));
    for (const { name, lines } of solutions) {
      if (lines.filter((line) => bytes.includes(line)).length > lines.length / 2) {
        found.push({ file, solution: name });
      }
    }
  }
  return found;
}

/** Returns the files inside a file. A tar archive compresses nothing, so it stays one file. @returns {Promise<File[]>} */
async function unpacked(/** @type {File} */ [name, bytes]) {
  const text = bytes.toString("latin1");
  if (text.startsWith(MAGIC.zip)) {
    const entries = Object.entries(unzipSync(bytes));
    return entries.map(([path, entry]) => [`${name}/${path}`, Buffer.from(entry)]);
  }
  if (text.startsWith(MAGIC.gzip)) return [[name, gunzipSync(bytes)]];
  if (text.startsWith(MAGIC.xz)) {
    const stream = new xz.XzReadableStream(new Blob([Uint8Array.from(bytes)]).stream());
    return [[name, Buffer.from(await new Response(stream).arrayBuffer())]];
  }
  return [...text.matchAll(PACKED)].map(([, base64 = ""]) => [name, Buffer.from(base64, "base64")]);
}

/** Runs the first half of the manual's command, which archives the last commit. @returns {File[]} */
function copyForGitHub() {
  if (!existsSync(join(ROOT, ".git"))) {
    console.log("  The copy for GitHub is not searched, because this source came without Git.");
    return [];
  }
  const manual = readFileSync(join(ROOT, "docs/src/install.md"), "utf8");
  const command = /^git archive [^|]+/m.exec(manual)?.[0];
  assert.ok(command, "the manual has the command");
  const archive = execSync(`${command} --format=zip`, { cwd: ROOT, maxBuffer: 2 ** 30 });
  const names = Object.keys(unzipSync(archive));
  assert.ok(
    names.some((name) => name.endsWith("/stages/store.js")),
    "the copy has the starter",
  );
  return [["the copy for GitHub", archive]];
}

/** Returns a file, or the files below a folder. @returns {File[]} */
function filesAt(/** @type {string} */ path, name = path) {
  return statSync(path).isFile()
    ? [[name, readFileSync(path)]]
    : filesIn(path).map(([file, bytes]) => [`${name}/${file}`, bytes]);
}

/** Returns the longest lines of code that stay the same in a string of a bundle, and in HTML. */
function longestLines(/** @type {string} */ code) {
  const lines = code.split("\n").map((line) => line.trim());
  const plain = lines.filter((line) => /^\w[^"'`$\\<>&]*$/.test(line));
  return [...new Set(plain)].sort((a, b) => b.length - a.length).slice(0, LINES);
}
