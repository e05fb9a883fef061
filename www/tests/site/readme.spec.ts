/** The tags and the files that a README or the manual gives a host's page. */
import { readdirSync, readFileSync } from "node:fs";
import { languageFile } from "../../packaging/languages/plugin.mjs";
import { expect, test } from "../cluster.js";

test("each cluster that a README or the manual recommends has text for a missing script", () => {
  const root = new URL("../../../", import.meta.url);
  const manual = readdirSync(new URL("docs/src", root)).map((name) => `docs/src/${name}`);
  const tags = ["README.md", "docs/README.zh-Hans.md", "www/packaging/README.md", ...manual]
    .filter((name) => name.endsWith(".md"))
    .map((name) => readFileSync(new URL(name, root), "utf8"))
    .flatMap((text) => text.match(/```html.*?```/gs) ?? [])
    .flatMap((code) => code.match(/<raft-cluster [^`]*?<\/raft-cluster>/g) ?? []);
  expect(tags).not.toEqual([]);
  expect(tags.filter((tag) => !tag.includes("<p>"))).toEqual([]);
});

test("the other scripts and styles for a host's page name their encoding, or are ASCII", () => {
  expect(languageFile("zh-Hans")[0]).toBe("\ufeff");
  for (const name of ["figure.css", "stepper.js"]) {
    const text = readFileSync(
      new URL(`../../../src/extras/figures/adapters/${name}`, import.meta.url),
      "utf8",
    );
    expect(text).not.toMatch(/\P{ASCII}/u);
  }
});
