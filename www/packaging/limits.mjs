// The check of sizes against `limits.json`, for `seal.mjs` and `tests/size.mjs`.

import { readFileSync } from "node:fs";

const text = readFileSync(new URL("limits.json", import.meta.url), "utf8");

/** The limits in bytes as gzip, by name. @type {Record<string, number | undefined>} */
export const LIMITS = JSON.parse(text.replace(/^\s*\/\/.*$/gm, ""));

/** Returns the error message for a size that is over its limit. */
export function overLimit(/** @type {string} */ name) {
  return (
    `error: "${name}" is over its limit in www/packaging/limits.json. If the growth is intended, ` +
    "raise the limit and say so in the commit. Do not add a trick to save bytes."
  );
}
