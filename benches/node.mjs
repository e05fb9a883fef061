// Measures puts per second through three `Node`s in JavaScript, beside the same loop in Rust (benches/node.rs).
// It also prints the peaks of memory and of stored bytes after 100,000 and after 1,000,000 puts.
//
//     cargo xtask build && node --expose-gc benches/node.mjs [--against FOLDER]
//
// FOLDER is the www/dist of another build, which is then measured in place of Rust. The two loops take turns, and
// the rates are medians. Machines differ, so compare only the ratio.

import assert from "node:assert";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { mock } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";

const CLIENTS = 64;
const KEYS = 1_000;
const ROUNDS = 3;
const IDS = [0, 1, 2];

const root = fileURLToPath(new URL("..", import.meta.url));
const { against } = parseArgs({ options: { against: { type: "string" } } }).values;

/** Loads `raftarium/core` from a built site. @param {string} site */
async function load(site) {
  /** @type {typeof import("../www/src/app/embed/core.js")} */
  const { Node, ready } = await import(pathToFileURL(join(site, "core.js")).href);
  // The package does not export its memory.
  const instantiate = mock.method(WebAssembly, "instantiate").mock;
  await ready(readFileSync(join(site, "raftarium_bg.wasm")));
  const { instance } = await instantiate.calls[0]?.result;
  instantiate.restore();
  const memory = /** @type {WebAssembly.Memory} */ (instance.exports.memory);
  return { Node, memory };
}

function inRust() {
  const bench = "bench --quiet --package raftarium-raft --bench node".split(" ");
  return Number(execFileSync("cargo", bench, { cwd: root, encoding: "utf8" }));
}

/**
 * Returns the puts per second, and a row of sizes for each of the two marks.
 *
 * @param {Awaited<ReturnType<typeof load>>} core
 */
function inJavaScript({ Node, memory }) {
  const nodes = IDS.map((id) => new Node({ cluster: "bench", id, voters: IDS, seed: 1 }));
  const disks = IDS.map(() => ({ records: /** @type {Uint8Array[]} */ ([]), bytes: 0 }));
  let storedBytesMax = 0;

  /**
   * Persists writes and delivers messages until all nodes are idle. Returns the number of puts that
   * were answered.
   */
  function settle() {
    let written = 0;
    for (let isBusy = true; isBusy; ) {
      isBusy = false;
      for (const id of IDS) {
        const write = nodes[id].takeWrite();
        if (!write) continue;
        isBusy = true;
        if (write.replaces) disks[id] = { records: [], bytes: 0 };
        disks[id].records.push(write.bytes);
        disks[id].bytes += write.bytes.length;
        storedBytesMax = Math.max(storedBytesMax, disks[id].bytes);
        const { messages, replies } = nodes[id].confirmWrite();
        for (const { to, bytes } of messages) nodes[to].receive(bytes);
        for (const { status } of replies) written += Number(status === "ok");
      }
    }
    return written;
  }

  while (nodes[0].leader === null) {
    for (const node of nodes) node.tick();
    settle();
  }
  const leader = nodes[nodes[0].leader];
  let [sequence, ms] = [0, 0];
  const sizes = [100_000, 1_000_000].map((puts) => {
    const began = performance.now();
    while (sequence < puts) {
      for (let client = 0; client < CLIENTS; client += 1) {
        sequence += 1;
        leader.request({ type: "put", key: `key-${sequence % KEYS}`, value: `value-${sequence}`, client, sequence });
      }
      assert.equal(settle(), CLIENTS);
    }
    ms += performance.now() - began;
    globalThis.gc?.();
    const kB = (/** @type {number} */ bytes) => Math.round(bytes / 1_000);
    return {
      puts,
      "wasm memory, peak (kB)": kB(memory.buffer.byteLength),
      "JavaScript heap (kB)": kB(process.memoryUsage().heapUsed),
      "stored by one node, peak (kB)": kB(storedBytesMax),
    };
  });
  for (const node of nodes) node.free();
  return { rate: (sequence / ms) * 1_000, sizes };
}

const core = await load(join(root, "www/dist"));
const otherCore = against && (await load(against));
const inOther = otherCore ? () => inJavaScript(otherCore).rate : inRust;
const rounds = Array.from({ length: ROUNDS }, () => ({ other: inOther(), ...inJavaScript(core) }));
const median = (/** @type {number[]} */ rates) => Math.round(rates.sort((a, b) => a - b)[ROUNDS >> 1]);
const [other, javaScript] = [median(rounds.map((round) => round.other)), median(rounds.map((round) => round.rate))];
console.log(`puts per second: ${against ?? "Rust"} ${other}, JavaScript ${javaScript}, ratio ${(javaScript / other).toFixed(2)}`);
console.table(rounds[0].sizes);
