// The manual spells its recipes out, so that they can be read unbuilt. This keeps them equal to the sites here.

import assert from "node:assert/strict";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

export function checkRecipes(folder) {
  const flat = (text) => text.replaceAll(/\s+/g, " ").trim();
  const files = readdirSync(folder, { recursive: true }).map((name) => join(folder, name));
  const sites = files.filter((file) => statSync(file).isFile()).map((file) => flat(sourceOf(file)));
  const blocksIn = (page, heading) => {
    const text = readFileSync(join(folder, "../../docs/src", page), "utf8");
    // A section ends at the next heading of its own level.
    const [level] = heading.split(" ");
    const section = text.split(`\n${heading}\n`)[1]?.split(`\n${level} `)[0] ?? "";
    const found = [...section.matchAll(/^(`{3,})\w+$(.*?)^\1$/gms)].map(([, , code]) => flat(code));
    assert.ok(found.length > 0, `${page} has no code under ${heading}`);
    return found;
  };
  const recipes = [
    "### mdBook",
    "### VitePress",
    "### React",
    "## Drawn in the browser",
    "### Canvas",
    "### Jupyter",
  ];
  const blocks = [
    ...recipes.flatMap((heading) => blocksIn("publishing.md", heading)),
    ...blocksIn("cluster.md", "## Two tags"),
    ...blocksIn("cluster.md", "## In an mdBook"),
    ...blocksIn("notes.md", "## Make a book"),
    ...blocksIn("element.md", "## Messages"),
  ];
  assert.deepEqual(
    blocks.filter((code) => !sites.some((site) => site.includes(code))),
    [],
    "no site has these recipes",
  );
}

function sourceOf(file) {
  const text = readFileSync(file, "utf8");
  return file.endsWith(".ipynb")
    ? JSON.parse(text)
        .cells.flatMap(({ source }) => source)
        .join("")
    : text;
}
