// Checks the store's `Node` and its examples in a folder where the npm archive is installed.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { env, execPath } from "node:process";
import { useStoreExample } from "../../www/tests/store-example.mjs";
import { blockWith, inCheckout } from "./manual-blocks.mjs";

// VitePress brings esbuild and Vue.
const ESBUILD = "../node_modules/vitepress/node_modules/.bin/esbuild";

/** @typedef {(cwd: string, program: string, ...args: string[]) => void} Run Runs a program, and throws if it fails. */

/**
 * @param {string} site
 * @param {Run} run
 */
export function checkStore(site, run) {
  const examples = join(site, "node_modules/raftarium/examples");
  const lines = readFileSync(join(examples, "store/driver.js"), "utf8").trimEnd().split("\n");
  assert.ok(lines.length <= 225, "the page's driver has at most 225 lines");
  const page = readFileSync(join(examples, "store/index.html"), "utf8");
  assert.match(page, /laboratory.*guide/);
  assert.doesNotMatch(page, /href="\.\./, "no link needs the site");
  run(site, execPath, "api.test.mjs");
  run(site, execPath, "--conditions=core", "api.test.mjs");
  run(site, execPath, "isolation.test.mjs");
  run(site, execPath, "proxy.test.mjs");
  const [timeouts] = /^const timeouts.*/m.exec(blockWith("library.md", "const timeouts")) ?? [];
  writeFileSync(join(site, "timeouts.mjs"), `export ${timeouts}`);
  run(site, execPath, "cluster.test.mjs");

  const program = blockWith("library.md", "function ask");
  assert.ok(program.trimEnd().split("\n").length <= 30, "the manual's store has at most 30 lines");
  writeFileSync(join(site, "manual.mjs"), program);
  for (const script of ["manual.mjs", bundleWithEsbuild(site, run, program), ...bundleForServer(site, run, program)]) {
    assert.equal(execFileSync(execPath, [script], { cwd: site, encoding: "utf8", timeout: 120_000 }), "ok\ntrue\n2\n");
  }
  writeFileSync(join(site, "paper.mjs"), program + blockWith("library.md", "const paper"));
  assert.match(execFileSync(execPath, ["paper.mjs"], { cwd: site, encoding: "utf8", timeout: 120_000 }), /\ncandidate\n$/);
  writeFileSync(join(site, "elect.mjs"), blockWith("../../README.md", "new Node"));
  const printed = execFileSync(execPath, ["elect.mjs"], { cwd: site, encoding: "utf8", timeout: 120_000 });
  assert.match(printed, /^Node [012] is the leader/);

  cpSync(inCheckout("examples/replica.mjs"), join(site, "replica.mjs"));
  checkTypes(site, run);

  assert.ok(env.RAFTARIUM_PROGRAM, "`cargo xtask test embeds-node` sets RAFTARIUM_PROGRAM");
  const judge = "judge --strict --lock-step --seed 1 --wait 60 --out run.html --".split(" ");
  run(site, env.RAFTARIUM_PROGRAM, ...judge, execPath, join(site, "replica.mjs"));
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
  // The recipe for esbuild also works in a page, and for the core.
  await page.evaluate((script) => import(script).then(() => {}), `${address}out/core.js`);
  assert.deepEqual(errors, []);
  await page.close();
}

/**
 * Bundles the guide's program by the manual's recipe, once for each module. Returns the path of the first bundle.
 *
 * @type {(site: string, run: Run, program: string) => string}
 */
function bundleWithEsbuild(site, run, program) {
  const main = blockWith("node.md", "ready(wasm)") + program.slice(program.indexOf("const voters"));
  writeFileSync(join(site, "main.js"), main);
  writeFileSync(join(site, "core.js"), main.replace("raftarium/node", "raftarium/core").replace("-node_bg", "_bg"));
  const [, , ...options] = blockWith("node.md", "npx esbuild").trim().split(" ");
  run(site, join(site, ESBUILD), ...options, "core.js");
  return "out/main.js";
}

/**
 * Bundles the guide's program unchanged, once for each module, into a folder without `.wasm` files. Returns the bundles' paths.
 *
 * @type {(site: string, run: Run, program: string) => string[]}
 */
function bundleForServer(site, run, program) {
  writeFileSync(join(site, "on-core.mjs"), program.replace("raftarium/node", "raftarium/core"));
  const options = ["--bundle", "--platform=node", "--format=esm", "--outdir=server"];
  run(site, join(site, ESBUILD), "manual.mjs", "on-core.mjs", ...options);
  return ["server/manual.js", "server/on-core.js"];
}

/** Compiles the package's declarations too, for a server, for a page, and with TypeScript 5.4. @type {(site: string, run: Run) => void} */
function checkTypes(site, run) {
  const tsc = inCheckout("www/node_modules/.bin/tsc");
  const olderTsc = inCheckout("www/node_modules/@custom-elements-manifest/analyzer/node_modules/typescript/bin/tsc");
  const writeProject = (/** @type {string[]} */ files, /** @type {object} */ options) => {
    const compilerOptions = { strict: true, noEmit: true, target: "ES2022", skipDefaultLibCheck: true, ...options };
    writeFileSync(join(site, "tsconfig.json"), JSON.stringify({ files, compilerOptions }));
  };
  const withoutDom = { lib: ["ES2022"], types: ["node"], typeRoots: [inCheckout("www/node_modules/@types")] };
  writeProject(["api.test.mjs", "replica.mjs"], { module: "NodeNext", checkJs: true, ...withoutDom });
  run(site, tsc);
  writeProject(["types.ts"], { module: "ESNext", moduleResolution: "Bundler", types: [] });
  run(site, tsc);
  run(site, execPath, olderTsc);
}
