/** The page of `cargo xtask serve` at its first start, while only the player is built. */
import { writeFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { createServer, type ServerHook } from "vite";
import { laterModules } from "../../packaging/serve/later-modules.mjs";
import { expect, ready, test } from "../cluster.js";
import { use } from "../menus.mjs";
import { link, run } from "../own/workbench.js";

// The development server has a port of its own.
test.use({ baseURL: "http://127.0.0.1", freshContext: true });

const notice = (page: Page) => page.getByText("still building");

/** The page asks again only after a pause, in which the server could have sent a module. */
async function askedTwice(page: Page): Promise<void> {
  await page.waitForResponse(/@later-modules/);
  await page.waitForResponse(/@later-modules/);
}

test("a cluster runs on the player alone, and the other features wait with a notice and need no reload", async ({
  page,
  context,
}, info) => {
  test.slow();
  const allBuilt = pathToFileURL(info.outputPath("all-built"));
  // Other tests leave pages in the page's folder, which must not confuse the server.
  writeFileSync(info.outputPath("left.html"), '<script type="module">import "absent";</script>');
  const plugin = laterModules(allBuilt);
  const server = await createServer({
    root: fileURLToPath(new URL("../..", import.meta.url)),
    cacheDir: info.outputPath("cache"),
    logLevel: "warn",
    server: { port: 0 },
    // The site's own instance of the plugin finds the real modules, which other tests are using. This one answers first.
    plugins: [
      {
        name: "answers-first",
        configureServer: { order: "pre", handler: plugin.configureServer as ServerHook },
      },
    ],
  });
  const modules = new Set<string | undefined>();
  context.on("response", (response) => modules.add(/\/pkg\/([a-z]+)/.exec(response.url())?.[1]));
  const loads: string[] = [];
  page.on("request", (request) => request.isNavigationRequest() && loads.push(request.url()));
  try {
    await server.listen();
    const site = server.resolvedUrls?.local[0];
    await page.goto(`${site}#laboratory`);
    await ready(page.locator("raft-cluster"));
    // The panels, and the code that opens files, need no later module.
    await page.evaluate(() =>
      Promise.all(["raft-help", "raft-course"].map((name) => customElements.whenDefined(name))),
    );
    await askedTwice(page);
    await expect(notice(page)).toBeHidden();
    await use(page, "Plots");
    await expect(notice(page)).toBeInViewport();
    await page.evaluate(() => location.assign("#own"));
    const example = await context.newPage();
    await example.goto(`${site}examples/store/`, { waitUntil: "commit" });
    await expect(notice(example)).toBeVisible();
    await example.close();
    await askedTwice(page);
    expect(modules).toEqual(new Set([undefined, "player"]));

    writeFileSync(allBuilt, "");
    await expect(notice(page)).toBeHidden();
    await link(page, "Go to the stages").click();
    expect(await run(page)).toMatch(/Line \d+: .*does not handle/);
    await page.evaluate(() => location.assign("#laboratory"));
    await expect(page.locator("raft-plots canvas").first()).toBeVisible();
    expect(loads).toHaveLength(1);

    await test.step("the example's nodes start in the development server", async () => {
      await page.goto(`${site}examples/store`);
      await expect(page.getByRole("img")).toHaveAccessibleName(/R\d follower/);
    });
  } finally {
    // The server does not close while a request waits.
    writeFileSync(allBuilt, "");
    await page.close();
    await server.close();
  }
});
