// Checks that the npm package still has everything that `npm-package.json` and `npm-package.txt` in
// `tests/promises` list.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { execPath } from "node:process";
import { fileURLToPath } from "node:url";

/** @param {string | URL} file */
const readJson = (file) => JSON.parse(readFileSync(file, "utf8"));

/**
 * @type {{
 *   exports: string[],
 *   files: string[],
 *   bin: string[],
 *   attributes: string[],
 *   entries: Record<string, { values: string[], types: string[] }>,
 * }}
 */
const PROMISED = readJson(new URL("../promises/npm-package.json", import.meta.url));

/**
 * Throws if an export, a command, a name, a member or an attribute is missing.
 *
 * @param {string} site A folder in which the package is installed.
 * @param {string} tsc The path of TypeScript's compiler.
 * @param {(cwd: string, program: string, ...args: string[]) => void} run Runs a program, and throws if it fails.
 */
export function checkPromisedExports(site, tsc, run) {
  const { resolve } = createRequire(join(site, "package.json"));
  // `resolve` throws unless the `exports` map has the path and its file exists.
  for (const path of PROMISED.exports) resolve(`raftarium${path.slice(1)}`);
  const { bin } = readJson(resolve("raftarium/package.json"));
  for (const name of PROMISED.bin) {
    const exists = bin[name] && existsSync(join(site, "node_modules/raftarium", bin[name]));
    assert.ok(exists, `the command ${name} is missing`);
  }
  for (const name of PROMISED.files) assert.ok(existsSync(join(site, "node_modules/raftarium", name)), `${name} is missing`);
  checkPins(join(site, "node_modules/raftarium"));

  writeFileSync(join(site, "promised.mts"), program());
  const options = ["--ignoreConfig", "--strict", "--skipDefaultLibCheck", "--target", "ES2022", "promised.mts"];
  // The core has one declaration file and one module for Node, and another pair for browsers.
  run(site, tsc, ...options, "--module", "NodeNext", "--noEmit");
  run(site, tsc, ...options, "--module", "ESNext", "--moduleResolution", "Bundler", "--verbatimModuleSyntax");
  run(site, "node", "promised.mjs");
}

/**
 * Throws if the package lacks a line of `npm-package.txt`.
 *
 * @param {string} folder The package's folder.
 */
function checkPins(folder) {
  const lister = fileURLToPath(new URL("npm-interface.mjs", import.meta.url));
  const current = execFileSync(execPath, [lister, folder], { encoding: "utf8" }).split("\n");
  const text = readFileSync(new URL("../promises/npm-package.txt", import.meta.url), "utf8");
  const pins = text.split(/\r?\n/).filter((line) => line !== "" && !line.startsWith("#"));
  assert.ok(pins.length > 0);
  const gone = pins.filter((pin) => !current.includes(pin));
  assert.ok(gone.length === 0, `the npm package has lost: ${gone.join(", ")}`);
}

/** Returns a TypeScript module that compiles and runs only if the package has every promised name. */
function program() {
  const imports = Object.entries(PROMISED.entries).map(([entry, { values, types }], number) => {
    const names = [...values, ...types.map((name) => `type ${name}`)];
    return `import { ${names.map((name) => `${name} as ${name.split(" ").at(-1)}${number}`).join(", ")} } from "${entry}";`;
  });
  return `${imports.join("\n")}
    import { RaftCluster } from "raftarium";
    for (const name of ${JSON.stringify(PROMISED.attributes)}) {
      if (!RaftCluster.observedAttributes.includes(name)) throw new Error("no attribute " + name);
    }`;
}
