// Checks the compressed sizes of seven first visits, `raftarium.js` and `raftarium/node` against
// `packaging/limits.json`. The argument is the folder of the files for embedding.
//
//     cargo xtask test size

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { chromium } from "@playwright/test";
import { addressOf, serveVisits, VISITS } from "./visits.mjs";

const DIST = fileURLToPath(new URL("../dist/", import.meta.url));
const limitsText = readFileSync(new URL("../packaging/limits.json", import.meta.url), "utf8");
/** The limits in bytes as gzip, by name. @type {Record<string, number | undefined>} */
const LIMITS = JSON.parse(limitsText.replace(/^\s*\/\/.*$/gm, ""));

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

const server = await serveVisits(DIST, process.argv[2]);
const browser = await chromium.launch({
  executablePath: process.env.RAFTARIUM_CHROMIUM ?? "",
  args: ["--disable-background-networking", "--disable-gpu"],
});
for (const [name, isLive] of Object.entries(VISITS)) {
  const page = await browser.newPage();
  await page.goto(server.address + addressOf(name));
  await page.waitForFunction(`Boolean(${isLive})`, undefined, { timeout: 120_000 });
  // A download that the first frames start counts too.
  await page.waitForTimeout(500);
  await page.close();
  const sent = server.sent.splice(0);
  for (const { path, bytes } of sent) {
    console.log(`  ${bytes.toLocaleString("en").padStart(9)} ${path}`);
  }
  check(
    name,
    sent.reduce((sum, { bytes }) => sum + bytes, 0),
  );
}
await browser.close();
server.close();
const script = readFileSync(join(process.argv[2] ?? "", "raftarium.js"));
check("raftarium.js", gzipSync(script, { level: 9 }).length);
const sizeOf = (/** @type {string} */ name) =>
  gzipSync(readFileSync(join(DIST, name)), { level: 9 }).length;
check("raftarium/node", sizeOf("raftarium-node.js") + sizeOf("raftarium-node_bg.wasm"));
