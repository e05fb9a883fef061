/** The picture that the page shows before its core has arrived, and the change to the live cluster. */

import { env } from "node:process";
import type { Locator, Page } from "@playwright/test";
import { call, clickOnStage, expect, ready, test } from "../cluster.js";
import { hurry } from "../lessons/lesson-screens.js";
import { EVERY_CASE, EVERY_SIZE } from "../wide.js";
import { FIRST, OTHERS, TITLE } from "./first-step.js";
import { holdBack } from "./hold-back.js";

const CORE = "**/*.wasm";
const MAIN_SCRIPT = /\/index-[^/]*\.js$/;
const LOADING = "Loading the cluster …";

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

const PHONE = { width: 360, height: 640 };
for (const viewport of EVERY_SIZE ? [{ width: 1280, height: 800 }, PHONE] : [PHONE]) {
  test(`at ${viewport.width} wide, one computer crashes without the core, and five survive`, {
    tag: "@wide",
  }, async ({ page }) => {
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

test("only the addresses of the first step show it before the main script runs", {
  tag: "@wide",
}, async ({ page, complaints }) => {
  await holdBack(page, MAIN_SCRIPT);
  const sample = ["#learn", "", "#learn.agreement.2"];
  for (const address of EVERY_CASE ? [...FIRST, ...OTHERS] : sample) {
    await page.goto("about:blank");
    await page.goto(`./${address}`, { waitUntil: "commit" });
    await expect(
      page.getByText(FIRST.includes(address) ? TITLE : LOADING).filter({ visible: true }),
      address,
    ).toBeInViewport();
    expect(await page.getByText(TITLE).isVisible(), address).toBe(FIRST.includes(address));
  }
  // Leaving each page has cancelled the request that was held back.
  complaints.splice(0);
});

const GROUNDS = { light: [255, 255, 255], dark: [15, 20, 26] };
/** The ground of the faded picture that stands in for the first frame. */
const FADED = { light: [247, 248, 249], dark: [20, 26, 33] };
const SCHEMES = ["light", "dark"] as const;

test("the page is of use before its core has arrived", async ({ page }) => {
  const release = await holdBack(page, CORE);
  await page.goto("./#learn", { waitUntil: "domcontentloaded" });
  const cluster = page.locator("raft-cluster");

  for (const colorScheme of SCHEMES) {
    await test.step(`the first stage has the ${colorScheme} ground and is not black`, async () => {
      await page.emulateMedia({ colorScheme });
      expect(await colourOf(page, page.locator(".first-stage"))).toEqual(GROUNDS[colorScheme]);
    });
  }

  await test.step("a visitor can leave the first step before the core has arrived", async () => {
    await page.getByRole("link", { name: "Laboratory" }).click();
    await expect(page.locator(".first-picture")).toBeHidden();
    await page.getByRole("link", { name: "Your own Raft" }).click();
    await expect(page.locator(".first-picture")).toBeHidden();
    await expect(page.locator("raft-own").getByRole("heading").first()).toBeVisible();
    await page.getByRole("link", { name: "Learn", exact: true }).click();
  });

  for (const colorScheme of SCHEMES) {
    await test.step(`an element's stage has the ${colorScheme} ground and is not black`, async () => {
      await page.emulateMedia({ colorScheme });
      await page.evaluate(() => {
        document.body.innerHTML =
          '<raft-cluster level="play" style="height: 30rem"></raft-cluster>';
      });
      await expect(cluster.getByText(LOADING)).toBeVisible();
      // The compositor may round a blended colour either way.
      const isFaded = (colour: number[]) =>
        FADED[colorScheme].every((value, at) => Math.abs(value - (colour[at] ?? 0)) <= 1);
      await expect
        .poll(() => colourOf(page, cluster.locator("raft-stage")).then(isFaded))
        .toBe(true);
    });
  }

  await test.step("the cluster takes the place of the faded picture", async () => {
    release();
    await ready(cluster);
    await expect(cluster.getByText(LOADING)).toHaveCount(0);
    await expect(cluster.locator("raft-stage canvas.back")).toBeVisible();
    expect(await call(cluster, (element) => element.snapshot?.view.replicas.length)).toBe(5);
  });
});

test("the page says why it can't start", async ({ page, complaints }) => {
  await test.step("the page says so if its core or its script can't be loaded", async () => {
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

  await test.step("a built page that is opened from a disk points to the single file", async () => {
    const site = env.RAFTARIUM_FIRST_TIER ? "dist-dev" : "dist";
    await page.goto(new URL(`../../${site}/index.html#laboratory`, import.meta.url).href);
    const link = page.getByRole("alert").getByRole("link");
    await expect(link).toBeInViewport();
    await expect(link).toHaveAttribute("href", "raftarium.html#laboratory");
    // The browser reports the files that it refused.
    complaints.splice(0);
  });

  await test.step("the page says so if the browser has no WebAssembly", async () => {
    await page.addInitScript(() => Reflect.deleteProperty(globalThis, "WebAssembly"));
    await page.goto("./");
    await expect(page.getByRole("alert")).toContainText("This browser has no WebAssembly");
    await expect(page.locator(".first-picture")).toBeHidden();
  });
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
