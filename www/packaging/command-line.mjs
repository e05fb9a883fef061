#!/usr/bin/env node
// The npm package's command. Each subcommand has a wasm module of its own, which only it loads.

import { readFileSync } from "node:fs";
import process from "node:process";

const HELP = `Checks and draws Raft's stories in course notes, and grades exercises.

Usage: raftarium <COMMAND>

Commands:
  notes  Check or draw all stories and tables in course notes, also for mdBook
  grade  Grade the codes that students have handed in for an exercise

It is also a filter for pandoc: \`pandoc --filter raftarium lecture.md\`.
\`raftarium COMMAND --help\` explains a command, and \`raftarium --version\` prints the version.
The other commands need the native program; see the manual's page on installing.
`;

const words = process.argv.slice(2);
const [command] = words[0] === "help" ? words.slice(1) : words;
// pandoc passes only the name of its output format.
const isFilter =
  words.length === 1 && "PANDOC_VERSION" in process.env && "PANDOC_READER_OPTIONS" in process.env;

if (isFilter || command === "notes") {
  const { runNotes } = await import("./adapters.js");
  process.exitCode = runNotes(words);
} else if (words.includes("--version") || words.includes("-V")) {
  const { version } = JSON.parse(readFileSync(new URL("package.json", import.meta.url), "utf8"));
  console.log(`raftarium ${version}`);
} else if (words.includes("grade")) {
  // The options of `grade` may come before its name.
  await import("./grade.mjs");
} else if (words[0] === "help" || words.includes("--help") || words.includes("-h")) {
  process.stdout.write(HELP);
} else {
  process.stderr.write(`raftarium: this package has only \`notes\` and \`grade\`\n\n${HELP}`);
  process.exitCode = 2;
}
