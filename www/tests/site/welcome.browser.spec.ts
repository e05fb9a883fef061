/** The welcome gives its room to the picture once the newcomer acts. */
import { call, expect, goTo, laidOut, nextFrames, openAsVisitor, test } from "../cluster.js";
import { boxOf, overlap } from "../looks.js";
import { EVERY_SIZE } from "../wide.js";

/** Windows in which the welcome has a row of its own, each with the button that ends it. */
const NARROW = [
  [740, 360, "Cut off R2"],
  [360, 600, "Put"],
  [1024, 768, "Crash R2"],
  [360, 740, "Put"],
  [412, 1000, "Get x"],
] as const;
/** Windows in which the welcome is in the toolbar. */
const WIDE = [
  [1280, 600],
  [1366, 768],
  [2560, 1600],
  [1280, 800],
  [1440, 900],
  [1920, 1080],
] as const;

for (const [width, height, name] of EVERY_SIZE ? NARROW : NARROW.slice(0, 2)) {
  test(`at ${width}×${height}, “${name}” ends the welcome, and no control moves`, {
    tag: "@wide",
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const cluster = await openAsVisitor(page, "");
    const welcome = page.locator(".welcome");
    const stage = cluster.locator("raft-stage");
    await goTo(cluster, 500_000);
    const row = await boxOf(cluster.locator(".requests"));
    const room = (await boxOf(stage)).height + (await boxOf(welcome)).height;
    await cluster.getByRole("button", { name, exact: true }).click();
    await expect(welcome).toBeHidden();
    await laidOut(cluster);
    expect((await boxOf(cluster.locator(".requests"))).y).toBeCloseTo(row.y, 0);
    expect((await boxOf(stage)).height).toBeCloseTo(room, 0);
    // On a phone held sideways, the picture gets only what the rows of controls leave.
    expect(room / height).toBeGreaterThanOrEqual(height < 400 ? 0.55 : 0.6);
  });
}

test("the welcome stays until the newcomer's first fault", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const cluster = await openAsVisitor(page, "");
  await goTo(cluster, 500_000);

  await test.step("under the text spacing of WCAG 1.4.12, the welcome covers no button", async () => {
    const buttons = [".top .again", ".top raft-view-menu"].map((it) => cluster.locator(it));
    await expect(cluster.getByRole("button", { name: /^View/ })).toBeVisible();
    await page.locator("html, html *").evaluateAll((all) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(
        "* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important }",
      );
      for (const root of [document, ...all.flatMap((it) => it.shadowRoot ?? [])]) {
        root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
      }
    });
    await nextFrames(page, 3);
    const welcome = await boxOf(page.locator(".welcome"));
    for (const button of buttons) {
      expect(overlap(welcome, await boxOf(button))).toBe(false);
    }
    expect((await boxOf(page.locator(".welcome span"))).height).toBeLessThanOrEqual(welcome.height);
  });

  await test.step("the welcome outlasts a setting and an open menu, and then stays away", async () => {
    const welcome = page.locator(".welcome");
    await call(cluster, ({ controller }) => {
      controller.attempt({ set_clock: { replica: 1, rate_ppm: 900_000 } });
    });
    await expect(welcome).toBeVisible();
    await call(cluster, ({ controller }) => {
      controller.selection.openMenu({ kind: "replica", id: 1 });
      controller.attempt({ crash: { replica: 2 } });
    });
    await expect(cluster.locator("raft-action-menu")).toBeVisible();
    await expect(welcome).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(welcome).toBeHidden();
    await page.reload();
    await expect(cluster.getByRole("button", { name: "Restart R2" })).toBeVisible();
    await expect(welcome).toBeHidden();
  });
});

for (const address of ["", "?lang=zh-Hans"]) {
  test(`in a wide window at “./${address}”, the welcome is between the toolbar's buttons`, {
    tag: "@wide",
  }, async ({ page }) => {
    const cluster = await openAsVisitor(page, address);
    await goTo(cluster, 500_000);
    for (const [width, height] of EVERY_SIZE ? WIDE : WIDE.slice(0, 3)) {
      await page.setViewportSize({ width, height });
      await laidOut(cluster);
      const left = await boxOf(cluster.locator(".top .again"));
      const right = await boxOf(cluster.locator(".top raft-view-menu"));
      const sentence = await boxOf(cluster.locator(".top .line"));
      const top = (await boxOf(cluster)).y;
      for (const part of [".welcome", ".welcome span", ".welcome a"]) {
        const box = await boxOf(page.locator(part));
        const gaps = [
          box.x - left.x - left.width,
          right.x - box.x - box.width,
          box.y - top,
          sentence.y - box.y - box.height,
        ];
        expect(Math.min(...gaps), `${part}, ${width}×${height}: ${gaps}`).toBeGreaterThan(-0.5);
      }
    }
    await page.setViewportSize({ width: 1366, height: 768 });
    await laidOut(cluster);
    // The note on the translation leaves with the welcome, and its room goes to the stage.
    const [note] = await page.locator(".translation-note:visible").all();
    expect(note !== undefined).toBe(address !== "");
    const gain = note ? (await boxOf(note)).height : 0;
    const before = await boxOf(cluster.locator("raft-stage"));
    await cluster.locator("button.verb").first().click();
    await expect(page.locator(".welcome")).toBeHidden();
    await laidOut(cluster);
    const after = await boxOf(cluster.locator("raft-stage"));
    expect(after).toEqual({ ...before, y: before.y - gain, height: before.height + gain });
    expect(after.height / 768).toBeGreaterThanOrEqual(0.6);

    if (note) {
      await test.step("after the welcome and the note on the translation have left, “Learn” opens lesson 1", async () => {
        await page.locator('nav a[href="#learn"]').click();
        await expect(page).toHaveURL(/#learn\.lesson-1$/);
        await expect(page.locator(".translation-note")).toBeVisible();
      });
    }
  });
}
