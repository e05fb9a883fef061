// A smoke test of the built site in WebKit, the engine of the iPhone's browsers. The full page
// tests use Playwright; this file checks the minimum that must also hold in a third engine.

import assert from "node:assert/strict";
import { env } from "node:process";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { preview } from "vite";
import { guidePage } from "./store-guide.mjs";
import { launchWebKit } from "./webkit.mjs";

/** @type {import("vite").PreviewServer} */
let server;
/** @type {import("./webkit.mjs").WebKit} */
let browser;

before(async () => {
  assert.ok(env.RAFTARIUM_WEBKIT, "`cargo xtask test page-webkit` sets RAFTARIUM_WEBKIT");
  server = await preview({
    root: fileURLToPath(new URL("..", import.meta.url)),
    base: "/some/sub/path/",
    logLevel: "warn",
    preview: { host: "127.0.0.1", port: 0 },
    plugins: [{ name: "guide", configurePreviewServer: serveGuide }],
  });
  browser = await launchWebKit(env.RAFTARIUM_WEBKIT);
  await browser.goto(`${server.resolvedUrls?.local[0]}#laboratory`);
});

/** Serves the code of the library's guide as the page `guide`. @param {import("vite").PreviewServer} server */
function serveGuide({ middlewares, config }) {
  middlewares.use(`${config.base}guide`, (_request, response) => {
    response.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(guidePage());
  });
}

after(async () => {
  await browser?.close();
  await server?.close();
});

/**
 * An expression for the cluster element. `within` extends it by a path of selectors through nested
 * shadow roots.
 */
const CLUSTER = "document.querySelector('raft-cluster')";
const within = (/** @type {string[]} */ ...path) =>
  path.reduce((at, part) => `${at}?.shadowRoot?.querySelector(${JSON.stringify(part)})`, CLUSTER);

/**
 * Waits until an expression has a value, and gives it. With `mayReload`, a failure only counts as no value.
 *
 * @param {string} expression
 */
async function until(expression, { mayReload = false } = {}) {
  for (let tries = 0; tries < 1_200; tries += 1) {
    const found = await browser.evaluate(expression).catch((error) => {
      if (!mayReload) throw error;
    });
    if (found) return found;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error(`this never came: ${expression}`);
}

/**
 * Clicks into the middle of what a path leads to.
 *
 * @param {string[]} path
 */
async function click(...path) {
  const place = await until(`(() => {
    const found = ${within(...path)};
    found?.scrollIntoView({ block: "center" });
    const box = found?.getBoundingClientRect();
    return box && { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) };
  })()`);
  await browser.click(place);
}

test("elects a leader, answers a put that was typed, and survives the leader's crash", async () => {
  await until(`${CLUSTER}?.snapshot && (${CLUSTER}.speed = 3)`);
  const leader = await until(`${CLUSTER}.snapshot?.view.leader`);

  for (const [name, text] of Object.entries({ key: "engine", value: "webkit" })) {
    await click("raft-client-form", `input[name=${name}]`);
    await browser.evaluate(`${within("raft-client-form", `input[name=${name}]`)}.select()`);
    await browser.type(text);
  }
  const field = within("raft-client-form", "input[name=key]");
  const isCut = await browser.evaluate(`${field}.scrollWidth > ${field}.clientWidth`);
  assert.ok(!isCut, "the field grows with its text");
  await click("raft-client-form", "button");
  const told = await until(
    `${within("raft-client-form", "output[data-state=answered]")}?.textContent`,
  );
  assert.equal(told, "Saved engine = webkit");

  // A click on the canvas, where the leader stands; the first action is the crash.
  await click("raft-stage", "raft-stage-a11y", `[data-subject="replica ${leader}"]`);
  await click("raft-stage", "raft-action-menu", "[role=menuitem]");
  await until(`${CLUSTER}.snapshot.view.replicas[${leader - 1}].status === "crashed"`);
  await until(`![undefined, ${leader}].includes(${CLUSTER}.snapshot.view.leader)`);
});

test("test files are run by a worker", async () => {
  const course = "document.querySelector('raft-course').shadowRoot";
  const button = `[...${course}?.querySelectorAll("button") ?? []]
    .find(({ textContent }) => textContent === "Run the built-in files")`;
  // The page loads the table's code only after its other parts.
  await until(`${button} !== undefined`);
  await browser.evaluate(`${button}.click()`);
  const done = await until(`(() => {
    const told = ${course}.querySelector("[role=status]").textContent;
    return told.startsWith("Done") && told;
  })()`);
  assert.equal(done, "Done: 16 passed, 0 failed.");
  assert.match(await browser.evaluate(`${course}.textContent`), /Ran in a worker\./);
});

test("the list of lessons warns that this browser may delete the progress", async () => {
  await browser.evaluate("location.assign('#learn.lessons')");
  assert.match(await until(`${within("raft-lessons", ".keeping")}?.textContent`), /may delete/);
});

/**
 * Two pages with a store. `ask` returns an expression that puts or gets a key, whose value is its name, and gives the
 * answer in words. The expression has no value until the store takes requests.
 *
 * @type {{ name: string, path: string, ask: (type: "put" | "get", key: string) => string }[]}
 */
const STORES = [
  {
    name: "the example",
    path: "examples/store/",
    ask: (type, key) => `new Promise((resolve) => {
      const $ = (selector) => document.querySelector(selector);
      const isFree = () => $("#put")?.ariaDisabled === "false";
      if (!isFree()) return resolve();
      $("[name=key]").value = $("[name=value]").value = "${key}";
      $("#${type}").click();
      setInterval(() => isFree() && resolve($("output").value), 100);
    })`,
  },
  {
    name: "the guide's code",
    path: "guide",
    ask: (type, key) => {
      const put = type === "put" ? `value: "${key}", client: 1, sequence: nextSequence()` : "";
      return `window.ask && "${key} = " + ask({ type: "${type}", key: "${key}", ${put} }).value`;
    },
  },
];

for (const { name, path, ask } of STORES) {
  // WebKit keeps the first visit's page for Back, although the second visit changes the disks.
  test(`${name} loses no put when Back returns to an earlier visit`, async () => {
    const go = (/** @type {string} */ call) => browser.evaluate(`void setTimeout(() => ${call})`);
    /** @type {(query: string, type: "put" | "get", key: string) => Promise<string>} */
    const askAt = (query, type, key) =>
      until(`location.search === "${query}" && ${ask(type, key)}`, { mayReload: true });
    await browser.goto(`${server.resolvedUrls?.local[0]}${path}?first`);
    await askAt("?first", "put", "a");
    await go("location.assign('?second')");
    await askAt("?second", "put", "b");
    await go("history.back()");
    assert.match(await askAt("?first", "get", "b"), /b = b/);
    await askAt("?first", "put", "c");
    await go("location.assign('?third')");
    for (const key of "abc") {
      assert.match(await askAt("?third", "get", key), new RegExp(`${key} = ${key}`));
    }
  });
}
