/** Tables for the tests. The core runs in Node. */
import { readFileSync } from "node:fs";
import { initSync } from "../../pkg/raftarium.js";
import { PAPER_FIGURES } from "../../src/features/authoring/logs/examples.js";
import { Given } from "../../src/features/authoring/logs/given.js";

export const SEVEN = PAPER_FIGURES[7].replace("leader", "leader, crashed");
export const TRAP = "a: 1 2 5\nb: 1 4\nc: 1 4\nd: 3\ne:";
export const FROM_TEN = "first index: 10\nS1: 3\nS2: 3 3 4\nS3: 3 3 5, leader";
export const LARGEST = Array.from({ length: 9 }, (_, row) => {
  const terms = Array.from({ length: 40 - row }, (_, column) => 90 + Math.floor(column / 4));
  return `S${row + 1}: ${terms.join(" ")}`;
}).join("\n");

export function given(text: string): Given {
  initSync({ module: readFileSync(new URL("../../pkg/raftarium_bg.wasm", import.meta.url)) });
  return new Given(text);
}
