// Writes the checksums for `integrity` attributes, and prints the files' sizes.
//
//     node packaging/archives/seal.mjs FOLDER FILE...
//
// The site serves three downloads both with and without the version in their names, so these are
// listed twice.

import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { argv } from "node:process";
import { gzipSync } from "node:zlib";

const { version } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url)));
const DOWNLOADS = ["html", "js", "tgz"].map((type) => [
  `raftarium.${type}`,
  `raftarium-${version}.${type}`,
]);

const [folder = "", ...files] = argv.slice(2);
let sums = "";
for (const file of files) {
  const bytes = readFileSync(join(folder, file));
  const sum = createHash("sha384").update(bytes).digest("base64");
  for (const name of DOWNLOADS.find((names) => names.includes(file)) ?? [file]) {
    sums += `sha384-${sum}  ${name}\n`;
  }
  const packed = gzipSync(bytes, { level: 9 }).length;
  console.log(
    `  ${file}: ${bytes.length.toLocaleString("en")} bytes, ${packed.toLocaleString("en")} as gzip`,
  );
}
writeFileSync(join(folder, "checksums.txt"), sums);
