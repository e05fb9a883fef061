#!/usr/bin/env node
// `npx ADDRESS-OF-THIS-ARCHIVE grade CODES --exercise FILE`: what the command line in Rust prints, with the core that is
// beside this file.

import { existsSync, readFileSync } from "node:fs";
import process, { argv, exit, stderr, stdout } from "node:process";
import { parseArgs } from "node:util";
import { gradeCodes, isExercise, isLink, ready } from "./core.node.js";

const USAGE = "raftarium grade CODES --exercise FILE [--csv]";

/** @returns {never} */
function fail(/** @type {string} */ why) {
  stderr.write(`raftarium: ${why}\n`);
  exit(2);
}

/** A text as people save it: in UTF-8, in UTF-16, or as spreadsheets write it. */
function read(/** @type {string} */ file) {
  let bytes = Buffer.alloc(0);
  try {
    bytes = readFileSync(file === "-" ? 0 : file);
  } catch (error) {
    fail(`${file}: ${error.code === "ENOENT" ? "there is no such file" : error.message}`);
  }
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return bytes.toString("utf16le");
  if (bytes[0] === 0xfe && bytes[1] === 0xff) {
    return bytes
      .subarray(0, bytes.length & ~1)
      .swap16()
      .toString("utf16le");
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return bytes.toString("latin1");
  }
}

function options() {
  try {
    return parseArgs({
      args: argv.slice(2),
      allowPositionals: true,
      options: { exercise: { type: "string" }, csv: { type: "boolean", default: false } },
    });
  } catch (error) {
    return fail(`${error.message}\nusage: ${USAGE}`);
  }
}

const { positionals, values } = options();
const [command, codes, ...more] = positionals;
if (command !== "grade") {
  fail(`here is only \`${USAGE}\`; for the others see "Installing the program" in the manual`);
}
const { exercise, csv } = values;
if (codes === undefined || exercise === undefined || more.length > 0) fail(`usage: ${USAGE}`);
await ready();
const isAddress = (isExercise(exercise) || isLink(exercise)) && !existsSync(exercise);
const given = isAddress ? exercise : read(exercise);
const text = read(codes);
try {
  const told = gradeCodes(text, given, false);
  stdout.write(csv ? gradeCodes(text, given, true) : told);
  const [, solved, all] = /(\d+) of (\d+) solved it\n$/.exec(told) ?? [];
  process.exitCode = solved === all ? 0 : 1;
} catch (error) {
  const file = error.path === "codes" ? codes : exercise;
  fail(`${file}: ${error.message.replace(/^codes: /, "")}`);
}
