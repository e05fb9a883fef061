/** The tags and the files that a README or the manual gives a host's page. */
import { readdirSync, readFileSync, statSync } from "node:fs";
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

test("each figure of the gallery has a small thumbnail in both schemes, which links to its section", () => {
  const manual = new URL("../../../docs/src/", import.meta.url);
  const gallery = readFileSync(new URL("gallery.md", manual), "utf8");
  const links = [...gallery.matchAll(/^<a href="#(.*?)"><picture>(.*)<\/picture>(.*)<\/a>$/gm)];
  const advice = "`cargo xtask pictures` draws and lists the thumbnails";
  expect(
    links.map(([, , , title]) => title),
    advice,
  ).toEqual(gallery.match(/(?<=^### ).*/gm));
  for (const [, anchor, picture = ""] of links) {
    const files = ["dark", "light"].map((scheme) => `pictures/gallery/${anchor}-${scheme}.webp`);
    expect(picture.match(/pictures[^"]+/g)).toEqual(files);
    for (const file of files) {
      expect(statSync(new URL(file, manual)).size, file).toBeLessThan(15_000);
    }
  }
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
