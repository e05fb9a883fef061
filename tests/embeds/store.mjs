// Checks the store's `Node` and its examples in a folder where the npm archive is installed.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { env, execPath } from "node:process";
import { fileURLToPath } from "node:url";
import { useStoreExample } from "../../www/tests/store-example.mjs";

const inCheckout = (/** @type {string} */ path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/**
 * @param {string} site
 * @param {(cwd: string, program: string, ...args: string[]) => void} run Runs a program, and throws if it fails.
 */
export function checkStore(site, run) {
  const examples = join(site, "node_modules/raftarium/examples");
  const lines = readFileSync(join(examples, "store/store.js"), "utf8").trimEnd().split("\n");
  assert.ok(lines.length <= 200, "the page's script has at most 200 lines");
  run(site, execPath, "api.test.mjs");
  run(site, execPath, "isolation.test.mjs");
  run(site, execPath, "--allow-natives-syntax", "--no-concurrent-recompilation", "deoptimise.test.mjs");

  const [, program = ""] = /```js\n(.*?)```/s.exec(readFileSync(inCheckout("docs/src/library.md"), "utf8")) ?? [];
  assert.ok(program.trimEnd().split("\n").length <= 30, "the manual's store has at most 30 lines");
  writeFileSync(join(site, "manual.mjs"), program);
  const printed = execFileSync(execPath, ["manual.mjs"], { cwd: site, encoding: "utf8", timeout: 120_000 });
  assert.equal(printed, "ok\ntrue\n2\n");

  cpSync(join(examples, "replica.mjs"), join(site, "replica.mjs"));
  const types = ["--types", "node", "--typeRoots", inCheckout("www/node_modules/@types")];
  const options = "--ignoreConfig --strict --skipLibCheck --allowJs --checkJs --noEmit --module NodeNext".split(" ");
  run(site, inCheckout("www/node_modules/.bin/tsc"), ...options, ...types, "api.test.mjs", "replica.mjs");

  assert.ok(env.RAFTARIUM_PROGRAM, "`cargo xtask test embeds` sets RAFTARIUM_PROGRAM");
  const judge = "judge --strict --lock-step --seed 1 --wait 60 --report run.html --".split(" ");
  run(site, env.RAFTARIUM_PROGRAM, ...judge, execPath, join(examples, "replica.mjs"));
  assert.ok(readFileSync(join(site, "run.html"), "utf8").includes('"snapshot":true'), "the run has a snapshot");
}

/**
 * @param {import("@playwright/test").Browser} browser
 * @param {string} address The address of the folder.
 * @param {string} picture The path of the screenshot.
 */
export async function checkStoreInBrowser(browser, address, picture) {
  const page = await browser.newPage();
  /** @type {Error[]} */
  const errors = [];
  page.on("pageerror", (error) => errors.push(error));
  await useStoreExample(page, `${address}node_modules/raftarium/examples/store/`);
  await page.screenshot({ path: picture });
  const status = await page.evaluate(
    (script) =>
      new Promise((resolve, reject) => {
        Object.assign(new Worker(script, { type: "module" }), { onmessage: ({ data }) => resolve(data), onerror: reject });
      }),
    `${address}worker.js`,
  );
  assert.equal(status, "ok");
  assert.deepEqual(errors, []);
  await page.close();
}
