// Regenerates the pictures of the README and the manual from the built page:
// `cargo xtask pictures`. `node docs/pictures.mjs NAME…` makes only the named pictures. The name `gallery`
// stands for the gallery's thumbnails, which also work with `RAFTARIUM_SITE=www/dist-dev`.
//
// The pictures are lossless WebP, which needs a third of the bytes of a PNG and keeps small text
// sharp.

import { readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { DIST, launch, serve } from "../benches/browser.mjs";
import { drawThumbnails } from "./thumbnails.mjs";

const sharp = createRequire(new URL("../www/package.json", import.meta.url))("sharp");

const FOLDER = fileURLToPath(new URL("src/pictures/", import.meta.url));
const TEST_FILES = [
  "020-simple-writes",
  "070-crash-leader",
  "110-partition-hard",
  "160-advanced-all",
].map((name) => fileURLToPath(new URL(`../src/runs/test_file/shipped/${name}.json`, import.meta.url)));
const SCHEMES = ["light", "dark"];

/** The time between two frames of the animation, and its rest after each result. */
const FRAME_MS = 128;
const REST_MS = 1500;

/** Each `show` opens a part of the page and returns it. `film` returns the frames of an animation. */
const PICTURES = {
  failover: { schemes: SCHEMES, film: filmFailover },
  cluster: { schemes: ["light"], show: showCluster },
  endings: { schemes: ["light"], show: (page) => showLesson(page, "3.8.7", "raft-endings canvas") },
  course: { schemes: ["light"], show: showCourse },
  report: { schemes: ["light"], show: showReport },
  figures: { schemes: ["light"], show: showFigures },
};

const isWanted = (name) => process.argv.length <= 2 || process.argv.includes(name);

const { server, url } = await serve(resolve(process.env.RAFTARIUM_SITE ?? DIST));
const browser = await launch();
try {
  if (isWanted("gallery")) {
    await drawThumbnails(browser, url, sharp);
  }
  for (const [name, { schemes, show, film }] of Object.entries(PICTURES)) {
    if (!isWanted(name)) {
      continue;
    }
    for (const colorScheme of schemes) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, colorScheme });
      const frames = await film?.(page);
      const image = frames
        ? sharp(frames.map(({ png }) => png), { join: { animated: true }, limitInputPixels: false })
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
  await page.goto(`${url}?scenario=failover`);
  await goTo(page, 814_000);
  return page;
}

/** Opens the README's tag above the gallery's figure of a log's repair. Both show their posters. */
async function showFigures(page) {
  const tagIn = async (path, scenario) => {
    const text = await readFile(new URL(path, import.meta.url), "utf8");
    return `${text.match(new RegExp(`<raft-cluster scenario="${scenario}".*?>`))[0]}</raft-cluster>`;
  };
  const tags = [await tagIn("../README.md", "failover"), await tagIn("src/gallery.md", "log-repair")];
  const body = `<!doctype html><html lang="en"><script type="module" src="raftarium-light.js"></script>
    <body style="display: grid; gap: 16px; margin: 0">${tags.join("")}`;
  await page.setViewportSize({ width: 760, height: 1200 });
  await page.route("**/figures.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(`${url}figures.html`);
  await page.waitForFunction(() =>
    [...document.querySelectorAll("raft-cluster")].every((tag) => tag.controller?.state.showsPoster),
  );
  await page.waitForTimeout(1000);
  return page.locator("body");
}

async function goTo(page, us) {
  await page.waitForFunction(() => document.querySelector("raft-cluster")?.snapshot);
  await page.evaluate(async (us) => {
    const { controller } = document.querySelector("raft-cluster");
    controller.pause();
    controller.time.seek({ to: { time_us: us } });
    do {
      await new Promise(requestAnimationFrame);
    } while (controller.state.seeking);
    await new Promise((resolve) => setTimeout(resolve, 500));
  }, us);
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
  const viewer = await read("../src/cli/programs/judge/viewer.html");
  const run = await read("../tests/saved/judged/old-answer.json");
  await page.setContent(viewer.replace('{"judged_run":0}', () => run.replaceAll("<", "\\u003c")));
  await page.getByRole("application").waitFor();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  return page;
}

/** Returns the frames of a put, the leader's crash and a get, as a first visit shows them. */
async function filmFailover(page) {
  await page.setViewportSize({ width: 1120, height: 720 });
  await page.clock.install();
  await page.goto(url);
  await goTo(page, 500_000);
  // From here on, the page's time passes only between screenshots.
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5000));
  const cluster = page.locator("raft-cluster");
  const form = cluster.getByRole("form", { name: "Ask the cluster" });
  const frames = [];
  const shoot = async (ms) => {
    await page.clock.runFor(FRAME_MS);
    frames.push({ png: await page.screenshot({ animations: "disabled" }), ms });
  };
  const filmTour = async () => {
    do {
      await shoot(FRAME_MS);
    } while (await cluster.evaluate(({ controller }) => Boolean(controller.state.line?.fact)));
    await shoot(REST_MS);
  };

  await cluster.getByRole("button", { name: "Play", exact: true }).click();
  await shoot(REST_MS);
  await form.getByRole("button", { name: /^Put/ }).click();
  await filmTour();
  await cluster.getByRole("button", { name: /^R\d, leader/ }).click({ force: true });
  const crash = cluster.getByRole("menuitem", { name: "Crash" }).first();
  await crash.hover();
  await shoot(REST_MS);
  await crash.click();
  await page.mouse.move(0, 0);
  await filmTour();
  // The new leader's no-op spreads first, so that its messages do not mix with those of the get.
  for (let ms = 0; ms < REST_MS; ms += FRAME_MS) {
    await shoot(FRAME_MS);
  }
  await form.getByRole("button", { name: /^Get/ }).click();
  await filmTour();
  return frames;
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
