/** The development server, as `cargo xtask serve` starts it for the first time. */
import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { createServer } from "vite";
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
