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
  const cluster = await host(
    page,
    `<raft-cluster scenario='${SCENARIO}' ${attributes}></raft-cluster>`,
  );
  await goTo(cluster, 1_000_000);
  return cluster;
}

async function saved(cluster: Locator, content: "stage" | "logs", format: string): Promise<Buffer> {
  const download = cluster.page().waitForEvent("download");
  await exportAs(cluster, content, format);
  return readFileSync(await (await download).path());
}

test("clusters that were never on screen print their linked moment and layout, and do not start", async ({
  page,
}) => {
  const link = await call(await withValue(page, 'layout="disk"'), ({ link }) => link ?? "");
  const below = [
    ...Array.from({ length: 10 }, () => snippet("markdown", { link })),
    `<raft-cluster link="${link}" layout="rows" parts="ring narration"></raft-cluster>`,
    '<raft-cluster scenario="{"></raft-cluster>',
    '<raft-cluster scenario="leader-crash" parts="guide"></raft-cluster>',
  ];
  await rehost(
    page,
    `<raft-cluster paused style="margin-bottom: 200vh"></raft-cluster>${below.join("")}`,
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

test("an unplayed cluster prints what it is about, unless its author has said so", async ({
  page,
}) => {
  const tag = (inner: string) =>
    `<raft-cluster scenario="failover" level="steps" paused>${inner}</raft-cluster>`;
  const crashed = await withValue(page);
  await call(crashed, (element) => element.apply({ crash: { replica: 2 } }));
  await goTo(crashed, 0);
  const link = await call(crashed, ({ link }) => link ?? "");
  const linked = `<raft-cluster link="${link}" paused></raft-cluster>`;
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
});

test("an unplayed figure prints its outcome from a copy, unless its moment was chosen or it has a task", async ({
  page,
}) => {
  const played = await withValue(page);
  await call(played, (element) => element.apply({ crash: { replica: 2 } }));
  const links: string[] = [];
  for (const us of [0, 10_000]) {
    await goTo(played, us);
    links.push(await call(played, ({ link }) => link ?? ""));
  }
  const [start, early] = links;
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
  const events = await page.evaluateHandle(() => {
    const events: string[] = [];
    for (const name of ["ready", "notice", "activity", "rewind", "error"]) {
      addEventListener(`raft-${name}`, () => events.push(name));
    }
    return events;
  });
  const patterns = [...cases.slice(0, 2), ...cases].map(([, text]) => expect.stringMatching(text));
  expect(await printed(page)).toEqual(patterns);
  expect(await events.jsonValue()).toEqual([]);
  expect((await view(first)).events).toBe(0);

  await call(first, (element) => element.goTo(0));
  await call(guided, ({ controller: { guide } }) => [guide.show(1), guide.show(0)]);
  expect((await printed(page)).slice(0, 2)).toEqual(
    Array(2).fill(expect.stringMatching(/at 0.000 s/)),
  );
});

test("a script can make a figure print its start, although it was never on screen", async ({
  page,
}) => {
  const tag = '<raft-cluster scenario="failover" level="steps" paused></raft-cluster>';
  await host(page, `${tag}<p style="height: 200vh"></p>${tag}`);
  const events = await page.evaluateHandle(async () => {
    const events: string[] = [];
    for (const name of ["ready", "error"]) {
      addEventListener(`raft-${name}`, () => events.push(name));
    }
    await customElements.whenDefined("raft-cluster");
    document.querySelectorAll("raft-cluster")[1]?.goTo(0);
    return events;
  });
  expect(await printed(page)).toEqual(
    [/Crashed/, /at 0.000 s/].map((text) => expect.stringMatching(text)),
  );
  expect(await events.jsonValue()).toEqual([]);
});

test("a cluster whose memory was freed prints as the reader left it", async ({ page }) => {
  const cluster = await withValue(page);
  expect((await printed(page))[0]).not.toContain("Crashed");
  await call(cluster, (element) => {
    element.apply({ crash: { replica: 2 } });
    element.controller.session.suspend();
  });
  expect((await printed(page))[0]).toMatch(/Crashed.*x = 7/);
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

test("a captioned run prints no buttons, and its text once", async ({ page }) => {
  const link = await call(await withValue(page), ({ link }) => link ?? "");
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

test("a saved SVG and PNG look like the stage, in its layout and colours", async ({ page }) => {
  const pixels = (png: Buffer) =>
    sharp(png).resize(200, 120, { fit: "fill" }).removeAlpha().raw().toBuffer();
  for (const attributes of ['theme="dark"', 'layout="rows" level="steps"']) {
    const cluster = await withValue(
      page,
      `${attributes} style="width: 800px; --raft-term-1: #a0f"`,
    );
    await goTo(cluster, 3_000_000);
    const stage = await pixels(await cluster.locator("raft-stage").screenshot());
    const png = await saved(cluster, "stage", "PNG");
    const svg = await saved(cluster, "stage", "SVG");
    await page.goto("about:blank");
    await page.setContent(`<img src="data:image/svg+xml;base64,${svg.toString("base64")}">`);
    for (const picture of [png, await page.locator("img").screenshot()]) {
      const differing = (await pixels(picture)).filter(
        (value, at) => Math.abs(value - (stage[at] ?? 0)) > 40,
      );
      expect(differing.length / stage.length, attributes).toBeLessThan(0.005);
    }
  }
});

test("the logs can be saved alone, also from a view that has no picture of the cluster", async ({
  sharedPage: page,
}) => {
  const cluster = await withValue(page);
  await use(cluster, "Space-time");
  const svg = String(await saved(cluster, "logs", "SVG"));
  expect(svg.match(/>R\d</g)).toEqual([">R1<", ">R2<", ">R3<", ">R4<", ">R5<"]);
  expect(svg.match(/>x ?= ?7</g)).toHaveLength(5);
  await use(cluster, "Export");
  await expect(cluster.getByLabel("Content")).not.toContainText("A picture of the cluster");
});
