// `cargo xtask package` runs this script. It packs the built site, so that a teacher can unpack it on any web space.
//
//     node packaging/archives/site.mjs SITE ARCHIVE

import { readFileSync } from "node:fs";
import { argv, exit } from "node:process";
import { filesIn, writeZip } from "./zip.mjs";

/** One file from each step of the build: the page, the files for other pages, the licences, and the manual. */
const REQUIRED = ["index.html", "frame.html", "LICENSE-MIT", "docs/index.html"];

const [site = "", archive = ""] = argv.slice(2);
const files = filesIn(site);
const required = [...REQUIRED, ...offeredDownloads()];
const missing = required.filter((name) => !files.some(([path]) => path === name));
if (missing.length > 0) {
  console.error(`the site in ${site} is incomplete: it has no ${missing.join(", ")}`);
  exit(1);
}
writeZip(archive, files);
console.log(`  ${archive}: ${files.length} files`);

/** Returns the files that the manual's page on installing links. */
function offeredDownloads() {
  const page = readFileSync(new URL("../../../docs/src/install.md", import.meta.url), "utf8");
  return Array.from(page.matchAll(/href="\.\.\/([^"]+)" download/g), ([, name]) => name);
}
