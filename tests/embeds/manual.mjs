// The manual's theme, and the style rule that the manual gives to authors.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { env } from "node:process";
import { PINNED_FONTS } from "../../www/tests/fonts.mjs";
import { launchWebKit } from "../../www/tests/webkit.mjs";

const AXE = createRequire(new URL("../../www/package.json", import.meta.url)).resolve("axe-core/axe.min.js");
const GALLERY = readFileSync(new URL("../../docs/src/gallery.md", import.meta.url), "utf8");
const TAGS = [...GALLERY.matchAll(/^```html\n(<raft-cluster.*?)^```/gms)].map(([, tag]) => tag);
const PUBLISHING = readFileSync(new URL("../../docs/src/publishing.md", import.meta.url), "utf8");

const DESKTOP = [1260, 760];
const PHONE = [320, 560];
const NARROW_LANDSCAPE = [640, 340];
const WIDE_LANDSCAPE = [932, 340];
const VISITS = [
  ["docs/gallery.html#snapshots-and-log-compaction", DESKTOP, PHONE, NARROW_LANDSCAPE],
  ["docs/ten-minutes.html#5-a-majority-is-not-always-enough", PHONE],
  ["docs/cluster.html#revise-a-figure", DESKTOP, PHONE],
  ["with-rule.html#last", DESKTOP, PHONE, WIDE_LANDSCAPE],
  ["without-rule.html#last", DESKTOP],
];

/** Follows links to sections below figures. The other engines would hide a moving page by their scroll anchoring. */
export async function linksArriveInWebKit(address, site) {
  assert.ok(env.RAFTARIUM_WEBKIT, "`cargo xtask test embeds-webkit` sets RAFTARIUM_WEBKIT");
  writeChapters(site);
  const browser = await launchWebKit(env.RAFTARIUM_WEBKIT, PINNED_FONTS);
  const faults = [];
  try {
    await browser.goto(`${address}window.html`);
    for (const [path, ...sizes] of VISITS) {
      for (const [width, height] of sizes) {
        // WebKit's window can't be as small as a phone.
        const frame = `<iframe src="${path}" width="${width}" height="${height}" style="border: 0"></iframe>`;
        await browser.evaluate(`void (document.body.innerHTML = ${JSON.stringify(frame)})`);
        const found = await browser.evaluate(`(${faultsOnArrival})(frames[0])`);
        faults.push(...found.map((fault) => `${path}, ${width}×${height}: ${fault}`));
      }
    }
  } finally {
    await browser.close();
  }
  assert.deepEqual(faults, []);
}

/** Writes plain pages with the gallery's tags. The rule must also work if the script arrives after the page has loaded. */
function writeChapters(site) {
  const rule = /^```css\n(.*?raft-cluster.*?)^```/ms.exec(PUBLISHING)?.[1] ?? "";
  const chapter = (head, figures) =>
    `<!doctype html><meta charset="utf-8">${head}${figures.join("<p>A paragraph.</p>")}<h2 id="last">The last section</h2><p style="height: 200vh"></p>`;
  const late = '<script>onload = () => setTimeout(() => import("./raftarium-light.js"), 100)</script>';
  const early = '<script type="module" src="raftarium-light.js"></script><body style="max-width: 750px">';
  // The rule reserves no room for a score, whose height depends on how its figures wrap.
  const reserved = TAGS.filter((tag) => !/parts="[^"]*score/.test(tag));
  writeFileSync(join(site, "with-rule.html"), chapter(`<style>${rule}</style>${late}`, reserved));
  writeFileSync(join(site, "without-rule.html"), chapter(early, Array(3).fill('<raft-cluster scenario="failover" level="steps" paused></raft-cluster>')));
  writeFileSync(join(site, "window.html"), '<!doctype html><body style="margin: 0">');
}

/**
 * Waits until the clusters of a frame are laid out, and returns the faults of that layout. It runs in the browser,
 * whose driver limits the wait.
 */
async function faultsOnArrival(frame) {
  const clusters = () => [...frame.document.querySelectorAll("raft-cluster")];
  const partOf = (cluster, selector) => cluster.shadowRoot?.querySelector(selector);
  // A test is graded even out of view, and its figure is laid out again when the score arrives.
  const lacksScore = (cluster) => cluster.parts?.includes("score") && !partOf(cluster, "raft-score")?.offsetHeight;
  const isLaidOut = (cluster) => partOf(cluster, "raft-stage")?.style.minHeight && !lacksScore(cluster);
  const isLoaded = () => frame.document.readyState === "complete" && clusters().length > 0 && clusters().every(isLaidOut);
  while (!isLoaded()) await new Promise(requestAnimationFrame);
  await frame.document.fonts.ready;
  // A cluster changes its height for a few more frames.
  for (let frames = 0; frames < 10; frames += 1) await new Promise(requestAnimationFrame);
  const faults = [];
  const { top } = frame.document.getElementById(frame.location.hash.slice(1)).getBoundingClientRect();
  if (top < -1 || top > 100) faults.push(`the heading is at ${Math.round(top)} px`);
  for (const cluster of clusters()) {
    const name = cluster.getAttribute("scenario")?.slice(0, 30);
    const { scrollHeight, clientHeight } = partOf(cluster, ".cluster");
    if (scrollHeight > clientHeight + 1) faults.push(`${name} loses ${scrollHeight - clientHeight} px`);
    const needed = partOf(cluster, ".line")?.getBoundingClientRect().bottom - partOf(cluster, "raft-stage").getBoundingClientRect().top;
    if (needed > frame.innerHeight) faults.push(`${name} needs ${Math.round(needed)} px for its picture and caption`);
  }
  return faults;
}

/** Firefox ignores `break-after: avoid`. Each figure's tag is printed below it, and shows which page has the figure. */
export async function printsHeadingsWithFigures(firefox, address) {
  const page = await firefox.newPage();
  page.setDefaultTimeout(120_000);
  try {
    await page.goto(`${address}docs/gallery.html`);
    await page.waitForFunction(() => document.querySelector("raft-cluster").loadFullModule?.());
    await page.waitForFunction(() => [...document.querySelectorAll("raft-cluster")].every((it) => it.controller));
    const input = await page.pdf({ format: "A4", timeout: 120_000 });
    const sheets = execFileSync("pdftotext", ["-layout", "-", "-"], { input, encoding: "utf8" }).normalize("NFKC").split("\f");
    const figures = [...GALLERY.matchAll(/^### (.*)\n\n(?:.+\n)+\n<raft-cluster (scenario="[^"]+"|link=)/gm)];
    assert.equal(figures.length, TAGS.length, "each figure follows a heading and one paragraph");
    const hasBoth = (sheet, heading, tag) => sheet.split("\n").some((line) => line.trim() === heading) && sheet.includes(tag);
    const apart = figures.filter(([, heading, tag]) => !sheets.some((sheet) => hasBoth(sheet, heading, tag)));
    assert.deepEqual(apart.map(([, heading]) => heading), [], "these headings are not on their figure's page");
  } finally {
    await page.close();
  }
}

export async function codeIsAccessible(browser, address) {
  const page = await browser.newPage({ viewport: { width: 800, height: 600 } });
  // This page has all chapters, and would open the dialog for printing.
  await page.addInitScript("print = () => {}");
  await page.route("**/tags.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
  await page.goto(`${address}docs/print.html`);
  await page.addScriptTag({ path: AXE });
  const violations = (rule) =>
    page.evaluate(async (rule) => {
      await new Promise(requestAnimationFrame);
      const { violations } = await axe.run("pre", { runOnly: [rule], resultTypes: ["violations"] });
      return violations.flatMap(({ nodes }) => nodes.map(({ html }) => html.slice(0, 80)));
    }, rule);
  // axe is slow on the whole book, and one block for each colour is enough.
  await page.evaluate(() => {
    const spans = [...document.querySelectorAll("pre code span")];
    const blocks = new Map(spans.map((span) => [span.className, span.closest("pre")]));
    document.querySelector("main").replaceChildren(...new Set(blocks.values()));
  });
  assert.deepEqual(await violations("scrollable-region-focusable"), []);
  for (const theme of ["light", "navy", "ayu"]) {
    await page.locator(`#mdbook-theme-${theme}`).dispatchEvent("click");
    assert.deepEqual(await violations("color-contrast"), [], theme);
  }
  await page.close();
}

/** mdBook turns the page at each arrow key that reaches the document. */
export async function keepsArrowKeys(browser, address) {
  const page = await browser.newPage({ viewport: { width: 360, height: 740 } });
  await page.goto(`${address}docs/gallery.html`);
  // This listener comes before mdBook's, and replaces it.
  await page.evaluate(() => {
    globalThis.turns = 0;
    document.documentElement.addEventListener("keydown", (event) => {
      globalThis.turns += 1;
      event.stopPropagation();
    });
  });
  const turnsAfter = async (control) => {
    await control.press("ArrowRight");
    return page.evaluate(() => globalThis.turns);
  };
  const figure = page.locator("raft-cluster").first();
  await figure.scrollIntoViewIfNeeded();
  await figure.locator(".narration").waitFor();
  assert.equal(await turnsAfter(figure.getByRole("button", { name: "Step forward" })), 0, "a figure");
  assert.equal(await turnsAfter(page.locator("pre code").first()), 0, "a code block");
  assert.equal(await turnsAfter(page.locator("main a").first()), 1, "the text");
  await page.close();
}

export async function galleryLeadsToFiguresAndSite(browser, address) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.goto(`${address}docs/gallery.html`);
  const broken = await page.locator(".thumbnails a").evaluateAll((links) =>
    links.filter((link) => !document.getElementById(link.hash.slice(1)) || !link.querySelector("img").naturalWidth).map(({ hash }) => hash),
  );
  assert.deepEqual(broken, [], "these thumbnails lack their picture or their section");
  await page.getByRole("link", { name: "A test with its score" }).and(page.locator(".thumbnails a")).click();
  const test = page.locator("raft-cluster").last();
  await test.getByRole("region", { name: "Score" }).waitFor();
  await test.getByText("Preview:").waitFor();
  const replicas = await test.evaluate(({ controller }) => controller.shown.frame.view.replicas);
  const states = replicas.map(({ role, status }) => (status === "crashed" ? status : role));
  assert.deepEqual(states.filter((state) => state !== "follower").sort(), ["crashed", "leader"], "the test's poster");
  for (const name of ["Raftarium", "Laboratory"]) {
    const link = page.getByRole("banner").getByRole("link", { name, exact: true });
    assert.equal(await link.evaluate(({ href }) => href), `${address}#laboratory`);
  }
  await page.close();
}
