// Writes the checksums for `integrity` attributes, and prints the files' sizes.
//
//     node packaging/archives/seal.mjs FOLDER FILE...
//
// The site serves the npm archive under a name without its version, so that archive is listed under
// both names.

import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { argv } from "node:process";
import { gzipSync } from "node:zlib";

const [folder = "", ...files] = argv.slice(2);
let sums = "";
for (const file of files) {
  const bytes = readFileSync(join(folder, file));
  const sum = createHash("sha384").update(bytes).digest("base64");
  for (const name of file.endsWith(".tgz") ? [file, "raftarium.tgz"] : [file]) {
    sums += `sha384-${sum}  ${name}\n`;
  }
  const packed = gzipSync(bytes, { level: 9 }).length;
  console.log(
    `  ${file}: ${bytes.length.toLocaleString("en")} bytes, ${packed.toLocaleString("en")} as gzip`,
  );
}
writeFileSync(join(folder, "checksums.txt"), sums);
