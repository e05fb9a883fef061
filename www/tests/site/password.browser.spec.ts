/** A class opens its protected pages by a link that holds the password. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test as base, call, expect, ready } from "../cluster.js";

const LOGIN = "class:spring";
const FILES: Record<string, string> = {
  "/a.json": '{"title": "Mine"}',
  "/notes.html": `<!doctype html><meta charset="utf-8">
    <script type="module" src="raftarium-light.js"></script>
    <raft-cluster src="gone.json" lang="zh-Hans"></raft-cluster>
    <raft-cluster src="a.json" paused></raft-cluster>`,
};

/** `site` is the address, with the login, of a server that has the site and `FILES`. */
const test = base.extend<{ site: string }>({
  site: async ({ baseURL, complaints }, use) => {
    const server = createServer(async ({ url = "", headers }, response) => {
      if (headers.authorization !== `Basic ${btoa(LOGIN)}`) {
        response.writeHead(401, { "www-authenticate": 'Basic realm="notes"' }).end();
      } else if (url in FILES || url === "/gone.json") {
        response.writeHead(url in FILES ? 200 : 404).end(FILES[url]);
      } else {
        const answer = await fetch(new URL(`.${url}`, baseURL));
        const type = answer.headers.get("content-type") ?? "";
        response.writeHead(answer.status, { "content-type": type }).end(await answer.bytes());
      }
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    await use(`http://${LOGIN}@127.0.0.1:${(server.address() as AddressInfo).port}/`);
    server.close().closeAllConnections();
    expect(complaints.splice(0).filter((it) => it.startsWith("threw"))).toEqual([]);
  },
});
test.use({ freshContext: true });

test("a link with a password opens a class's pages", async ({ page, site }) => {
  await test.step("a figure's file and its translation arrive, and no message has the password", async () => {
    await page.goto(`${site}notes.html`);
    const clusters = page.locator("raft-cluster");
    const alert = clusters.first().getByRole("alert");
    await expect(alert).toContainText("gone.json");
    await expect(alert).not.toContainText("spring");
    await expect(alert).toContainText(/\p{Script=Han}.*404/u);
    await ready(clusters.last());
    expect(await call(clusters.last(), (it) => it.simulation?.scenario().title)).toBe("Mine");
  });

  await test.step("the site keeps the run and the language in its address, and its links lack the password", async () => {
    await page.goto(`${site}?lang=zh-Hans#laboratory`);
    const cluster = page.locator("raft-cluster");
    await ready(cluster);
    await expect(page).toHaveURL(/#run\./);
    await expect(page.locator("header").first()).toContainText(/\p{Script=Han}{3}/u);
    await expect(page.locator("html")).toHaveAttribute("lang", "zh-Hans");
    await page.locator(".language select").selectOption("en", { force: true });
    await expect(page).toHaveURL(/lang=en/);
    expect(await call(cluster, ({ controller }) => controller.state.linkBase)).not.toContain(
      "spring",
    );
  });
});
