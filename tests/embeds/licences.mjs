// Each file that a teacher publishes names its licences, and that file is complete.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** Checks the banners of the scripts and pages in a folder. Returns the texts of the licence files that they name. */
export function licencesNamedIn(folder) {
  const names = readdirSync(folder).filter((name) => /\.(m?js|html)$/.test(name));
  assert.notEqual(names.length, 0);
  return names.map((name) => {
    const file = join(folder, name);
    const [, licences] = /MIT OR Apache-2\.0.* see (\S+)/.exec(readFileSync(file, "utf8").slice(0, 400)) ?? [];
    assert.ok(licences, `${name} has no banner`);
    return readFileSync(join(dirname(file), licences), "utf8");
  });
}

export function checkLicences(shipped) {
  const ours = ["MIT", "APACHE"].map((name) => readFileSync(new URL(`../../LICENSE-${name}`, import.meta.url), "utf8").trim());
  // The places of panics name the crates that the standard library brings along.
  const wasm = readFileSync(join(shipped, "npm/raftarium_bg.wasm"), "latin1");
  const crates = new Set(Array.from(wasm.matchAll(/\/rust\/deps\/([\w-]+?)-\d+\./g), ([, name]) => name));
  for (const text of new Set(licencesNamedIn(shipped))) {
    assert.ok(ours.every((licence) => text.includes(licence)), "our own licences are missing");
    for (const name of ["lit", "dlmalloc", ...crates]) {
      assert.ok(new RegExp(`^=+\\r?\\n${name}[ ,]`, "m").test(text), `the licence of ${name} is missing`);
    }
  }
}
