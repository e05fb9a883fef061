// Draws a thumbnail of each figure of the manual's gallery, and writes their list at the gallery's top.

import { mkdir, readFile, rm, writeFile } from "node:fs/promises";

const GALLERY = new URL("src/gallery.md", import.meta.url);
const FOLDER = "pictures/gallery/";
/** The width of the manual's column, for which the posters are chosen. */
const COLUMN = 750;
/** A thumbnail is shown at about half this size, so that it is sharp on a dense screen. */
const SIZE = { width: 300, height: 170 };

/** `url` is the site's address. Unlike the other pictures, thumbnails are lossy, because their text is too small to read. */
export async function drawThumbnails(browser, url, sharp) {
  const gallery = await readFile(GALLERY, "utf8");
  const figures = await Promise.all(gallery.split(/^### /m).slice(1).map(figureIn));
  const files = new Map();
  for (const colorScheme of ["light", "dark"]) {
    const page = await browser.newPage({ viewport: { width: COLUMN, height: 900 }, colorScheme });
    // This address loads the site's elements, and runs no cluster in view.
    await page.goto(`${url}#story`);
    await page.waitForFunction(() => customElements.get("raft-logs"));
    for (const { anchor, markup } of figures) {
      const png = await shoot(page, markup);
      const fitted = sharp(png).resize({ ...SIZE, fit: "contain", background: await cornerOf(sharp(png)) });
      files.set(`${anchor}-${colorScheme}.webp`, await fitted.webp({ quality: 60, effort: 6 }).toBuffer());
    }
    await page.close();
  }
  const folder = new URL(FOLDER, GALLERY);
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder);
  for (const [name, bytes] of files) {
    await writeFile(new URL(name, folder), bytes);
  }
  const list = figures.map(linkTo).join("");
  await writeFile(GALLERY, gallery.replace(/(?<=<nav class="thumbnails".*\n)[^]*?(?=<\/nav>)/, () => list));
  const total = [...files.values()].reduce((sum, { length }) => sum + length, 0);
  console.log(`docs/src/${FOLDER}  ${files.size} files, ${Math.round(total / 1000)} kB`);
}

/** Reads a section, whose figure is a cluster, a table of logs or a diagram. */
async function figureIn(section) {
  const [title] = section.split("\n");
  const anchor = title.toLowerCase().replaceAll(" ", "-").replaceAll(/[^\w-]/g, "");
  const [tag] = /^<raft-cluster .*/m.exec(section) ?? [];
  const [, table] = /^```raft-logs\n(?:#.*\n)?([^`]*)/m.exec(section) ?? [];
  const [, diagram] = /^!\[.*\]\((.*\.svg)\)/m.exec(section) ?? [];
  const markup =
    (tag && `${tag}</raft-cluster>`) ??
    (table && `<raft-logs>${table}</raft-logs>`) ??
    (diagram && (await readFile(new URL(diagram, GALLERY), "utf8")));
  if (!markup) {
    throw new Error(`The gallery's section “${title}” has no figure.`);
  }
  return { title, anchor, markup };
}

/** Returns the picture of a figure, without its caption and its controls. */
async function shoot(page, markup) {
  await page.evaluate((markup) => {
    for (const sheet of document.styleSheets) {
      sheet.disabled = true;
    }
    document.body.innerHTML = markup;
    document.body.style.margin = "0";
  }, markup);
  const figure = page.locator("body > *").first();
  const isCluster = markup.startsWith("<raft-cluster");
  if (isCluster) {
    await page.waitForFunction(() => document.querySelector("raft-cluster").controller?.state.showsPoster);
  }
  const parts = figure.locator(isCluster ? "raft-score, raft-stage" : ".picture svg").or(page.locator("body > svg"));
  await parts.last().waitFor();
  await page.waitForTimeout(500);
  const boxes = (await Promise.all((await parts.all()).map((part) => part.boundingBox()))).filter((box) => box?.height);
  const y = Math.min(...boxes.map((box) => box.y));
  const height = Math.max(...boxes.map((box) => box.y + box.height)) - y;
  return page.screenshot({ clip: { ...boxes.at(-1), y, height } });
}

/** Returns the colour of a picture's ground, just inside its rounded corner. */
async function cornerOf(image) {
  const [r, g, b] = await image.extract({ left: 6, top: 6, width: 1, height: 1 }).raw().toBuffer();
  return { r, g, b };
}

function linkTo({ title, anchor }) {
  const file = (scheme) => `${FOLDER}${anchor}-${scheme}.webp`;
  const dark = `<source media="(prefers-color-scheme: dark)" srcset="${file("dark")}">`;
  const light = `<img src="${file("light")}" alt="" width="${SIZE.width / 2}" height="${SIZE.height / 2}">`;
  return `<a href="#${anchor}"><picture>${dark}${light}</picture>${title}</a>\n`;
}
