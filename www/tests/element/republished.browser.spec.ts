/** A site that is published anew while a reader's browser still holds files of the old version. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { call, expect, ready, test } from "../cluster.js";

// Playwright's routes would turn the cache off, so these tests have a server of their own.
test.use({ baseURL: "http://127.0.0.1", freshContext: true });

const HEAD = '<!doctype html><link rel="icon" href="data:,">';
const PAGES: Record<string, string> = {
  script: `${HEAD}<script type="module" src="raftarium.mjs?renamed"></script>
    <raft-logs answers>a: 1\nb: 1\nc: 1</raft-logs>`,
  frame: `${HEAD}<iframe src="player.html?answers&logs=a:1%0Ab:1%0Ac:1" width="900" height="700"></iframe>`,
};

/** Serves a site like GitHub Pages: files may be cached, and each version has only its own parts. */
async function publish(site: string) {
  let version = 1;
  const server = createServer(async ({ url = "" }, response) => {
    const page = PAGES[url.slice(1)];
    const part = /\.v(\d)(?=\.js$)/;
    if (page) {
      response.writeHead(200, { "content-type": "text/html" }).end(page);
    } else if (Number(part.exec(url)?.[1] ?? version) !== version) {
      response.writeHead(404).end();
    } else {
      const file = await fetch(site + url.slice(1).replace(part, ""));
      const type = file.headers.get("content-type") ?? "";
      const bytes = Buffer.from(await file.arrayBuffer());
      response.writeHead(file.status, { "content-type": type, "cache-control": "max-age=600" });
      response.end(
        type.startsWith("text/")
          ? String(bytes).replaceAll(/(-[\w-]{8})\.js\b/g, `$1.v${version}.js`)
          : bytes,
      );
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return { address, publishAnew: () => (version += 1), close: () => server.close() };
}

for (const name of Object.keys(PAGES)) {
  test(`a ${name} whose parts are gone offers a reload, which helps`, async ({
    page,
    complaints,
  }, info) => {
    const site = await publish(info.project.use.baseURL ?? "");
    try {
      await page.goto(site.address + name);
      const table = (name === "frame" ? page.frameLocator("iframe") : page).locator("raft-logs");
      const show = table.locator(".demos button").first();
      await show.waitFor();
      site.publishAnew();
      await show.click();
      const reloaded = page.waitForEvent("framenavigated");
      await table.getByRole("button", { name: "Reload for the new version" }).click();
      await reloaded;
      await show.click();
      await expect(table.locator(".run li").first()).toBeVisible();
      expect(complaints.splice(0).filter((text) => !/404|\.v1\.js/.test(text))).toEqual([]);
    } finally {
      site.close();
    }
  });
}

test("the site offers a reload too, and keeps the reader's colours and pace", async ({
  page,
  complaints,
}, info) => {
  const site = await publish(info.project.use.baseURL ?? "");
  try {
    await page.goto(`${site.address}#learn`);
    await ready(page.locator("raft-cluster"));
    await page.locator("header summary").click();
    await page.locator("header").getByText("Dark").click();
    await page.locator("header").getByText("Faster").click();
    site.publishAnew();
    await page.getByRole("link", { name: "Laboratory", exact: true }).click();
    await page.getByRole("button", { name: "Reload for the new version" }).click();
    await expect(page.getByRole("form")).toBeVisible();
    await page.waitForFunction(() => customElements.get("raft-guide") !== undefined);
    const choices = await call(page.locator("raft-cluster"), (it) => [
      it.theme,
      it.controller.guide.haste,
    ]);
    expect(choices).toEqual(["dark", "faster"]);
    await expect(page.locator("input[value=dark]")).toBeChecked();
    expect(complaints.splice(0).filter((text) => !/404|\.v1\.js/.test(text))).toEqual([]);
  } finally {
    site.close();
  }
});
