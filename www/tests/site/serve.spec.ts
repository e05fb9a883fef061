/** The manual under `cargo xtask serve`. */
import { mkdirSync, writeFileSync } from "node:fs";
import { answer } from "../../packaging/serve/plugin.mjs";
import { expect, test } from "../cluster.js";

test("without a build, each link of the manual leads to its text, or to the command that builds it", () => {
  const nothing = test.info().outputPath("dist");
  const pages = new Map<string, string>();
  const links = new Set(["http://site/docs/"]);
  for (const link of links) {
    const { pathname, hash } = new URL(link);
    if (!pages.has(pathname)) {
      const { status, body } = answer(pathname, nothing);
      pages.set(pathname, String(body));
      if (status !== 200 || pathname.endsWith(".html")) expect(body).toContain("cargo xtask build");
      expect(String(body)).not.toMatch(/\{\{#include|<code[^>]*>\s*<\/code>/);
      for (const [, address = ""] of String(body).matchAll(
        /<(?:a|img) [^>]*?(?:href|src)="(.*?)"/g,
      )) {
        const next = new URL(address, link);
        // Vite itself serves the page and the example.
        const isSource = /^\/(index\.html|examples\/.*)?$/.test(next.pathname);
        if (next.host === "site" && !isSource) links.add(next.href);
      }
    }
    // A fragment with a dot is a command for a live figure.
    if (hash && !hash.includes("."))
      expect(pages.get(pathname)?.includes(`id="${hash.slice(1)}"`), link).toBe(true);
  }
  expect([...pages.keys()]).toEqual(
    expect.arrayContaining(["/docs/glossary.html", "/raftarium.tgz"]),
  );
  expect(answer("/docs/absent.html", nothing).status).toBe(404);
});

test("a built book takes the place of the manual's text", () => {
  const site = test.info().outputPath("dist");
  mkdirSync(`${site}/docs`, { recursive: true });
  writeFileSync(`${site}/docs/index.html`, "the book");
  expect(String(answer("/docs/", site).body)).toBe("the book");
});

test("only a link to a built file downloads it, so that the others show the hint", () => {
  const site = test.info().outputPath("dist");
  mkdirSync(site, { recursive: true });
  writeFileSync(`${site}/raftarium.js`, "the script");
  const page = String(answer("/docs/install.html", site).body);
  const downloads = [...page.matchAll(/href="([^"]+)" download/g)].map(([, address]) => address);
  expect(new Set(downloads)).toEqual(new Set(["../raftarium.js"]));
  expect(page).toContain('href="../raftarium.tgz"');
});
