/** The page of `cargo xtask serve` at its first start, while the judge's module is still being built. */
import { writeFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { createServer } from "vite";
import { laterJudge } from "../../packaging/later-judge.mjs";
import { expect, ready, test } from "../cluster.js";
import { use } from "../menus.mjs";
import { link, run } from "../own/workbench.js";

// The development server has a port of its own.
test.use({ baseURL: "http://127.0.0.1", freshContext: true });

test("a cluster runs before the judge is built, and no later part or package needs a reload", async ({
  page,
}, info) => {
  const fingerprint = pathToFileURL(info.outputPath("judge-is-built"));
  // Other tests leave pages in the page's folder, which must not confuse the server.
  writeFileSync(info.outputPath("left.html"), '<script type="module">import "absent";</script>');
  const server = await createServer({
    root: fileURLToPath(new URL("../..", import.meta.url)),
    cacheDir: info.outputPath("cache"),
    logLevel: "warn",
    server: { port: 0 },
    // The site's own instance of the plugin finds the real judge, which other tests are using.
    plugins: [{ ...laterJudge(fingerprint), enforce: "pre" }],
  });
  const answered: string[] = [];
  page.on("response", (response) => answered.push(response.url()));
  const loads: string[] = [];
  page.on("request", (request) => request.isNavigationRequest() && loads.push(request.url()));
  try {
    await server.listen();
    await page.goto(`${server.resolvedUrls?.local[0]}#laboratory`);
    await ready(page.locator("raft-cluster"));
    await use(page, "Plots");
    await expect(page.locator("raft-plots canvas").first()).toBeVisible();
    const requested = page.waitForRequest(/judge\/workers\.ts/);
    await page.evaluate(() => location.assign("#own"));
    const entrance = (await requested).url();
    // The page asks again only after a pause, in which the server could have sent the file.
    await page.waitForResponse(/judge-is-built/);
    await page.waitForResponse(/judge-is-built/);
    expect(answered).not.toContain(entrance);
    const notice = page.getByText("still building the judge");
    await expect(notice).toBeInViewport();

    writeFileSync(fingerprint, "");
    await expect(notice).toBeHidden();
    await link(page, "Go to the stages").click();
    expect(await run(page)).toMatch(/Line \d+: .*does not handle/);
    expect(loads).toHaveLength(1);
  } finally {
    // The server does not close while a request waits.
    writeFileSync(fingerprint, "");
    await page.close();
    await server.close();
  }
});
