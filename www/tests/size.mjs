// Checks the compressed sizes of the page's first load and of `raftarium.js` against
// `packaging/limits.json`. The argument is the folder of the files for embedding.
//
//     cargo xtask test size

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

const DIST = new URL("../dist/", import.meta.url);
const limitsText = readFileSync(new URL("../packaging/limits.json", import.meta.url), "utf8");
/** The limits in bytes as gzip, by name. @type {Record<string, number | undefined>} */
const LIMITS = JSON.parse(limitsText.replace(/^\s*\/\/.*$/gm, ""));

/**
 * Returns the files that the page needs at once: those that its HTML names, and their static
 * imports.
 */
function firstFiles() {
  const page = readFileSync(new URL("index.html", DIST), "utf8");
  const files = [...page.matchAll(/(?:src|href)="\.\/(assets\/[^"]+)"/g)].map((it) => it[1] ?? "");
  for (const file of files.filter((name) => name.endsWith(".js"))) {
    const text = readFileSync(new URL(file, DIST), "utf8");
    // Count only static imports, since `import("…")` loads later.
    const imported = [...text.matchAll(/(?:from|import)\s*"\.\/([^"]+\.js)"/g)];
    files.push(...imported.map((it) => `assets/${it[1]}`));
  }
  return new Set(["index.html", ...files]);
}

function gzipSize(/** @type {string | URL} */ file) {
  return gzipSync(readFileSync(file), { level: 9 }).length;
}

function check(/** @type {string} */ name, /** @type {number} */ size) {
  const limit = LIMITS[name] ?? 0;
  console.log(
    `${name}: ${size.toLocaleString("en")} bytes as gzip (at most ${limit.toLocaleString("en")})`,
  );
  if (size > limit) {
    console.error(`error: "${name}" is over its limit in www/packaging/limits.json`);
    process.exitCode = 1;
  }
}

let total = 0;
for (const file of firstFiles()) {
  const size = gzipSize(new URL(file, DIST));
  total += size;
  console.log(`  ${size.toLocaleString("en").padStart(9)} ${file}`);
}
check("first load", total);
check("raftarium.js", gzipSize(join(process.argv[2] ?? "", "raftarium.js")));
