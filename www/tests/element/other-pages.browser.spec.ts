/** Tests how the host page affects an element, and the embed code generated for other pages. */
import { marked } from "marked";
import { SYSTEMS, type System, snippet } from "../../src/base/text/snippets.js";
import { defaultTheme } from "../../src/picture/canvas/palette.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { svgText } from "../../src/picture/canvas/svg.js";
import { call, expect, nextFrames, ready, view } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { host, replaceBody } from "./host-page.js";

test("an element in another's page", async ({ sharedPage: page }) => {
  await test.step("the element is light or dark as the page around it, unless it is told", async () => {
    await page.emulateMedia({ colorScheme: "light" });
    const cluster = await host(
      page,
      `<main><raft-cluster level="play" paused></raft-cluster></main>`,
    );
    const scheme = () => cluster.evaluate((element) => getComputedStyle(element).colorScheme);
    expect(await scheme()).toBe("light");
    const paint = (background: string) =>
      page.evaluate((background) => {
        document.body.style.background = background;
      }, background);
    await paint("#161923");
    await expect.poll(scheme).toBe("dark");
    // A white page gets the light theme, even if the system is dark.
    await page.emulateMedia({ colorScheme: "dark" });
    await paint("white");
    await expect.poll(scheme).toBe("light");
    await call(cluster, (element) => {
      element.theme = "dark";
    });
    await expect.poll(scheme).toBe("dark");
  });

  await test.step("the level of the controls has a name that no tool knows, and its old one", async () => {
    await replaceBody(
      page,
      `<raft-cluster level="steps" controls paused></raft-cluster>
     <raft-cluster level="steps" paused></raft-cluster>`,
    );
    for (const index of [0, 1]) {
      const cluster = page.locator("raft-cluster").nth(index);
      // A cluster begins only when it is in sight.
      await cluster.scrollIntoViewIfNeeded();
      await ready(cluster);
      await expect(cluster.locator("raft-timeline")).toBeVisible();
      await expect(cluster.locator("raft-scenario-picker")).toHaveCount(0);
    }
  });

  await test.step("what is done to an element out of sight begins its world", async () => {
    const cluster = await replaceBody(
      page,
      `<p style="height: 4000px"></p><raft-cluster seed="7"></raft-cluster>`,
    );
    await page.evaluate(() => scrollTo(0, 0));
    await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
    await expect
      .poll(() => call(cluster, (element) => element.simulation?.view().replicas[1]?.status))
      .toBe("crashed");
  });

  await test.step("a title stays text in whatever page a moment is written into", async () => {
    const title =
      "One\n\n**bold** [here](https://example.org)\n```\n# heading\n{{ 7*7 }} <img src=x>";
    const ruler = { font: "", measureText: () => ({ width: 500 }) };
    const brush = new SketchBrush(ruler, { ...defaultTheme("light"), font: "serif" });
    brush.label(title, 0, 10);
    const picture = svgText(brush.sketch(500, 20), title);
    for (const system of Object.keys(SYSTEMS) as System[]) {
      const written = snippet(system, { link: "#run.1.AA", picture });
      expect(written, system).not.toContain("{{");
      expect(written.split("\n").filter((line) => line.startsWith("```")).length % 2).toBe(0);
      expect(written, system).not.toContain("# heading\n");
    }
    const markdown = snippet("markdown", { link: "#run.1.AA", picture });
    const html = await marked.parse(`Before.\n\n${markdown}\nAfter.`);
    const texts = (selector: string) =>
      page.evaluate(
        ({ html, selector }) => {
          const parsed = new DOMParser().parseFromString(html, "text/html");
          return [...parsed.querySelectorAll(selector)].map((it) => it.textContent);
        },
        { html, selector },
      );
    expect(await texts("strong, a, h1, img")).toEqual([]);
    expect((await texts("svg text")).join().replaceAll(/\s+/g, " ")).toContain(
      "One **bold** [here](https://example.org) ``` # heading {{ 7*7 }} <img src=x>",
    );
    expect(await texts("p")).toEqual(["Before.", "After."]);
  });
});

test("a link opens whole: the timeline is complete, and the store shows the same keys", async ({
  page,
  lab,
}) => {
  lab.controller.open("minority-partition", 3);
  lab.goTo(3_000_000);
  lab.controller.selection.showPanel("docked");
  const wanted = lab.view.events;
  const link = `#${lab.controller.sharing.address()?.fragment}`;
  const cluster = page.locator("raft-cluster");
  const drawn = (part: string) =>
    cluster.locator(part).evaluate((canvas) => (canvas as HTMLCanvasElement).toDataURL());
  const opened: string[] = [];
  for (let load = 0; load < 2; load += 1) {
    await page.goto(`./?load=${load}${link}`);
    await expect.poll(async () => (await view(cluster)).events).toBe(wanted);
    await expect.poll(() => call(cluster, (it) => it.controller.state.seeking)).toBe(undefined);
    await call(cluster, (element) => element.pause());
    await nextFrames(page, 2);
    const timeline = await drawn("raft-scrubber canvas");
    // A forced redraw does not change the picture.
    await call(cluster, (element) => element.refreshTheme());
    await nextFrames(page, 2);
    expect(await drawn("raft-scrubber canvas")).toBe(timeline);
    opened.push(await drawn("raft-stage canvas.back"));
  }
  expect(opened[1]).toBe(opened[0]);
});
