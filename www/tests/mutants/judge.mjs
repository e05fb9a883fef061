// Judges a published solution, or a mutant of one, in this process. It uses the page's judge and `runtime.js`, but Node
// runs the code in place of the page's interpreter, which is much slower. So this is no sandbox.

import { readFileSync } from "node:fs";
import { initSync, judge, NamedTests } from "../../pkg/judge.js";
import { withCountedLoops } from "./mutate.mjs";

/** @typedef {Record<"begin" | "take" | "finish" | "keeps" | "disk", (text?: string) => string>} Runtime */

export const STAGES = [
  "store",
  "elections",
  "replication",
  "repair",
  "disk",
  "clients",
  "snapshots",
];
/** A replica loops endlessly if one input takes more iterations than this. */
const ITERATIONS_MAX = 100_000;
const HANDLERS = ["onInit", "onMessage", "onShow"];

const read = (/** @type {string} */ path) => readFileSync(new URL(path, import.meta.url));
initSync({ module: read("../../pkg/judge_bg.wasm") });
// The parameters hide the globals that the runtime changes or calls, so that each replica has its own.
const newRuntime = new Function(
  "globalThis, Math, Date",
  ...HANDLERS,
  `const runtime = ${read("../../src/features/own/judge/runtime.js")} return runtime;`,
);

export const SOLUTION = read("../../src/features/own/stages/snapshots.js").toString();

/** The replicas of a run, as `src/wasm/judge/replicas.rs` calls them. */
export class Replicas {
  /** @type {Map<number, Runtime>} */
  #running = new Map();
  /** @type {Map<number, string | undefined>} */
  #disks = new Map();
  #iterations = 0;
  #program;

  constructor(/** @type {string} */ code) {
    this.#program = new Function(
      "send, reply, disk, setTimer, clearTimer, Math, countIteration",
      `"use strict"; ${withCountedLoops(code)}\nreturn { ${HANDLERS} };`,
    );
  }

  clear() {
    this.#running.clear();
    this.#disks.clear();
  }

  hangs() {
    return this.#iterations > ITERATIONS_MAX;
  }

  keeps(/** @type {number} */ node) {
    return Boolean(this.#disks.get(node) || this.#running.get(node)?.keeps());
  }

  kill(/** @type {number} */ node) {
    this.#disks.set(node, this.#running.get(node)?.disk() ?? this.#disks.get(node));
    this.#running.delete(node);
  }

  answer(/** @type {number} */ node, /** @type {string} */ line) {
    this.#iterations = 0;
    try {
      const runtime = this.#running.get(node) ?? this.#start(node, line);
      runtime.take(line);
      return runtime.finish();
    } catch (error) {
      return `#${error}\n!`;
    }
  }

  #start(/** @type {number} */ node, /** @type {string} */ init) {
    /** @type {Record<string, unknown>} */
    const globals = {};
    const math = Object.create(Math);
    const forwards = HANDLERS.map(
      (name) =>
        (/** @type {unknown[]} */ ...given) =>
          handlers[name](...given),
    );
    /** @type {Runtime} */
    const runtime = newRuntime(globals, math, class extends Date {}, ...forwards);
    const kept = this.#disks.get(node);
    runtime.begin(`{"init":${init}${kept ? `,"kept":${kept}` : ""}}`);
    const { send, reply, disk, setTimer, clearTimer } = globals;
    const handlers = this.#program(send, reply, disk, setTimer, clearTimer, math, () => {
      this.#iterations += 1;
      if (this.hangs()) throw new RangeError("a loop is endless");
    });
    this.#running.set(node, runtime);
    return runtime;
  }
}

/** Returns the stage and the name of the first named test that fails, if any. */
export function failedTest(/** @type {Replicas} */ replicas) {
  for (const stage of STAGES) {
    const tests = new NamedTests(stage);
    try {
      while (tests.remaining() > 0) {
        if (tests.runNext(replicas)) {
          /** @type {{ name: string, status: string }[]} */
          const rows = JSON.parse(tests.rows());
          return `${stage}, ${rows.find(({ status }) => status === "failed")?.name}`;
        }
      }
    } finally {
      tests.free();
    }
  }
  return undefined;
}

/** Returns the stage and the seed of the first random run that fails, if any. */
export function failedRun(/** @type {Replicas} */ replicas, /** @type {number} */ runs) {
  for (let seed = 1; seed <= runs; seed++) {
    for (const stage of STAGES) {
      const judged = judge(replicas, seed, 0, "", stage, "verdict");
      const run = judged?.run;
      judged?.free();
      if (run && JSON.parse(run).failure) return `${stage}, seed ${seed}`;
    }
  }
  return undefined;
}
