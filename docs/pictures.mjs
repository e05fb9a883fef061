// Makes the pictures of the README and the manual anew, from the built page: `cargo xtask pictures`.
// `node docs/pictures.mjs NAME…` makes only some.
//
// They are WebP without loss: a third of the bytes of a PNG, and small text stays sharp.

import { readFile, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";

import { DIST, launch, serve } from "../benches/browser.mjs";

const FOLDER = fileURLToPath(new URL("src/pictures/", import.meta.url));
const TEST_FILES = [
  "020-simple-writes",
  "070-crash-leader",
  "110-partition-hard",
  "160-advanced-all",
].map((name) => fileURLToPath(new URL(`../src/course/shipped/${name}.json`, import.meta.url)));
const EMBED = fileURLToPath(new URL("../tests/embeds/plain/index.html", import.meta.url));
const SCHEMES = ["light", "dark"];

/** Each opens its part of the page, and returns what of it is shown. */
const PICTURES = {
  guide: { schemes: SCHEMES, show: showGuide },
  cluster: { schemes: SCHEMES, show: showCluster },
  course: { schemes: ["light"], show: showCourse },
  report: { schemes: ["light"], show: showReport },
  embed: { schemes: ["light"], show: showEmbed },
};

const { server, url } = await serve(DIST);
const browser = await launch();
try {
  for (const [name, { schemes, show }] of Object.entries(PICTURES)) {
    if (process.argv.length > 2 && !process.argv.includes(name)) {
      continue;
    }
    for (const colorScheme of schemes) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, colorScheme });
      const shown = await show(page);
      const bytes = await webpOf(page, await shown.screenshot());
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

/** What a first visitor sees: copies of a value are on their way. */
async function showGuide(page) {
  await page.goto(url);
  await page.waitForFunction(() => {
    const { guide } = document.querySelector("raft-cluster")?.controller?.state ?? {};
    return guide?.phase === "waiting";
  });
  await new Promise((resolve) => setTimeout(resolve, 500));
  return page;
}

/** The moment after a crash at which the new leader's first entries are on their way. */
async function showCluster(page) {
  await page.goto(`${url}?scenario=leader-crash`);
  await goTo(page, 1_183_000);
  return page;
}

/** The first example of the manual's page about embedding, after some steps. */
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

async function goTo(page, us) {
  await page.waitForFunction(() => document.querySelector("raft-cluster")?.snapshot);
  await page.evaluate(async (us) => {
    const { controller } = document.querySelector("raft-cluster");
    controller.pause();
    controller.time.seek({ to: { time_us: us } });
    do {
      await new Promise(requestAnimationFrame);
    } while (controller.state.seeking);
    // The line that tells where one has just gone to is not what the picture is about.
    controller.say("");
    await new Promise((resolve) => setTimeout(resolve, 500));
  }, us);
}

/** Four of the files that ship, with eager replication beside the default. */
async function showCourse(page) {
  await page.goto(`${url}#course`);
  const course = page.locator("raft-course");
  await course.getByLabel("Replication").selectOption("eager");
  await course.getByLabel("Test files").setInputFiles(TEST_FILES);
  await course.getByText(/^Done: /).waitFor({ timeout: 300_000 });
  return course;
}

/** A fault that the judge has found, as today's viewer shows it. */
async function showReport(page) {
  const read = (path) => readFile(new URL(path, import.meta.url), "utf8");
  const viewer = await read("../src/cli/judge/viewer.html");
  const run = await read("../tests/promises/judged/old-answer.json");
  await page.setContent(viewer.replace('{"judged_run":0}', () => run.replaceAll("<", "\\u003c")));
  await page.getByRole("application").waitFor();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  return page;
}

/** The browser itself is the encoder; with quality 1 it loses nothing. */
async function webpOf(page, png) {
  const base64 = await page.evaluate(async (png) => {
    const image = new Image();
    image.src = `data:image/png;base64,${png}`;
    await image.decode();
    const canvas = document.createElement("canvas");
    [canvas.width, canvas.height] = [image.width, image.height];
    canvas.getContext("2d").drawImage(image, 0, 0);
    return canvas.toDataURL("image/webp", 1).split(",")[1];
  }, png.toString("base64"));
  return Buffer.from(base64, "base64");
}
