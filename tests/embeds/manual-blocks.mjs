// Finds the manual's code blocks, so that the checks run the programs that readers copy.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const inCheckout = (/** @type {string} */ path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** Returns the first code block of a page of the manual that contains `words`. @type {(page: string, words: string) => string} */
export function blockWith(page, words) {
  const blocks = readFileSync(inCheckout(`docs/src/${page}`), "utf8").matchAll(/```\w+\n(.*?)```/gs);
  return [...blocks].find(([, code]) => code.includes(words))?.[1] ?? assert.fail(`${page} has no block with ${words}`);
}
