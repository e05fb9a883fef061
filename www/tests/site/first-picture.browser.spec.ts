/** The picture that the page shows before its core has arrived, and the change to the live cluster. */

import { fileURLToPath } from "node:url";
import type { Locator, Page } from "@playwright/test";
import { createServer } from "vite";
import { firstPicture } from "../../packaging/first-picture.mjs";
import { words } from "../../packaging/words.mjs";
import { call, clickOnStage, expect, ready, test } from "../cluster.js";
import { hurry } from "../lessons/lesson-screens.js";

test.use({ freshContext: true });

const CORE = "**/*.wasm";
const MAIN_SCRIPT = /\/index-[^/]*\.js$/;
const TITLE = "One computer holds your value";
const LOADING = "Loading the cluster …";

/** Holds back the matching requests. Returns the function that lets them go. */
async function holdBack(page: Page, url: string | RegExp): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(url, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

/** Returns the left and top edges, the width and the height of an element. */
async function boxOf(element: Locator): Promise<number[]> {
  return element.evaluate((node) => {
    const { x, y, width, height } = node.getBoundingClientRect();
    return [x, y, width, height];
  });
}

/** Returns the colour of the pixel that a user sees near the left edge of an element. */
async function colourOf(page: Page, element: Locator): Promise<number[]> {
  const [left = 0, top = 0, , height = 0] = await boxOf(element);
  const clip = { x: left + 12, y: Math.round(top + height / 2), width: 1, height: 1 };
  const png = await page.screenshot({ clip });
  return page.evaluate(
    async (bytes) => {
      const context = new OffscreenCanvas(1, 1).getContext("2d");
      context?.drawImage(await createImageBitmap(new Blob([new Uint8Array(bytes)])), 0, 0);
      return [...(context?.getImageData(0, 0, 1, 1).data ?? [])].slice(0, 3);
    },
    [...png],
  );
}

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 360, height: 640 },
]) {
  test(`at ${viewport.width} wide, one computer crashes without the core, and five survive`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    const releases = [await holdBack(page, CORE), await holdBack(page, MAIN_SCRIPT)];
    await page.goto("./", { waitUntil: "commit" });
    await expect(page.locator(".welcome")).toBeInViewport({ ratio: 1 });
    await page.getByRole("link", { name: "Start lesson 1" }).click();
    await expect(page.getByText("Raftarium teaches Raft")).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole("link", { name: "All lessons" })).toBeInViewport();
    await page.getByRole("button", { name: "Crash" }).click();
    await expect(page.getByText("x = 1 is out of reach")).toBeInViewport();
    await page.getByRole("link", { name: "Try it with five" }).click();
    for (const release of releases) {
      release();
    }
    const cluster = page.locator("raft-cluster");
    await ready(cluster);
    await hurry(cluster);
    for (const [id, verdict] of [
      [3, "“x is 1”"],
      [1, "x = 1 is still there"],
    ] as const) {
      await clickOnStage(cluster, id);
      await cluster.getByRole("button", { name: "Crash", exact: true }).click();
      await expect(cluster.locator("raft-guide .answer")).toContainText(verdict);
    }
    await cluster.getByRole("button", { name: "Back" }).click();
    await expect(page.getByRole("button", { name: "Restart" })).toBeFocused();
  });
}

test("only the addresses of the first step show it before the main script runs", async ({
  page,
  complaints,
}) => {
  await holdBack(page, MAIN_SCRIPT);
  const first = ["#learn", "#learn.lesson-1"];
  const others = [
    "",
    "?from=a-newsletter",
    "#laboratory",
    "#own",
    "#course",
    "#run.4.abc",
    "#exercise.1.abc",
    "#learn.agreement.2",
    "#learn.lesson-3.2",
    "#learn.progress_1__",
    "?scenario=leader-crash",
    "?seed=7",
  ];
  for (const address of [...first, ...others]) {
    await page.goto("about:blank");
    await page.goto(`./${address}`, { waitUntil: "commit" });
    await expect(
      page.getByText(first.includes(address) ? TITLE : LOADING).filter({ visible: true }),
      address,
    ).toBeInViewport();
    expect(await page.getByText(TITLE).isVisible(), address).toBe(first.includes(address));
  }
  // Leaving each page has cancelled the request that was held back.
  complaints.splice(0);
});

test("a visitor can leave the first step before the core has arrived", async ({ page }) => {
  const release = await holdBack(page, CORE);
  await page.goto("./#learn", { waitUntil: "domcontentloaded" });
  await page.getByRole("link", { name: "Laboratory" }).click();
  await expect(page.locator(".first-picture")).toBeHidden();
  await page.getByRole("link", { name: "Your own Raft" }).click();
  await expect(page.locator(".first-picture")).toBeHidden();
  await expect(page.locator("raft-own").getByRole("heading").first()).toBeVisible();
  release();
});

const GROUNDS = { light: [255, 255, 255], dark: [15, 20, 26] };
/** The ground of the faded picture that stands in for the first frame. */
const FADED = { light: [247, 248, 249], dark: [20, 26, 33] };
for (const colorScheme of ["light", "dark"] as const) {
  test(`without its core, a stage has the ${colorScheme} ground and is not black`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme });
    const release = await holdBack(page, CORE);
    await page.goto("./#learn", { waitUntil: "domcontentloaded" });
    expect(await colourOf(page, page.locator(".first-stage"))).toEqual(GROUNDS[colorScheme]);

    await page.evaluate(() => {
      document.body.innerHTML = '<raft-cluster level="play" style="height: 30rem"></raft-cluster>';
    });
    const cluster = page.locator("raft-cluster");
    await expect(cluster.getByText(LOADING)).toBeVisible();
    // The compositor may round a blended colour either way.
    const isFaded = (colour: number[]) =>
      FADED[colorScheme].every((value, at) => Math.abs(value - (colour[at] ?? 0)) <= 1);
    await expect.poll(() => colourOf(page, cluster.locator("raft-stage")).then(isFaded)).toBe(true);
    release();
    await ready(cluster);
    await expect(cluster.getByText(LOADING)).toHaveCount(0);
    await expect(cluster.locator("raft-stage canvas.back")).toBeVisible();
    expect(await call(cluster, (element) => element.snapshot?.view.replicas.length)).toBe(5);
  });
}

test("the page says so if its core or its script can't be loaded", async ({ page, complaints }) => {
  const failures = [
    { url: CORE, message: "The simulator could not be loaded. Check your connection" },
    { url: MAIN_SCRIPT, message: "this page's script did not run" },
  ];
  for (const { url, message } of failures) {
    await page.route(url, (route) => route.abort());
    for (const address of ["#learn", "#laboratory"]) {
      await page.goto("about:blank");
      await page.goto(`./${address}`);
      await expect(page.getByRole("alert")).toContainText(message);
      // A trial click fails if anything covers the message.
      await page.getByRole("alert").click({ trial: true });
      await expect(page.getByText(LOADING).filter({ visible: true })).toHaveCount(0);
    }
    await page.unroute(url);
  }
  complaints.splice(0);
});

test("the page says so if the browser has no WebAssembly", async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, "WebAssembly"));
  await page.goto("./");
  await expect(page.getByRole("alert")).toContainText("This browser has no WebAssembly");
  await expect(page.locator(".first-picture")).toBeHidden();
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false });

  test("the page shows the first step, and says what it needs", async ({ page, complaints }) => {
    await page.goto("./");
    await expect(page.getByRole("heading", { name: TITLE })).toBeVisible();
    await expect(page.getByRole("alert")).toContainText("Turn on JavaScript");
    await expect(page.getByText(LOADING).filter({ visible: true })).toHaveCount(0);
    // The browser reports the scripts that it did not fetch.
    complaints.splice(0);
  });
});

test("the development server has the picture too, and can change its language", async () => {
  const server = await createServer({
    root: fileURLToPath(new URL("../..", import.meta.url)),
    configFile: false,
    plugins: [words(), firstPicture()],
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null, fs: { allow: [".."] } },
  });
  const html = await server.transformIndexHtml(
    "/",
    "<body><!-- languages --><!-- first picture --></body>",
  );
  const subject = await server.transformRequest(
    `/@fs${new URL("../../../src/text/en/page.json", import.meta.url).pathname}`,
  );
  await server.close();
  // Under any other address, the browser would run a second copy, which stays English.
  expect(subject?.code).toContain('from "/src/base/text/language.ts"');
  expect(html).toContain(TITLE);
  expect(html).toContain('<option value="zh-Hans"');
  expect(html).toContain("opens-other");
});
