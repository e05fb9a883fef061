// Checks the manual's recipe for React, in a folder where the npm archive is installed.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inCheckout } from "./manual-blocks.mjs";

const TSC = inCheckout("www/node_modules/.bin/tsc");

/** @type {(site: string, run: import("./store.mjs").Run) => void} */
export function checkReactRecipe(site, run) {
  run(site, TSC);
  compilesWithoutReact(site, run);

  const { resolve } = createRequire(join(site, "package.json"));
  for (const name of ["standalone.js", "LICENSE-APACHE", "LICENSE-MIT", "THIRD-PARTY-LICENCES.txt"]) {
    assert.ok(resolve(`raftarium/${name}`).endsWith(name));
  }
  const { sideEffects } = JSON.parse(readFileSync(resolve("raftarium/package.json"), "utf8"));
  assert.ok(sideEffects.includes("./standalone.js"));
}

/** The site's parent folder has React, so this project must be elsewhere. @type {typeof checkReactRecipe} */
function compilesWithoutReact(site, run) {
  const folder = mkdtempSync(join(tmpdir(), "raftarium-"));
  try {
    cpSync(join(site, "node_modules"), join(folder, "node_modules"), { recursive: true });
    writeFileSync(join(folder, "main.ts"), 'import "raftarium";\ndocument.createElement("raft-cluster").play();\n');
    run(folder, TSC, "--strict", "--noEmit", "main.ts");
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export async function usesReactRecipe({ page, complaints }) {
  const output = page.locator("main > output");
  await page.getByRole("button", { name: "Put and get" }).click();
  await output.getByText("x is 1").waitFor();
  await page.getByRole("button", { name: "Change the sources" }).click();
  await output.getByText("failovr").waitFor();
  await page.locator("#wrapped").scrollIntoViewIfNeeded();
  await page.waitForFunction(() => document.querySelector("#wrapped").simulation?.scenario().title === "From a file");
  assert.deepEqual(complaints, []);
  await page.close();
}
