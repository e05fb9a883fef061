/**
 * `examples/store`, and the guide's code for a page. `tests/embeds` runs the example in the npm package, and
 * `later-modules.browser.spec.ts` runs it in the development server.
 */
import type { Page } from "@playwright/test";
import type { NodeError, NodeReply } from "../../pkg/raftarium.js";
import { expect, test } from "../cluster.js";
import { guidePage } from "../store-guide.mjs";

const CHECKOUT = new URL("../../../", import.meta.url);

test.use({ freshContext: true });

/** Opens the example with a clock and a network that are three times as fast. */
async function openExample(page: Page): Promise<void> {
  await page.addInitScript(() => {
    for (const name of ["setTimeout", "setInterval"] as const) {
      const real: Window["setTimeout"] = window[name];
      const faster: typeof real = (call, ms = 0, ...rest) => real(call, ms / 3, ...rest);
      Object.assign(window, { [name]: faster });
    }
  });
  await page.goto("examples/store/");
}

/** Puts a value, and returns the id of the node that has committed it. */
async function put(page: Page, key: string, value: string): Promise<string | undefined> {
  await page.locator("[name=key]").fill(key);
  await page.locator("[name=value]").fill(value);
  await page.locator("#put").click();
  await page.getByText(`committed ${key} = ${value}`).waitFor();
  return (await page.getByRole("status").innerText()).match(/R(\d) has committed/)?.[1];
}

/** Returns the texts that the next frame draws. */
function drawnTexts(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    const texts: string[] = [];
    CanvasRenderingContext2D.prototype.fillText = (text) => texts.push(text);
    await new Promise(requestAnimationFrame);
    return texts;
  });
}

/** Lets a cut-off leader take a put, puts the later keys, and expects the picture to show the replaced entry. */
async function replaceEntry(page: Page, laterKeys: string): Promise<void> {
  const leader = await put(page, "x", "1");
  await page.locator(`#link-${leader}`).click();
  expect(await put(page, "x", "2")).not.toBe(leader);
  await expect(page.getByRole("status")).toContainText(`R${leader} could not finish the put`);
  const inLog = (pattern: string) => new RegExp(`Log of R${leader}:[^;]*${pattern}`);
  const picture = page.getByRole("img");
  await expect(picture).toHaveAccessibleName(inLog("x=2 \\(uncommitted"));
  await expect(picture).toHaveAccessibleName(new RegExp(`R${leader} leader, cut off: x = 1`));
  for (const key of laterKeys) await put(page, key, "1");
  await page.locator(`#link-${leader}`).click();
  await expect(picture).toHaveAccessibleName(inLog("x=2, term \\d+\\) was replaced"));
  await expect(picture).not.toHaveAccessibleName(/uncommitted|x = 1/);
  if (laterKeys) await expect(picture).toHaveAccessibleName(inLog("snapshot"));
  expect((await drawnTexts(page)).filter((text) => text.includes("replaced"))).toHaveLength(1);
}

test("the example's picture shows the logs, the stores and the messages", async ({ page }) => {
  await openExample(page);

  await test.step("the page shows the size of the latest message that has arrived", async () => {
    const size = await page.evaluate(async () => {
      const { Node } = await import(new URL("../../raftarium-node.js", location.href).href);
      const { receive } = Node.prototype;
      const driver = await import(`${location.href}driver.js`);
      return new Promise<number[]>((resolve) => {
        Node.prototype.receive = function (bytes: Uint8Array) {
          Node.prototype.receive = receive;
          receive.call(this, bytes);
          resolve([bytes.length, driver.carriedBytes]);
        };
      });
    });
    expect(size[1]).toBe(size[0]);
    await expect(page.locator("#carried")).toHaveText(/^[1-9]\d* bytes$/);
  });

  await test.step("a put at a cut-off leader is replaced", () => replaceEntry(page, ""));

  await test.step("every store shows the key last used, until the visitor starts afresh", async () => {
    for (const key of "abcdx") await put(page, key, "1");
    const copies = async () => (await drawnTexts(page)).filter((text) => text === "x = 1");
    await expect.poll(copies).toHaveLength(3);
    expect(await drawnTexts(page)).toContain("Store:");
    await Promise.all([page.waitForEvent("load"), page.locator("#afresh").click()]);
    await page.locator("#get").click();
    await expect(page.getByRole("status")).toContainText("x has no value");
  });

  // Later puts move the entry into a snapshot, and out of its row.
  await test.step("a put at a cut-off leader is replaced, 4 puts later", () =>
    replaceEntry(page, "abcd"));

  await test.step("each kind of message in the legend has its own look", async () => {
    const messages = [
      { kind: "request_vote" },
      { kind: "vote", granted: true },
      { kind: "append_entries", entries: [{ index: 1, term: 1 }] },
      { kind: "append_entries" },
      { kind: "append_accepted" },
    ];
    const looks = await page
      .locator("canvas")
      .evaluate(async (canvas: HTMLCanvasElement, messages) => {
        const { inFlight } = await import(`${location.href}driver.js`);
        const { draw } = await import(`${location.href}drawing.js`);
        performance.now = () => 150; // Holds each message in the middle of its link.
        // All frames are drawn in one task, so only the message differs. The last frame has none.
        const frames = [...messages, null].map((message) => {
          inFlight.clear();
          if (message) inFlight.add({ from: 2, to: 3, entries: [], sentAt: 0, ...message });
          draw(null);
          return canvas.toDataURL();
        });
        return new Set(frames).size;
      }, messages);
    expect(looks).toBe(messages.length + 1);
  });
});

test("the example answers requests, and reports a failure", async ({
  context,
  page,
  complaints,
}) => {
  const phone = { width: 360, height: 640 };
  await page.setViewportSize(phone);
  await openExample(page);

  await test.step("on a phone, the status and the answers are in sight", async () => {
    const status = page.getByRole("status");
    await expect(status).toContainText("Put a value");
    await expect(status).toBeInViewport({ ratio: 1 });
    await put(page, "x", "1");
    for (const height of [640, 740, 844]) {
      await page.setViewportSize({ ...phone, height });
      const isFormFree = await status.evaluate((output) => {
        scrollTo(0, 0);
        const box = output.getBoundingClientRect();
        const form = document.querySelector("form")?.getBoundingClientRect() ?? box;
        return box.bottom <= form.top || box.top >= form.bottom;
      });
      expect(isFormFree, `${height} px`).toBe(true);
    }
    await page.setViewportSize(phone);
    for (const control of ["#put", "#afresh"]) {
      await page.locator(control).evaluate((button) => button.scrollIntoView(false));
      await expect(status).toBeInViewport({ ratio: 1 });
    }

    const second = await context.newPage();
    await second.setViewportSize(phone);
    await second.goto("examples/store/");
    await expect(second.getByText("Another tab")).toBeInViewport({ ratio: 1 });
    await second.close();
  });

  await test.step("overlapping requests settle in order, also after one has failed", async () => {
    await put(page, "x", "0");
    await page.evaluate(async () => {
      const { perform } = await import(`${location.href}driver.js`);
      const settled: string[] = [];
      Object.assign(window, { settled });
      for (const operation of [
        { type: "put", key: "x", value: "1" },
        { type: "put", key: "x".repeat(1_000), value: "1" },
        { type: "cas", key: "x", expected: "1", value: "2" },
        { type: "get", key: "x" },
      ]) {
        perform(operation, () => {}).then(
          (reply: NodeReply) => settled.push(String(reply.swapped ?? reply.value ?? reply.status)),
          (error: NodeError) => settled.push(error.code),
        );
      }
    });
    await expect.poll(() => page.evaluate("settled")).toEqual(["ok", "argument", "true", "2"]);
  });

  await test.step("a failed write crashes its node, which can restart", async () => {
    await put(page, "x", "3");
    await page.evaluate(() => {
      const { add } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.add = function (record) {
        const request = add.call(this, record);
        if (this.name === "2") {
          IDBObjectStore.prototype.add = add;
          this.transaction.abort();
        }
        return request;
      };
    });
    await put(page, "x", "4");
    await expect(page.getByRole("img")).toHaveAccessibleName(/R2 crashed/);
    await expect(page.getByRole("alert")).toContainText(/R2.*AbortError/);
    await page.getByRole("button", { name: "Restart R2" }).click();
    await expect(page.getByRole("img")).toHaveAccessibleName(/R2 \w+: x = 4/);
    expect(complaints.splice(0)).toEqual([expect.stringContaining("AbortError")]);
  });
});

test("the example says why it does not start", async ({ context, page: second }) => {
  // This tab's errors are expected, so it is not the fixture's page.
  const page = await context.newPage();
  await page.goto(new URL("examples/store/index.html", CHECKOUT).href);
  await expect(page.getByRole("alert")).toContainText(/web server.*node_modules\/raftarium/);
  for (const missing of ["raftarium-node.js", "_bg.wasm"]) {
    await page.route(`**/*${missing}`, (route) => route.fulfill({ status: 404 }));
    await page.goto("examples/store/");
    await expect(page.getByRole("alert")).toContainText(missing);
    await expect(page.getByRole("status")).toBeEmpty();
    await page.unrouteAll();
  }

  await second.goto("examples/store/");
  await expect(second.getByRole("status")).toContainText("Another tab");
  await expect(second.locator("#afresh")).toBeDisabled();
  await page.close();
  await expect(second.locator("#put")).toBeEnabled();
});

test("without its lock, the example keeps its disks in memory", async ({ page }) => {
  // Plain HTTP has no locks, except on the loopback addresses of these tests.
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, "locks"));
  await openExample(page);
  for (const key of "abcdefx") await put(page, key, "1");
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
  await expect(page.getByText("only in memory")).toBeVisible();
  // These disks outlast a crash of all nodes, with their snapshots and the later entries.
  for (const id of "123123") await page.locator(`#power-${id}`).click();
  for (const key of "ax") {
    await page.locator("[name=key]").fill(key);
    await page.locator("#get").click();
    await page.getByText(`answers: ${key} `).waitFor();
    await expect(page.getByRole("status")).toContainText(`${key} = 1`);
  }
});

test("the guide's store keeps the puts of two tabs", async ({ context, page: second }) => {
  const body = guidePage();
  await context.route("**/guide", (route) => route.fulfill({ contentType: "text/html", body }));
  const ask = async (tab: Page, request: string) => {
    await tab.waitForFunction("window.ask");
    return tab.evaluate(`ask(${request})`);
  };
  const write = (tab: Page, key: string) =>
    ask(
      tab,
      `{ type: "put", key: "${key}", value: "${key}", client: 1, sequence: nextSequence() }`,
    );

  const first = await context.newPage();
  await first.goto("guide");
  expect(await write(first, "a")).toMatchObject({ status: "ok" });
  await expect(first.locator("body")).toHaveText("Visit 1");
  await second.goto("guide");
  const locks = () => second.evaluate(() => navigator.locks.query());
  await expect.poll(locks).toMatchObject({ pending: [{ name: "demo" }] });
  await write(first, "b");
  await first.close();
  await write(second, "c");
  await second.reload();
  await write(second, "d");
  await expect(second.locator("body")).toHaveText("Visit 3");
  for (const key of "abcd") {
    expect(await ask(second, `{ type: "get", key: "${key}" }`)).toMatchObject({ value: key });
  }
  const swap = `{ type: "cas", key: "a", expected: "a", value: "2", client: 1, sequence: nextSequence() }`;
  expect(await ask(second, swap)).toMatchObject({ swapped: true });
  expect(await ask(second, `{ type: "get", key: "a" }`)).toMatchObject({ value: "2" });
  expect(await second.evaluate("disks.flat().map((record) => record.length)")).not.toContain(0);
});
