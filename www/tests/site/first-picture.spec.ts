/** The picture that the page shows before its core has arrived, and the change to the live cluster. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Locator, Page } from "@playwright/test";
import { createServer } from "vite";
import { firstPicture } from "../../packaging/first-picture.mjs";
import { call, expect, ready, replica, test } from "../cluster.js";

test.use({ freshContext: true });

const CORE = "**/*.wasm";
const MAIN_SCRIPT = /\/index-[^/]*\.js$/;
const TITLE = "Five computers that agree";
const LOADING = "Loading the cluster …";
/** The live stage rounds its size to whole pixels, and the style sheet does not. */
const TOLERANCE_PX = 1.25;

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

function expectNear(still: number[], live: number[], what: string): void {
  const distances = still.map((value, index) => Math.abs(value - (live[index] ?? Number.NaN)));
  expect
    .soft(Math.max(...distances), `${what}: ${still} and ${live}`)
    .toBeLessThanOrEqual(TOLERANCE_PX);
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

const SCREENS = [
  { width: 1280, height: 800, hasTouch: false },
  { width: 2200, height: 1300, hasTouch: false },
  { width: 768, height: 1024, hasTouch: true },
  { width: 360, height: 700, hasTouch: false },
  { width: 360, height: 560, hasTouch: true },
];

for (const { width, height, hasTouch } of SCREENS) {
  test.describe(`at ${width} × ${height}`, () => {
    test.use({ viewport: { width, height }, hasTouch });

    test("the live text and discs take the places of the still ones", async ({ page }) => {
      const release = await holdBack(page, CORE);
      await page.goto("./", { waitUntil: "domcontentloaded" });
      const picture = page.locator(".first-picture");
      const words = picture.locator(".first-words > *");
      await expect(page.getByRole("heading", { name: TITLE })).toBeVisible();
      await expect(page.getByRole("alert")).toHaveCount(0);
      const texts = await words.allTextContents();
      const wordBoxes = await Promise.all((await words.all()).map(boxOf));
      const discBoxes = await Promise.all((await picture.locator(".first-disc").all()).map(boxOf));
      const nameBoxes = await Promise.all((await picture.locator(".name").all()).map(boxOf));
      const you = await boxOf(picture.locator(".first-you"));
      const leader = await picture.locator(".first-leader .first-name").innerText();
      const values = await picture.locator(".first-value").allTextContents();

      // Records the live cluster in the task that removes the picture, before the browser paints again.
      const cluster = page.locator("raft-cluster");
      const record = await cluster.evaluateHandle(() => ({
        first: new Promise((resolve) => {
          const main = document.querySelector("main") as HTMLElement;
          new MutationObserver(() => {
            const { snapshot, run } = main.querySelector("raft-cluster") ?? {};
            resolve({
              leader: `R${snapshot?.view.leader}`,
              values: snapshot?.view.replicas.map((view) => run?.details.held(view)?.text),
            });
          }).observe(main, { childList: true });
        }),
      }));
      release();
      expect(await record.evaluate(({ first }) => first)).toEqual({ leader, values });
      await expect(picture).toHaveCount(0);
      await expect(page.getByRole("heading", { name: TITLE })).toHaveCount(1);

      const liveWords = cluster.locator("raft-guide .words > *");
      await expect(liveWords).toHaveText(texts);
      for (const [index, box] of wordBoxes.entries()) {
        expectNear(box, await boxOf(liveWords.nth(index)), `text ${index}`);
      }
      const liveNames = cluster.locator("raft-guide .name");
      await expect(liveNames).toHaveCount(nameBoxes.length);
      for (const [index, box] of nameBoxes.entries()) {
        expectNear(box, await boxOf(liveNames.nth(index)), `name ${index}`);
      }
      const [left = 0, top = 0] = await boxOf(cluster.locator("raft-stage"));
      const [card] = await call(
        cluster,
        (element) => element.shadowRoot?.querySelector("raft-stage")?.boxesOf("client") ?? [],
      );
      expectNear(you, card ? [left + card.x, top + card.y, card.w, card.h] : [], "You");
      expect(discBoxes).toHaveLength(5);
      for (const [index, box] of discBoxes.entries()) {
        expectNear(box, await boxOf(replica(cluster, index + 1)), `R${index + 1}`);
      }
    });
  });
}

test("only the addresses of the first step show it before the main script runs", async ({
  page,
  complaints,
}) => {
  await holdBack(page, MAIN_SCRIPT);
  const first = ["", "#learn", "#learn.agreement.1", "?from=a-newsletter"];
  const others = [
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
    await expect(page.getByText(LOADING).filter({ visible: true }), address).toBeInViewport();
    expect(await page.getByText(TITLE).isVisible(), address).toBe(first.includes(address));
  }
  // Leaving each page has cancelled the request that was held back.
  complaints.splice(0);
});

test("a visitor can leave the first step before the core has arrived", async ({ page }) => {
  const release = await holdBack(page, CORE);
  await page.goto("./", { waitUntil: "domcontentloaded" });
  await page.getByRole("link", { name: "Laboratory" }).click();
  await expect(page.locator(".first-picture")).toBeHidden();
  await page.getByRole("link", { name: "Your own Raft" }).click();
  await expect(page.locator(".first-picture")).toHaveCount(0);
  await expect(page.locator("raft-own").getByRole("heading").first()).toBeVisible();
  release();
});

const GROUNDS = { light: [255, 255, 255], dark: [15, 20, 26] };
for (const colorScheme of ["light", "dark"] as const) {
  test(`without its core, a stage has the ${colorScheme} ground and is not black`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme });
    const release = await holdBack(page, CORE);
    await page.goto("./", { waitUntil: "domcontentloaded" });
    expect(await colourOf(page, page.locator(".first-stage"))).toEqual(GROUNDS[colorScheme]);

    await page.evaluate(() => {
      document.body.innerHTML = '<raft-cluster level="play" style="height: 30rem"></raft-cluster>';
    });
    const cluster = page.locator("raft-cluster");
    await expect(cluster.getByText(LOADING)).toBeVisible();
    expect(await colourOf(page, cluster.locator("raft-stage"))).toEqual(GROUNDS[colorScheme]);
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
    for (const address of ["", "#laboratory"]) {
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
  await expect(page.locator(".first-picture")).toHaveCount(0);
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

// biome-ignore lint/correctness/noEmptyPattern: Playwright requires a pattern, and this test needs no browser.
test("the development server has the picture too, in the page's language", async ({}, testInfo) => {
  const language = testInfo.outputPath("language");
  mkdirSync(join(language, "stories"), { recursive: true });
  writeFileSync(join(language, "stage.json"), JSON.stringify({ leader: "Anführer" }));
  writeFileSync(
    join(language, "stories/agreement.json"),
    JSON.stringify({ [TITLE]: "Fünf <Rechner> & $&" }),
  );
  const server = await createServer({
    root: fileURLToPath(new URL("../..", import.meta.url)),
    configFile: false,
    plugins: [firstPicture({ language })],
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null },
  });
  const html = await server.transformIndexHtml("/", "<body><!-- first picture --></body>");
  await server.close();
  expect(html).toContain("<h2>Fünf &#60;Rechner&#62; &#38; $&#38;</h2>");
  expect(html).toContain(">Anführer<");
  // An untranslated sentence stays in English.
  expect(html).toContain("<p>Each one is a replica: it keeps a copy of the same data.");
  expect(html).toContain("opens-other");
});
