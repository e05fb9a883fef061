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

/**
 * Puts the HTML of `server.tsx` into the site's page, which hydrates it.
 * @type {(site: string, run: import("./store.mjs").Run, vite: string) => void}
 */
export function renderOnServer(site, run, vite) {
  run(site, vite, "build", "--ssr", "server.tsx", "--outDir", "server", "--logLevel", "warn");
  const { html } = createRequire(join(site, "package.json"))("./server/server.js");
  const page = join(site, "index.html");
  writeFileSync(page, readFileSync(page, "utf8").replace("<aside>", `<aside>${html}`));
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
  await page.locator("main").getByRole("button", { name: "Put and get" }).click();
  await output.getByText("x is 1").waitFor();
  await page.getByRole("button", { name: "Change the sources" }).click();
  await output.getByText("failovr").waitFor();
  await page.locator("#wrapped").scrollIntoViewIfNeeded();
  await page.waitForFunction(() => document.querySelector("#wrapped").simulation?.scenario().title === "From a file");

  // When React hydrates a tag, it sets neither an object nor a listener.
  await page.locator("#object raft-cluster").scrollIntoViewIfNeeded();
  await page.waitForFunction(() => document.querySelector("#object raft-cluster").simulation);
  const title = await page.locator("#object raft-cluster").evaluate((it) => it.simulation.scenario().title);
  assert.equal(title, "From an object");
  await page.locator("#mistake raft-cluster").scrollIntoViewIfNeeded();
  await page.locator("#mistake > output").getByText("failovr").waitFor();
  assert.deepEqual(complaints, []);
  await page.close();
}
