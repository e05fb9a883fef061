// A course that assigns Raft can publish the scripts, because only the site and the offline page hold solutions.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const STAGES = "www/src/features/own/stages";
/** The solutions that the workbench offers. */
const IN_WORKBENCH = [
  ...readdirSync(join(ROOT, STAGES)).map((name) => `${STAGES}/${name}`),
  "www/src/features/own/replicas/correct.js",
];

/** Checks the claims of “Publish your own site” in the manual's page on installing. */
export function checkSolutions(shipped) {
  const parts = readdirSync(join(shipped, "raftarium-parts")).map((name) => `raftarium-parts/${name}`);
  const scripts = ["raftarium.js", "raftarium.zh-Hans.js", "raftarium-light.js", "player.html", "frame.html", "embed.js"];
  // The single scripts hold a compressed copy of this module, in which no text can be found.
  for (const name of [...scripts, ...parts, "npm/raftarium_bg.wasm"]) {
    assert.deepEqual(solutionsIn(join(shipped, name)), [], `${name} holds a solution`);
  }
  assert.deepEqual(solutionsIn(join(shipped, "raftarium.html")), IN_WORKBENCH);
}

/** Returns the solutions of which a file has most lines. */
function solutionsIn(file) {
  const text = readFileSync(file, "utf8");
  return [...IN_WORKBENCH, "examples/replica.py"].filter((solution) => {
    // A bundler writes a solution as a string, and escapes its line breaks and quotation marks.
    const lines = readFileSync(join(ROOT, solution), "utf8")
      .split("\n")
      .map((line) => line.trim())
      .filter((line) => line.length > 30 && !/["'`$\\]/.test(line));
    return lines.filter((line) => text.includes(line)).length > lines.length / 2;
  });
}
