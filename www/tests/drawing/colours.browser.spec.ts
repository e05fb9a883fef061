/** The colours that reach the canvases: the system's, the theme's, and the red of a fault. */
import { call, expect, goTo, openPage, test } from "../cluster.js";

test("the canvases have the right colours", async ({ page }) => {
  // The system's light ground is white like ours, but its dark ground differs from ours.
  await page.emulateMedia({ forcedColors: "active", colorScheme: "dark" });
  const cluster = await openPage(page, "?scenario=agreement");
  await goTo(cluster, 1_100_000);

  await test.step("where the system forces its colours, the stage has them too", async () => {
    const ground = await cluster
      .locator("canvas.back")
      .evaluate((canvas: HTMLCanvasElement) =>
        canvas.getContext("2d")?.getImageData(2, 2, 1, 1).data.join(),
      );
    expect(ground).toBe("0,0,0,255");
    const edge = await cluster
      .getByRole("tab", { selected: true })
      .evaluate((tab) => getComputedStyle(tab).borderBlockEndWidth);
    expect(edge).toBe("4px");
  });

  await test.step("the theme switch and the element's attribute overrule the system", async () => {
    await page.emulateMedia({ forcedColors: "none", colorScheme: "light" });
    const ground = () =>
      cluster.locator("canvas.back").evaluate((canvas) => {
        const ctx = (canvas as HTMLCanvasElement).getContext("2d");
        return ctx?.getImageData(2, 2, 1, 1).data[0] ?? -1;
      });
    await expect.poll(ground).toBeGreaterThan(200);
    await page.getByLabel("Settings of the page").click();
    await page.getByRole("radio", { name: "Dark" }).check();
    await expect.poll(ground).toBeLessThan(60);
    await page.getByRole("radio", { name: "System" }).check();
    await expect.poll(ground).toBeGreaterThan(200);
    await page.emulateMedia({ colorScheme: "dark" });
    await expect.poll(ground).toBeLessThan(60);
  });

  await test.step("the links can be seen", async () => {
    for (const theme of ["Dark", "Light"]) {
      await page.getByRole("radio", { name: theme }).check();
      const ratio = await cluster.evaluate(async (element) => {
        for (let frames = 0; frames < 3; frames += 1) {
          await new Promise(requestAnimationFrame);
        }
        const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
        const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.back");
        const twin = stage?.shadowRoot?.querySelector("raft-stage-a11y");
        const place = twin?.place({ kind: "link", from: 1, to: 2 });
        const ctx = canvas?.getContext("2d");
        if (!canvas || !ctx || !place) {
          return 0;
        }
        const scale = canvas.width / canvas.clientWidth;
        const { data } = ctx.getImageData((place.x - 6) * scale, (place.y - 6) * scale, 12, 12);
        const luminance = (at: number) => {
          const [r = 0, g = 0, b = 0] = [0, 1, 2].map((part) => {
            const share = (data[at + part] ?? 0) / 255;
            return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
          });
          return 0.2126 * r + 0.7152 * g + 0.0722 * b;
        };
        const all = Array.from({ length: data.length / 4 }, (_, at) => luminance(4 * at));
        return (Math.max(...all) + 0.05) / (Math.min(...all) + 0.05);
      });
      // The line is one pixel wide and slanted, so antialiasing reduces its contrast.
      expect(ratio, theme).toBeGreaterThan(1.9);
    }
  });

  await test.step("the timeline of a healthy run has nothing red", async () => {
    const hasRed = () =>
      cluster.locator("raft-scrubber canvas").evaluate((canvas: HTMLCanvasElement) => {
        const pixels = canvas
          .getContext("2d")
          ?.getImageData(0, 0, canvas.width, canvas.height).data;
        return pixels?.some(
          (red, at) => at % 4 === 0 && red - (pixels[at + 1] ?? 0) > 120 && pixels[at + 3] === 255,
        );
      });
    expect(await hasRed()).toBe(false);
    await call(cluster, (element) => element.apply({ crash: { replica: 1 } }));
    await expect.poll(hasRed).toBe(true);
  });
});
