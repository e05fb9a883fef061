/** The element as a figure: on paper, and saved as a picture. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import sharp from "sharp";
import { snippet } from "../../src/base/text/snippets.js";
import { call, expect, goTo, test, view } from "../cluster.js";
import { exportAs, use } from "../menus.mjs";
import { host, printed, rehost } from "./host-page.js";

/** A cluster that stores x = 7 in its first second. */
const SCENARIO = JSON.stringify({
  seed: 1,
  actions: [{ at_us: 0, do: { request: { operation: { put: { key: "x", value: "7" } } } } }],
});

async function withValue(page: Page, attributes = ""): Promise<Locator> {
  const cluster = await rehost(
    page,
    `<raft-cluster scenario='${SCENARIO}' ${attributes} paused></raft-cluster>`,
  );
  await goTo(cluster, 1_000_000);
  return cluster;
}

async function saved(cluster: Locator, content: "stage" | "logs", format: string): Promise<Buffer> {
  const download = cluster.page().waitForEvent("download");
  await exportAs(cluster, content, format);
  return readFileSync(await (await download).path());
}

/** Like `printed`, but only sends the browser's events, because laying out the pages takes long. */
function preparedForPrint(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    dispatchEvent(new Event("beforeprint"));
    const texts = Array.from(
      document.querySelectorAll("raft-cluster"),
      ({ shadowRoot }) => shadowRoot?.querySelector(".printout")?.textContent ?? "",
    );
    dispatchEvent(new Event("afterprint"));
    return texts;
  });
}

/** Returns a list that collects the names of the events that the page's clusters send from now on. */
function eventsFromNow(page: Page) {
  return page.evaluateHandle(() => {
    const events: string[] = [];
    for (const cluster of document.querySelectorAll("raft-cluster")) {
      for (const name of ["ready", "notice", "activity", "rewind", "error"]) {
        cluster.addEventListener(`raft-${name}`, () => events.push(name));
      }
    }
    return events;
  });
}

const linkOf = (cluster: Locator) => call(cluster, ({ link }) => link ?? "");

test("a cluster that has run prints its moment", async ({ sharedPage: page }) => {
  const link = await linkOf(await withValue(page, 'layout="disk" level="none"'));

  await test.step("a cluster whose memory was freed prints as the reader left it", async () => {
    const cluster = await withValue(page, 'level="none"');
    expect((await preparedForPrint(page))[0]).not.toContain("Crashed");
    await call(cluster, (element) => {
      element.apply({ crash: { replica: 2 } });
      element.controller.session.suspend();
    });
    expect((await preparedForPrint(page))[0]).toMatch(/Crashed.*x = 7/);
  });

  await test.step("clusters that were never on screen print their linked moment and layout, and do not start", async () => {
    const below = [
      ...Array.from({ length: 10 }, () => snippet("markdown", { link })),
      `<raft-cluster link="${link}" layout="rows" parts="ring narration"></raft-cluster>`,
      '<raft-cluster scenario="{"></raft-cluster>',
      '<raft-cluster scenario="leader-crash" parts="guide"></raft-cluster>',
    ];
    await rehost(
      page,
      `<raft-cluster level="none" paused style="margin-bottom: 200vh"></raft-cluster>${below.join("")}`,
    );
    const [, ...texts] = await printed(page);
    expect(texts.splice(0, 10)).toEqual(Array(10).fill(expect.stringMatching(/Memory.*x = 7/)));
    expect(texts).toEqual([
      expect.stringMatching(/^(?!.*Memory).*x = 7/),
      "",
      expect.stringContaining("R5"),
    ]);
    const started = await page.evaluate(
      () => [...document.querySelectorAll("raft-cluster")].filter(({ run }) => run).length,
    );
    expect(started).toBe(1);
    await expect(page.locator(".printout svg")).toHaveCount(0);
    await page.emulateMedia({ media: "print" });
    await expect(page.locator("[layout=rows] .printout svg")).toBeVisible();
    await expect(page.locator("[layout=rows] .sides")).toBeHidden();
  });
});

test("an unplayed figure prints more than its empty logs", async ({ sharedPage: page }) => {
  const played = await withValue(page, 'level="none"');
  await call(played, (element) => element.apply({ crash: { replica: 2 } }));
  await goTo(played, 0);
  const start = await linkOf(played);
  await goTo(played, 10_000);
  const early = await linkOf(played);

  await test.step("an unplayed cluster prints what it is about, unless its author has said so", async () => {
    const tag = (inner: string) =>
      `<raft-cluster scenario="failover" level="steps" paused>${inner}</raft-cluster>`;
    const linked = `<raft-cluster link="${start}" paused></raft-cluster>`;
    const far = '<div style="height: 200vh"></div>';
    await rehost(page, `${tag("")}${tag("<p>Mine.</p>")}${far}${tag("\n")}${linked}`);
    await page.emulateMedia({ media: "print" });
    const captions = page.locator(".printout > p");
    const title = "A value survives a crash";
    await expect(captions).toHaveText([title, title, /R2 crashes/]);
    await expect(captions.first()).toBeVisible();
    await page.emulateMedia({ media: "screen" });
    await expect(captions).toHaveCount(0);
    await goTo(page.locator("raft-cluster").first(), 500_000);
    await page.emulateMedia({ media: "print" });
    await expect(captions).toHaveCount(2);
    await page.emulateMedia({ media: null });
  });

  await test.step("a script can make a figure print its start, although it was never on screen", async () => {
    const tag = '<raft-cluster scenario="failover" level="steps" paused></raft-cluster>';
    await rehost(page, `${tag}<p style="height: 200vh"></p>${tag}`);
    const events = await eventsFromNow(page);
    await call(page.locator("raft-cluster").nth(1), (element) => element.goTo(0));
    expect(await preparedForPrint(page)).toEqual(
      [/Crashed/, /at 0.000 s/].map((text) => expect.stringMatching(text)),
    );
    expect(await events.jsonValue()).toEqual([]);
  });

  await test.step("an unplayed figure prints its outcome from a copy, unless its moment was chosen or it has a task", async () => {
    const lesson = (last: object) =>
      `parts="guide" scenario='${JSON.stringify({ title: "Mine", recording: start, steps: [{ say: "First." }, { say: "Last.", ...last }] })}'`;
    const task = { goal: { leaders: 2 }, until_us: 5_000_000 };
    const story = [{ say: "One." }, { say: "Two.", at_us: 900_000 }];
    const cases = [
      ['scenario="failover" level="steps" paused', /Crashed.*x = 1/],
      [lesson({ at_us: 900_000 }), /^(?!.*Crashed).*x = 7.*First. Last.$/],
      [`link="${start}" level="steps"`, /Crashed.*x = 7/],
      [`link="${early}" level="steps"`, /at 0.010 s/],
      [lesson({ at_us: 900_000, task }), /at 0.000 s/],
      [lesson({ at_us: 3_600_000_000 }), /at 0.000 s/],
      [`scenario='{"seed": 1}' paused`, /at 0.000 s/],
      [`parts="guide" scenario='${JSON.stringify({ story })}'`, /at 0.900 s.*One. Two.$/],
      ['parts="guide" scenario="agreement"', /at 0.000 s/],
    ] as const;
    const tags = cases.map(([attributes]) => `<raft-cluster ${attributes}></raft-cluster>`);
    await page.setViewportSize({ width: 1280, height: 2000 });
    const first = await rehost(
      page,
      `${tags[0]}${tags[1]}<p style="height: 200vh"></p>${tags.join("")}`,
    );
    const guided = page.locator("raft-cluster").nth(1);
    await expect(guided.locator("raft-guide")).toContainText("First.");
    const events = await eventsFromNow(page);
    const patterns = [...cases.slice(0, 2), ...cases].map(([, text]) =>
      expect.stringMatching(text),
    );
    expect(await preparedForPrint(page)).toEqual(patterns);
    expect(await events.jsonValue()).toEqual([]);
    expect((await view(first)).events).toBe(0);

    await call(first, (element) => element.goTo(0));
    await call(guided, ({ controller: { guide } }) => [guide.show(1), guide.show(0)]);
    expect((await preparedForPrint(page)).slice(0, 2)).toEqual(
      Array(2).fill(expect.stringMatching(/at 0.000 s/)),
    );
  });
});

test("on paper a light picture replaces the controls, unless the author has given a picture", async ({
  sharedPage: page,
}) => {
  const cluster = await host(
    page,
    `<raft-cluster paused scenario="{}" parts="ring logs form narration" style="height: 200px"><p>A caption.</p></raft-cluster>
    <raft-cluster paused id="own"><p><svg><text y="20">My picture.</text></svg></p></raft-cluster>`,
    "<style>body { background: black } raft-cluster { --raft-ground: #222; --raft-ink: #eee }</style>",
  );
  await expect(page.getByText("A caption.")).toBeHidden();
  await page.emulateMedia({ media: "print" });
  const picture = cluster.locator(".printout > svg");
  await expect(picture).toBeVisible();
  await expect(picture.locator("rect").first()).toHaveAttribute("fill", "#ffffff");
  const [inner, outer] = [await picture.boundingBox(), await cluster.boundingBox()];
  expect(inner?.height).toBeLessThan(outer?.height ?? 0);
  await expect(page.getByText("A caption.")).toBeVisible();
  // A dark deck prints its background, so the dark text needs its own.
  await expect(cluster).toHaveCSS("background-color", "rgb(255, 255, 255)");
  await expect(cluster).toHaveCSS("print-color-adjust", "exact");
  await expect(page.getByText("A caption.")).toHaveCSS("color", "rgb(22, 27, 34)");
  await expect(cluster.locator("raft-event-list")).toBeVisible();
  await expect(
    cluster.locator(
      "canvas:visible, .opener:visible, raft-transport:visible, raft-client-form:visible",
    ),
  ).toHaveCount(0);
  await expect(page.getByText("My picture.")).toBeVisible();
  await expect(page.locator("#own .cluster")).toBeHidden();
  await expect(page.locator("#own .printout")).toBeEmpty();
});

test("a captioned run prints no buttons, and its text once", async ({ sharedPage: page }) => {
  const link = await linkOf(await withValue(page, 'level="none"'));
  const lesson = { title: "Mine", steps: [{ say: "First." }, { say: "Then.", at_us: 500_000 }] };
  const about = "All captions.";
  const picture = '<svg><text y="20">My picture.</text></svg>';
  await page.setViewportSize({ width: 1280, height: 2000 });
  await rehost(
    page,
    snippet("mdbook", { link, lesson, about }) +
      snippet("mdbook", { link, lesson, about, picture }),
  );
  const captions = page.getByText("First.").filter({ visible: true });
  await expect(captions).toHaveCount(2);
  await page.emulateMedia({ media: "print" });
  await expect(page.getByText("My picture.")).toBeVisible();
  await expect(captions).toHaveCount(0);
  await expect(page.getByText("All captions.").filter({ visible: true })).toHaveCount(2);
  await expect(page.locator("raft-guide :is(button, .dots):visible")).toHaveCount(0);
});

test("a cluster is saved as a picture", async ({ sharedPage: page }) => {
  await test.step("a saved SVG and PNG look like the stage, in its layout and colours", async () => {
    const pixels = (png: Buffer) =>
      sharp(png).resize(200, 120, { fit: "fill" }).removeAlpha().raw().toBuffer();
    for (const attributes of ['layout="rows" level="steps"', 'theme="dark"']) {
      const cluster = await withValue(
        page,
        `${attributes} style="width: 800px; --raft-term-1: #a0f"`,
      );
      await goTo(cluster, 3_000_000);
      const stage = await pixels(await cluster.locator("raft-stage").screenshot());
      const png = await saved(cluster, "stage", "PNG");
      const svg = await saved(cluster, "stage", "SVG");
      const image = `<img src="data:image/svg+xml;base64,${svg.toString("base64")}" style="position: fixed; inset: 0; z-index: 99">`;
      await cluster.evaluate(
        (element, image) => element.insertAdjacentHTML("afterend", image),
        image,
      );
      const shown = page.locator("body > img");
      await shown.evaluate((image: HTMLImageElement) => image.decode());
      const drawn = await shown.screenshot();
      await shown.evaluate((image) => image.remove());
      for (const picture of [png, drawn]) {
        const differing = (await pixels(picture)).filter(
          (value, at) => Math.abs(value - (stage[at] ?? 0)) > 40,
        );
        expect(differing.length / stage.length, attributes).toBeLessThan(0.005);
      }
    }
  });

  await test.step("the logs can be saved alone, also from a view that has no picture of the cluster", async () => {
    const cluster = page.locator("raft-cluster");
    await use(cluster, "Space-time");
    const svg = String(await saved(cluster, "logs", "SVG"));
    expect(svg.match(/>R\d</g)).toEqual([">R1<", ">R2<", ">R3<", ">R4<", ">R5<"]);
    expect(svg.match(/>x ?= ?7</g)).toHaveLength(5);
    await use(cluster, "Export");
    await expect(cluster.getByLabel("Content")).not.toContainText("A picture of the cluster");
  });
});
