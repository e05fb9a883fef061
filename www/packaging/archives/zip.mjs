// Reads folders and writes zip archives. The same files always give the same bytes.

import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { zipSync } from "fflate";

/**
 * Returns the path and the content of each file below a folder, in the order of the paths.
 *
 * @param {string} folder
 * @returns {[string, Buffer][]}
 */
export function filesIn(folder) {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => statSync(join(folder, name)).isFile())
    .map((name) => name.replaceAll(sep, "/"))
    .sort()
    .map((name) => [name, readFileSync(join(folder, name))]);
}

/**
 * Writes pairs of path and content into an archive, with fixed dates and modes.
 *
 * @param {string} archive
 * @param {[string, Buffer | string][]} entries
 * @param {Buffer} [program] The content of the one entry that is executable.
 */
export function writeZip(archive, entries, program) {
  const described = entries.map(([path, bytes]) => {
    const mode = bytes === program ? 0o100755 : 0o100644;
    return [path, [Buffer.from(bytes), { os: 3, attrs: mode << 16 }]];
  });
  writeFileSync(archive, zipSync(Object.fromEntries(described), { mtime: new Date(2000, 0, 1) }));
}
