/** The README's first command and its examples, as a newcomer uses them. */
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { createServer } from "vite";
import { wasmInside } from "../../packaging/plugins.mjs";
import { script } from "../../packaging/script.mjs";
import {
  choose,
  clickOnStage,
  expect,
  leaderOf,
  ready,
  replica,
  send,
  speedUp,
  test,
} from "../cluster.js";

// The development server has a port of its own.
test.use({ baseURL: "http://127.0.0.1", freshContext: true });

test(
  "the page of `cargo xtask serve` keeps a value through its leader's crash",
  { tag: "@journey" },
  async ({ page }, info) => {
    const server = await createServer({
      root: fileURLToPath(new URL("../..", import.meta.url)),
      cacheDir: info.outputPath("cache"),
      logLevel: "warn",
      // Other tests write pages into the page's folder, which must not cause a reload.
      server: { port: 0, watch: null },
    });
    try {
      await server.listen();
      await page.goto(`${server.resolvedUrls?.local[0]}#laboratory`);
      const cluster = page.locator("raft-cluster");
      await ready(cluster);
      await speedUp(cluster);
      expect(await send(cluster, "put", { key: "colour", value: "blue" })).toContain("Saved");
      const first = await leaderOf(cluster);
      await clickOnStage(cluster, first);
      await choose(cluster, "Crash");
      expect(await send(cluster, "get", { key: "colour" })).toBe("Answer: colour = blue");
      expect(await leaderOf(cluster)).not.toBe(first);

      await page.getByRole("link", { name: "Manual" }).click();
      await expect(page.getByRole("heading", { name: "Start here" })).toBeVisible();
      await page.goBack();
      await page.getByRole("link", { name: "Gallery" }).click();
      const figure = page.locator("raft-cluster").first();
      await figure.scrollIntoViewIfNeeded();
      await figure.getByRole("button", { name: "Play", exact: true }).click();
      await expect(figure.getByRole("button", { name: "Pause" })).toBeVisible();
      const status = async (path: string) => (await fetch(new URL(path, page.url()))).status;
      expect(await status("/player.html")).toBe(200);
      expect(await status("/no-such-page")).toBe(404);
    } finally {
      await page.close();
      await server.close();
    }
  },
);

test(
  "the README's tags work as typed, from a server and offline from a disk, and so do a table and an iframe",
  { tag: "@journey" },
  async ({ page }, info) => {
    const readme = readFileSync(new URL("../../../README.md", import.meta.url), "utf8");
    const examples = [...readme.matchAll(/```html\r?\n(.*?)```/gs)].map(([, tags]) => tags);
    const file = info.outputPath("notes.html");
    const logs = "<raft-logs answers><pre>S1: 5 6 7\nS2: 5 8\nS3: 5 8</pre></raft-logs>";
    writeFileSync(file, examples.join("") + logs);
    await script("src/app/embed/script.ts", "raftarium.js", "iife", [wasmInside()], info.outputDir);
    const start = readFileSync(info.outputPath("raftarium.js"), "utf8").slice(0, 300);
    expect(start).toMatch(/^\ufeff\/\*! .*THIRD-PARTY-LICENCES\.txt/);
    // This server names no charset.
    await page.route("http://127.0.0.1/*.*", (route) => {
      const name = basename(route.request().url());
      const contentType = name.endsWith(".js") ? "text/javascript" : "text/html";
      return route.fulfill({ path: info.outputPath(name), contentType });
    });
    await page.goto("/notes.html");
    expect(await page.evaluate(() => document.characterSet)).not.toBe("UTF-8");
    await expect(page.locator("raft-cluster")).toContainText("1/10×");
    await page.locator("raft-logs").scrollIntoViewIfNeeded();
    await expect(page.locator("raft-logs")).toContainText("S2 and S3 can win");

    await page.context().setOffline(true);
    await page.goto(pathToFileURL(file).href);

    const cluster = page.locator("raft-cluster");
    await ready(cluster);
    await expect(cluster).toContainText("1/10×");
    await speedUp(cluster, 1);
    await cluster.getByRole("button", { name: "Play", exact: true }).click();
    await expect(replica(cluster, /^R\d, leader/).first()).toBeAttached();

    const table = page.locator("raft-logs");
    await table.scrollIntoViewIfNeeded();
    await expect(table).toContainText("S2 and S3 can win");

    await script("src/app/embed/frame.ts", "embed.js", "iife", [], info.outputDir);
    copyFileSync(
      new URL("../../packaging/embed.html", import.meta.url),
      info.outputPath("embed.html"),
    );
    writeFileSync(file, '<iframe src="embed.html?speed=1" width="800" height="580"></iframe>');
    await page.reload();
    const framed = page.frameLocator("iframe").locator("raft-cluster");
    await expect(replica(framed, /^R\d, leader/).first()).toBeAttached();
  },
);
