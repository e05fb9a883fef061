/** Checks the tags that readers copy from our own documents. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";

test("the manual and the READMEs offer tags in the form that survives Markdown", () => {
  const root = new URL("../../../", import.meta.url);
  const manual = readdirSync(new URL("docs/src", root)).map((name) => `docs/src/${name}`);
  const tags = ["README.md", "docs/README.zh-Hans.md", "www/packaging/README.md", ...manual]
    .filter((name) => name.endsWith(".md"))
    .map((name) => readFileSync(new URL(name, root), "utf8"))
    .flatMap((text) => text.match(/<(raft-story|raft-logs)[^`]*?<\/\1>/g) ?? []);
  expect(tags).not.toEqual([]);
  expect(tags.filter((tag) => !/^<[^>]+>\n<pre>\n(.+\n)+<\/pre>\n<[^>]+>$/.test(tag))).toEqual([]);
});
