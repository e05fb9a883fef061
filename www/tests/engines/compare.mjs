// Checks that Firefox and WebKit lay out the main screens as Chromium does, and saves a screenshot of each.
// Also checks what the shipped files show in a browser that is too old.
//
//     node tests/engines/compare.mjs SHIPPED SCREENSHOTS

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { argv } from "node:process";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { boxesIn, differences } from "./boxes.mjs";
import { launchEngine, TIMEOUT_MS } from "./browsers.mjs";
import { serve } from "./server.mjs";

/** @typedef {import("./browsers.mjs").Engine} Engine */

const [shipped, screenshots] = argv.slice(2);
assert.ok(shipped && screenshots, "usage: compare.mjs SHIPPED SCREENSHOTS");

const WIDTHS = { wide: 1260, narrow: 390 };
/** Each screen is in an iframe, because WebKit's window has a toolbar, and can't be as narrow as a phone. */
const FRAME = "document.querySelector('iframe')";
const PAGE = `${FRAME}.contentDocument`;
const CLUSTER = `${PAGE}.querySelector('raft-cluster')`;
/** Takes a paused cluster to the same moment in each engine. It has a leader by then. */
const STOP = `${CLUSTER}?.snapshot && (${CLUSTER}.controller.time.seek({ to: { time_us: 900000 } }), true)`;
const STOPPED = `${CLUSTER}.snapshot.view.now_us === 900000`;

/**
 * The expressions in `steps` must become true in turn. `shows` is the name of a part that must be among the
 * boxes, so that three empty pages don't pass.
 */
const SCREENS = [
  {
    name: "first-screen",
    address: "./#learn",
    steps: [`${CLUSTER}?.snapshot`],
    shows: "first-you",
  },
  {
    name: "task",
    address: "./#learn.lesson-5.6",
    steps: [`${CLUSTER}?.controller?.state.guide?.phase === "waiting"`],
    shows: "raft-stage-a11y",
  },
  {
    name: "frame",
    address: "frame.html?seed=1&paused",
    steps: [STOP, STOPPED],
    shows: "raft-scrubber",
  },
  {
    name: "player",
    address: "player.html?seed=1&paused&level=steps",
    steps: [STOP, STOPPED],
    shows: "raft-scrubber",
  },
  { name: "table", address: "table.html", steps: [], shows: "div.picture" },
  {
    name: "laboratory",
    address: "./?seed=1",
    onLoad: `${CLUSTER}.paused = true`,
    steps: [STOP, STOPPED],
    shows: "raft-scrubber",
  },
  { name: "workbench", address: "./#own.stage.elections", steps: [], shows: "div.rules" },
];

const VERSIONS = /Chrome \d+, Firefox \d+, Safari/;
const NOTES = /too old.*Five replicas.*too old.*S1: 5 6 7.*raft-error: core/s;
/** The text that each page of `server.mjs` must show. */
const IN_OLD_BROWSERS = {
  "old-notes.html": NOTES,
  "older-notes.html": NOTES,
  "older-light.html": NOTES,
  "old-frame.html": /too old/,
  "old-frame.html?logs=S1:5": /too old.*S1:5/s,
  "unparsed-frame.html": VERSIONS,
};

/** @type {import("vite").PreviewServer} */
let server;
/** Chromium comes first. @type {Engine[]} */
const engines = [];

before(async () => {
  mkdirSync(screenshots, { recursive: true });
  server = await serve(shipped);
  for (const name of /** @type {const} */ (["chromium", "firefox", "webkit"])) {
    engines.push(await launchEngine(name));
  }
  await inAll((engine) => engine.goto(`${server.resolvedUrls?.local[0]}window.html`));
});

after(async () => {
  await inAll((engine) => engine.close());
  await server?.close();
});

for (const { name, address, onLoad, steps, shows } of SCREENS) {
  test(`${name}: all engines have the same boxes`, async (context) => {
    await inAll(async (engine) => {
      await open(engine, address, onLoad);
      for (const step of steps) {
        await until(engine, step);
      }
    });
    for (const [size, width] of Object.entries(WIDTHS)) {
      await inAll((engine) => engine.evaluate(`${FRAME}.width = ${width}`));
      const boxes = await compareAtRest(shows).finally(() => photograph(`${name}-${size}`));
      context.diagnostic(`${size}: ${boxes} boxes`);
    }
  });
}

for (const [address, expected] of Object.entries(IN_OLD_BROWSERS)) {
  test(`${address} explains that the browser is too old`, async () => {
    // The age is only imitated, so one engine is enough.
    const [engine] = engines;
    assert.ok(engine);
    await open(engine, address);
    await eventually(async () =>
      assert.match(await engine.evaluate(`(${visibleText})(${PAGE}.body)`), expected),
    );
  });
}

/**
 * Waits until the boxes have stopped moving and agree, since parts arrive later in one engine than in
 * another. Returns their number.
 *
 * @param {string} shows
 */
function compareAtRest(shows) {
  let earlier = "";
  return eventually(async () => {
    const all = await inAll((engine) =>
      engine.evaluate(`new Promise(requestAnimationFrame).then(() => (${boxesIn})(${PAGE}))`),
    );
    const hasMoved = JSON.stringify(all) !== earlier;
    earlier = JSON.stringify(all);
    const paths = Object.keys(all[0]);
    assert.ok(
      paths.some((path) => path.includes(shows)),
      `${shows} is not visible`,
    );
    const lines = engines.flatMap(({ name }, at) =>
      differences(all[0], all[at]).map((line) => `${name}: ${line}`),
    );
    assert.ok(lines.length === 0, `${lines.join("\n")}\nThe screenshots are in ${screenshots}.`);
    assert.ok(!hasMoved, "the boxes keep moving");
    return paths.length;
  });
}

/**
 * Opens an address as a new visitor, and waits until it has loaded.
 *
 * @param {Engine} engine
 * @param {string} address
 * @param {string} onLoad A statement that must not wait for the driver.
 */
async function open(engine, address, onLoad = "") {
  await engine.evaluate(`(() => {
    ${FRAME}?.remove();
    localStorage.clear();
    sessionStorage.clear();
    document.body.innerHTML = '<iframe src="${address}" width="${WIDTHS.wide}" height="780"></iframe>';
    ${FRAME}.onload = () => {
      ${FRAME}.dataset.loaded = true;
      ${onLoad};
    };
  })()`);
  await until(engine, `${FRAME}.dataset.loaded`);
}

/** Waits until an expression is true. */
function until(/** @type {Engine} */ engine, /** @type {string} */ expression) {
  return eventually(async () =>
    assert.ok(await engine.evaluate(`Boolean(${expression})`), `${engine.name}: ${expression}`),
  );
}

/** Returns the text that a node shows, through shadow roots and slots. It runs in the browser. @returns {string} */
function visibleText(/** @type {Node} */ node) {
  if (node.nodeType === Node.TEXT_NODE) return node.textContent ?? "";
  const element = /** @type {HTMLSlotElement} */ (node);
  if (node.nodeType !== Node.ELEMENT_NODE || getComputedStyle(element).display === "none")
    return "";
  const children = element.assignedNodes?.() ?? (element.shadowRoot ?? element).childNodes;
  return Array.from(children, visibleText).join("");
}

/** @param {string} name */
async function photograph(name) {
  await inAll(async (engine) =>
    writeFileSync(join(screenshots ?? "", `${name}-${engine.name}.png`), await engine.screenshot()),
  );
}

/**
 * @template T
 * @param {(engine: Engine) => Promise<T>} work
 */
function inAll(work) {
  return Promise.all(engines.map(work));
}

/**
 * Repeats a check until it passes, and throws its last error after the timeout.
 *
 * @template T
 * @param {() => Promise<T>} check
 */
async function eventually(check) {
  const deadlineMs = Date.now() + TIMEOUT_MS;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadlineMs) throw error;
      await sleep(200);
    }
  }
}
