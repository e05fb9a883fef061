/** Any font and any length of text: a box either shows all of its text, or the keyboard can scroll it. */
import { readFileSync } from "node:fs";
import { platform } from "node:process";

import type { Locator, Page } from "@playwright/test";
import { call, expect, goTo, openPage, send, speedUp, test } from "../cluster.js";
import { violations } from "./axe.js";

const FONT = new URL("../../node_modules/dejavu-fonts-ttf/ttf/DejaVuSans.ttf", import.meta.url);
const PHONE = { width: 360, height: 740 };

/** Gives the cluster a font that is much taller than its lines, with letters enlarged by `sizeAdjust`. */
async function useTallFont(cluster: Locator, sizeAdjust = "100%"): Promise<void> {
  await cluster.evaluate(
    async (element, { base64, sizeAdjust }) => {
      const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
      const metrics = { ascentOverride: "130%", descentOverride: "70%", sizeAdjust };
      document.fonts.clear();
      document.fonts.add(await new FontFace("Tall", bytes, metrics).load());
      element.style.setProperty("--raft-font", "Tall");
    },
    { base64: readFileSync(FONT, "base64"), sizeAdjust },
  );
}

/** Returns the markup of the boxes that scroll, but that the keyboard can't reach. */
function unreachable(page: Page): Promise<string[]> {
  return violations(page, { rules: ["scrollable-region-focusable"] });
}

function hiddenPixels(box: Locator): Promise<number> {
  return box.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);
}

async function expectKeysToScroll(box: Locator): Promise<void> {
  await expect(box).toHaveAttribute("tabindex", "0");
  await box.press("PageDown");
  await expect.poll(() => box.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
}

test("the browser under test has only the pinned fonts", async ({ page, context }) => {
  test.skip(platform !== "linux", "Only on Linux do browsers find their fonts through fontconfig.");
  const expected = {
    "system-ui": "DejaVu Sans",
    "sans-serif": "DejaVu Sans",
    // No machine has this default, so it shows that the configuration is in effect.
    serif: "DejaVu Sans",
    "'Noto Sans'": "DejaVu Sans",
    "'DejaVu Serif'": "DejaVu Sans",
    monospace: "DejaVu Sans Mono",
    "ui-monospace, 'Cascadia Mono', Menlo, Consolas, monospace": "DejaVu Sans Mono",
  };
  const families = Object.keys(expected);
  await page.setContent(
    families.map((family) => `<p style="font-family: ${family}">Raft`).join(""),
  );
  await expect(page.locator("p").last()).toBeVisible();
  const session = await context.newCDPSession(page);
  const { root } = await session.send("DOM.getDocument");
  await session.send("CSS.enable");
  const { nodeIds } = await session.send("DOM.querySelectorAll", {
    nodeId: root.nodeId,
    selector: "p",
  });
  const used = nodeIds.map(async (nodeId, at) => {
    const { fonts } = await session.send("CSS.getPlatformFontsForNode", { nodeId });
    return [families[at], fonts.map(({ familyName }) => familyName).join()];
  });
  expect(Object.fromEntries(await Promise.all(used))).toEqual(expected);
});

test("the keyboard reaches all of a long text", async ({ page }) => {
  const cluster = await openPage(page);
  await call(cluster, (element) => element.pause());
  const status = cluster.locator("p.status");

  await test.step("on a phone a tall font does not make the status line scroll", async () => {
    await page.setViewportSize(PHONE);
    await useTallFont(cluster);
    await goTo(cluster, 300_000);
    await expect(status).toHaveText(/^At 0\.300 s/);
    expect(await hiddenPixels(status), "the font sticks out of its line").toBeGreaterThan(0);
    expect(await unreachable(page)).toEqual([]);
    await expect(status).toHaveAttribute("tabindex", "-1");
  });

  await test.step("a long status is a tab stop, and keeps the focus when a short one follows", async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    await call(cluster, ({ style }) => style.removeProperty("--raft-font"));
    await expect(status).toHaveAttribute("tabindex", "-1");
    await call(cluster, (element) => {
      element.say("A long sentence. ".repeat(60));
    });
    await expectKeysToScroll(status);
    await call(cluster, (element) => {
      element.say("A short one.");
    });
    await expect(status).toHaveAttribute("tabindex", "-1");
    await expect(status).toBeFocused();
  });

  await test.step("a long answer and a wide font leave no text out of the keyboard's reach", async () => {
    await speedUp(cluster);
    await call(cluster, (element) => {
      element.open("replicated-put");
      element.play();
    });
    await useTallFont(cluster, "150%");
    await send(cluster, "put", { key: "x", value: "long ".repeat(50) });
    await call(cluster, (element) => element.pause());
    await expectKeysToScroll(cluster.locator("raft-client-form output"));
    await expect.poll(() => unreachable(page)).toEqual([]);
    await page.setViewportSize(PHONE);
    await expect.poll(() => unreachable(page)).toEqual([]);
  });

  await test.step("on a phone the keyboard scrolls a step of the guide that is too long", async () => {
    await page.evaluate(() => {
      location.hash = "#learn.agreement.1";
    });
    const guide = cluster.locator("raft-guide");
    await expect(guide.getByRole("button", { name: "Next" })).toBeVisible();
    await useTallFont(cluster, "200%");
    await expect(guide.getByText("More ↓")).toBeInViewport();
    await guide.getByRole("button", { name: "Next" }).press("PageDown");
    await expect.poll(() => guide.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
    await expect.poll(() => unreachable(page)).toEqual([]);
  });
});
