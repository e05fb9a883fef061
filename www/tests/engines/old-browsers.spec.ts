/** The versions that the manual and the pages name, and the styles that Safari ignores. */
import { readdirSync, readFileSync } from "node:fs";
import words from "../../../src/text/en/browsers.json" with { type: "json" };
import { expect, test } from "../cluster.js";

const ROOT = new URL("../../../", import.meta.url);
const read = (path: string) => readFileSync(new URL(path, ROOT), "utf8");

test("the manual and the pages name the same versions", () => {
  const versions = words.too_old.slice(words.too_old.indexOf("Chrome"));
  for (const file of [
    "docs/src/browsers.md",
    "www/packaging/embed.html",
    "www/packaging/viewer.html",
  ]) {
    expect(read(file), file).toContain(versions);
  }
});

test("no style has a declaration that Safari ignores", () => {
  const IGNORED = [
    // Before 26.2, the shorthand takes only the kind of line.
    /text-decoration: [\w-]+ [^;]+;/g,
    // Safari knows only the prefixed name.
    /(?<!-)user-select: (\w+);(?!\s*-webkit-user-select: \1;)/g,
  ];
  const found = readdirSync(new URL("www/src", ROOT), { recursive: true, encoding: "utf8" })
    .filter((file) => /\.(ts|css)$/.test(file))
    .flatMap((file) => {
      const source = read(`www/src/${file}`);
      return IGNORED.flatMap((pattern) => source.match(pattern) ?? []).map(
        (text) => `${file}: ${text}`,
      );
    });
  expect(found).toEqual([]);
});
