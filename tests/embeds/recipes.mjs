// The manual spells its recipes out, so that they can be read unbuilt. This keeps them equal to the sites here.

import assert from "node:assert/strict";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

export function checkRecipes(folder) {
  const flat = (text) => text.replaceAll(/\s+/g, " ").trim();
  const files = readdirSync(folder, { recursive: true }).map((name) => join(folder, name));
  const sites = files.filter((file) => statSync(file).isFile()).map((file) => flat(sourceOf(file)));
  const blocksIn = (page, heading) => {
    const sections = readFileSync(join(folder, "../../docs/src", page), "utf8").split("\n## ");
    const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? "";
    const found = [...section.matchAll(/^(`{3,})\w+$(.*?)^\1$/gms)].map(([, , code]) => flat(code));
    assert.ok(found.length > 0, `${page} has no code under ${heading}`);
    return found;
  };
  const blocks = [...blocksIn("publishing.md", "Recipes"), ...["mdBook", "VitePress, VuePress and Marp"].flatMap((heading) => blocksIn("notes.md", heading)), ...blocksIn("element.md", "Messages")];
  assert.deepEqual(blocks.filter((code) => !sites.some((site) => site.includes(code))), [], "no site has these recipes");
}

function sourceOf(file) {
  const text = readFileSync(file, "utf8");
  return file.endsWith(".ipynb") ? JSON.parse(text).cells.flatMap(({ source }) => source).join("") : text;
}
