// Regenerates the pictures of the README and the manual from the built page:
// `cargo xtask pictures`. `node docs/pictures.mjs NAME…` makes only the named pictures.
//
// The pictures are lossless WebP, which needs a third of the bytes of a PNG and keeps small text
// sharp.

import { readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

import { DIST, launch, serve } from "../benches/browser.mjs";

const sharp = createRequire(new URL("../www/package.json", import.meta.url))("sharp");

const FOLDER = fileURLToPath(new URL("src/pictures/", import.meta.url));
const TEST_FILES = [
  "020-simple-writes",
  "070-crash-leader",
  "110-partition-hard",
  "160-advanced-all",
].map((name) => fileURLToPath(new URL(`../src/course/shipped/${name}.json`, import.meta.url)));
const EMBED = fileURLToPath(new URL("../tests/embeds/plain/index.html", import.meta.url));
const SCHEMES = ["light", "dark"];

/** The animation plays the last `spanUs` before each step in frames of `stepUs`, and rests at the step. */
const FAILOVER = { steps: [0, 2, 3], spanUs: 42_000, stepUs: 1_500, frameMs: 90, restMs: 3000 };

/** Each `show` opens a part of the page and returns it. `film` returns the frames of an animation. */
const PICTURES = {
  failover: { schemes: SCHEMES, film: filmFailover },
  cluster: { schemes: SCHEMES, show: showCluster },
  endings: { schemes: ["light"], show: (page) => showLesson(page, "3.8.7", "raft-endings canvas") },
  course: { schemes: ["light"], show: showCourse },
  report: { schemes: ["light"], show: showReport },
  embed: { schemes: ["light"], show: showEmbed },
  logs: { schemes: ["light"], show: showLogs },
};

const { server, url } = await serve(DIST);
const browser = await launch();
try {
  for (const [name, { schemes, show, film }] of Object.entries(PICTURES)) {
    if (process.argv.length > 2 && !process.argv.includes(name)) {
      continue;
    }
    for (const colorScheme of schemes) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, colorScheme });
      const frames = await film?.(page);
      const image = frames
        ? sharp(frames.map(({ png }) => png), { join: { animated: true } })
        : sharp(await (await show(page)).screenshot());
      const delay = frames?.map(({ ms }) => ms);
      const bytes = await image.webp({ lossless: true, loop: 0, delay }).toBuffer();
      const file = `${name}-${colorScheme}.webp`;
      await writeFile(`${FOLDER}${file}`, bytes);
      console.log(`docs/src/pictures/${file}  ${Math.round(bytes.length / 1000)} kB`);
      await page.close();
    }
  }
} finally {
  await browser.close();
  server.close();
}


/** Opens the cluster just after a crash, while the new leader's first entries are in flight. */
async function showCluster(page) {
  await page.goto(`${url}?scenario=leader-crash`);
  await goTo(page, 1_183_000);
  return page;
}

/** Opens the first example of the manual's page about embedding, 1.2 s into the run. */
async function showEmbed(page) {
  await page.setViewportSize({ width: 800, height: 600 });
  await page.goto(`${url}#laboratory`);
  await page.waitForFunction(() => document.querySelector("raft-cluster")?.snapshot);
  const html = await readFile(EMBED, "utf8");
  await page.evaluate((html) => {
    const { body } = new DOMParser().parseFromString(html, "text/html");
    document.head.querySelector("link[rel=stylesheet]")?.remove();
    document.body.replaceWith(document.adoptNode(body));
  }, html);
  await goTo(page, 1_200_000);
  return { screenshot: () => page.screenshot({ fullPage: true }) };
}

/** Opens the README's table of logs. */
async function showLogs(page) {
  const readme = await readFile(new URL("../README.md", import.meta.url), "utf8");
  const [table] = /^<raft-logs.*?<\/raft-logs>/ms.exec(readme);
  await page.setViewportSize({ width: 800, height: 600 });
  await page.setContent(`<!doctype html><script src="${url}raftarium.js"></script>${table}`);
  await page.getByText("can win the next election").first().waitFor();
  return page.locator("raft-logs");
}

async function goTo(page, us, settleMs = 500) {
  await page.waitForFunction(() => document.querySelector("raft-cluster")?.snapshot);
  await page.evaluate(async ([us, settleMs]) => {
    const { controller } = document.querySelector("raft-cluster");
    controller.pause();
    controller.time.seek({ to: { time_us: us } });
    do {
      await new Promise(requestAnimationFrame);
    } while (controller.state.seeking);
    await new Promise((resolve) => setTimeout(resolve, settleMs));
  }, [us, settleMs]);
}

/** Runs four of the shipped test files, to compare eager replication with the default. */
async function showCourse(page) {
  await page.goto(`${url}#course`);
  const course = page.locator("raft-course");
  await course.getByLabel("Replication").selectOption("eager");
  await course.getByLabel("Test files").setInputFiles(TEST_FILES);
  await course.getByText(/^Done: /).waitFor({ timeout: 300_000 });
  return course;
}

/** Opens a failure that the judge has found in the current report viewer. */
async function showReport(page) {
  const read = (path) => readFile(new URL(path, import.meta.url), "utf8");
  const viewer = await read("../src/cli/judge/viewer.html");
  const run = await read("../tests/promises/judged/old-answer.json");
  await page.setContent(viewer.replace('{"judged_run":0}', () => run.replaceAll("<", "\\u003c")));
  await page.getByRole("application").waitFor();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  return page;
}

/** Returns the frames of lesson 2's failover that loses a value, followed by its two endings. */
async function filmFailover(page) {
  const { steps, spanUs, stepUs, frameMs, restMs } = FAILOVER;
  await page.setViewportSize({ width: 1200, height: 690 });
  const frames = [];
  for (const step of steps) {
    const cluster = await showLesson(page, `2.10.${step + 1}`, "raft-stage");
    const endUs = await cluster.evaluate(({ controller }) => {
      // A paused step draws only the messages that it is about, unless it names nothing.
      const { lesson, at } = controller.state.guide;
      lesson.steps[at].about = [];
      return controller.frame.nowUs;
    });
    for (let us = endUs - spanUs; us <= endUs; us += stepUs) {
      await goTo(page, us, 50);
      frames.push({ png: await cluster.screenshot(), ms: us < endUs ? frameMs : restMs });
    }
  }
  const endings = await showLesson(page, "2.11.5", "raft-endings canvas");
  return [...frames, { png: await endings.screenshot(), ms: 2 * restMs }];
}

async function showLesson(page, address, selector) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("about:blank");
  await page.goto(`${url}#learn.lesson-${address}`);
  await page.waitForFunction(() => document.querySelector("raft-cluster").controller?.state.guide?.place);
  await page.locator(selector).first().waitFor();
  await page.locator("raft-guide .big").blur();
  await page.waitForTimeout(500);
  return page.locator("raft-cluster");
}
