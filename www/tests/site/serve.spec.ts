/** The development server, as `cargo xtask serve` starts it for the first time. */
import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { createServer } from "vite";
import { answer } from "../../packaging/serve/plugin.mjs";
import { expect, ready, test } from "../cluster.js";
import { use } from "../menus.mjs";
import { link, run } from "../own/workbench.js";

test(
  "the page loads once, also when its later parts need more packages",
  { tag: "@all" },
  async ({ browser }, { outputDir }) => {
    // Other tests leave pages in the page's folder, which must not confuse the server.
    mkdirSync(outputDir, { recursive: true });
    writeFileSync(`${outputDir}/left.html`, '<script type="module">import "absent";</script>');
    const server = await createServer({
      root: fileURLToPath(new URL("../..", import.meta.url)),
      cacheDir: `${outputDir}/cache`,
      logLevel: "warn",
      server: { port: 0 },
    });
    const page = await browser.newPage();
    try {
      await server.listen();
      const loads: string[] = [];
      page.on("request", (request) => request.isNavigationRequest() && loads.push(request.url()));
      const errors: Error[] = [];
      page.on("pageerror", (error) => errors.push(error));

      const address = `${server.resolvedUrls?.local[0]}#laboratory`;
      await page.goto(address);
      await ready(page.locator("raft-cluster"));
      await use(page, "Plots");
      await expect(page.locator("raft-plots canvas").first()).toBeVisible();
      await page.goto(address.replace("#laboratory", "#own"));
      await link(page, "Go to the stages").click();
      expect(await run(page)).toMatch(/Line \d+: .*does not handle/);

      expect(loads).toHaveLength(1);
      expect(errors).toEqual([]);
    } finally {
      await page.close();
      await server.close();
    }
  },
);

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
