// Runs replica.js as a process for `raftarium judge`, in lock-step or in real time. The functions
// that the replica calls are in runtime.js, which the page's workbench uses too.
const fs = require("node:fs");
const path = require("node:path");
const readline = require("node:readline");
const vm = require("node:vm");

const REPLICA = process.argv[2] ?? path.join(__dirname, "replica.js");
/** After this many records, one record with the whole state replaces them. */
const RECORDS_MAX = 1000;

// The replica has its own globals, and its promises run only when `runPromises` does.
const context = vm.createContext({}, { microtaskMode: "afterEvaluate" });
const runPromises = new vm.Script("");
const runtime = vm.runInContext(
  fs.readFileSync(path.join(__dirname, "runtime.js"), "utf8"),
  context,
  "runtime.js",
);

/**
 * Keeps the saved state as a list of records, each of which holds only what has changed. The
 * state's JSON is cut at each "[", so that a log is a piece of its own, which grows at its end.
 */
class Disk {
  #pieces = [];
  #records = RECORDS_MAX;
  #file;

  /** In lock-step the judge keeps the records, and `init` brings them. */
  constructor(init) {
    let records = init.body.disk ?? [];
    if (init.now_us === undefined && process.env.RAFTARIUM_FOLDER) {
      this.#file = path.join(process.env.RAFTARIUM_FOLDER, "state.jsonl");
      const text = fs.existsSync(this.#file) ? fs.readFileSync(this.#file, "utf8") : "";
      // A kill may have cut the last line short.
      const lines = text.split("\n").slice(0, -1);
      records = lines.map((line) => JSON.parse(line));
    }
    for (const { count, changes } of records) {
      for (const [place, kept, rest] of changes) {
        this.#pieces[place] = (this.#pieces[place] ?? "").slice(0, kept) + rest;
      }
      this.#pieces.length = count;
    }
  }

  /** Returns the state as JSON, or "" if none was saved. */
  read() {
    return this.#pieces.join("[");
  }

  /** Saves the state. Returns the lines for the judge. */
  write(json) {
    const isWhole = this.#records >= RECORDS_MAX;
    const before = isWhole ? [] : this.#pieces;
    this.#pieces = json.split("[");
    const changes = this.#pieces.flatMap((piece, place) => {
      if (piece === before[place]) return [];
      const kept = sharedLength(before[place] ?? "", piece);
      return [[place, kept, piece.slice(kept)]];
    });
    if (changes.length === 0 && before.length === this.#pieces.length) return [];
    this.#records = isWhole ? 1 : this.#records + 1;
    const record = JSON.stringify({ count: this.#pieces.length, changes });
    if (isLockStep) {
      return [`{"disk":{"${isWhole ? "replace" : "append"}":${record}}}`, '{"disk":"sync"}'];
    }
    // A killed process loses nothing that it has written. A real server would call fsync here.
    if (this.#file && isWhole) {
      fs.writeFileSync(`${this.#file}.new`, `${record}\n`);
      fs.renameSync(`${this.#file}.new`, this.#file);
    } else if (this.#file) {
      fs.appendFileSync(this.#file, `${record}\n`);
    }
    return [];
  }
}

/** Returns the length of a common prefix of two texts that does not end inside a character. */
function sharedLength(one, other) {
  let length = 0;
  for (let step = 4096; step >= 1; step /= 8) {
    const end = Math.min(one.length, other.length) - step;
    while (
      length <= end &&
      one.slice(length, length + step) === other.slice(length, length + step)
    ) {
      length += step;
    }
  }
  return /[\ud800-\udbff]/.test(one[length - 1] ?? "") ? length - 1 : length;
}

let disk;
let isLockStep = false;
let alarm;
/** The end of the last step that has begun or is waiting. */
let steps = Promise.resolve();

const realTimeUs = () => Math.round(performance.now() * 1000);

function start(init) {
  isLockStep = init.now_us !== undefined;
  disk = new Disk(init);
  init.now_us ??= realTimeUs();
  init.body.seed ??= Math.floor(Math.random() * 2 ** 32);
  const kept = disk.read();
  runtime.begin(`{"init":${JSON.stringify(init)}${kept && `,"kept":${kept}`}}`);
  // The directive shares the first line, so that errors have the line numbers of the file.
  vm.runInContext(`"use strict";${fs.readFileSync(REPLICA, "utf8")}`, context, REPLICA);
  return JSON.stringify(init);
}

/** Gives the replica one input. Then saves its state, reports it, and sends its messages. */
async function step(line) {
  if (!disk) runtime.take(start(JSON.parse(line)));
  else if (isLockStep) runtime.take(line);
  else runtime.take(JSON.stringify({ ...JSON.parse(line), now_us: realTimeUs() }));
  runPromises.runInContext(context);
  // Node.js reports unhandled rejections before this resolves, and so before any message leaves.
  await new Promise(setImmediate);
  const said = runtime.finish().split("\n");
  const output = runtime.hasSaved() ? disk.write(runtime.disk()) : [];
  if (!isLockStep) wakeAt(JSON.parse(said.pop().slice(1)).wake_us);
  print(2, linesOf(said, "#"));
  print(1, [...output, ...linesOf(said, ">")]);
}

function wakeAt(wakeUs) {
  clearTimeout(alarm);
  if (wakeUs === undefined) return;
  const tick = '{"src":"c0","body":{"type":"tick"}}';
  alarm = setTimeout(queueStep, Math.ceil((wakeUs - realTimeUs()) / 1000), tick);
}

/** The runtime marks lines of the standard output with ">", and of the standard error with "#". */
const linesOf = (said, mark) =>
  said.filter((line) => line[0] === mark).map((line) => line.slice(1));

/** Writes at once, unlike a stream: the judge must read a state report before the messages. */
function print(descriptor, lines) {
  let bytes = Buffer.from(lines.map((line) => `${line}\n`).join(""));
  while (bytes.length > 0) {
    try {
      bytes = bytes.subarray(fs.writeSync(descriptor, bytes));
    } catch (error) {
      if (error.code !== "EAGAIN") throw error;
    }
  }
}

/** Returns the lines that describe an error, with only the replica's own frames if it has any. */
function describe(error) {
  const lines = String(error?.stack ?? error).split("\n");
  const isFrame = (line) => /^\s+at /.test(line);
  const own = lines.filter((line) => isFrame(line) && line.includes(REPLICA));
  if (own.length > 0) return [String(error), ...own.slice(0, 5)];
  return lines.filter((line) => line && !isFrame(line));
}

function queueStep(line) {
  steps = steps.then(() => step(line)).catch(fail);
}

function fail(error) {
  print(2, [...linesOf(runtime.lastWords().split("\n"), "#"), ...describe(error)]);
  process.exit(1);
}

const handledLate = new WeakSet();
process.on("rejectionHandled", (promise) => handledLate.add(promise));
process.on("unhandledRejection", (error, promise) =>
  runtime.noteRejection(error, () => handledLate.has(promise)),
);
const input = readline.createInterface({ input: process.stdin });
input.on("line", queueStep).on("close", () => steps.then(() => process.exit(0)));
