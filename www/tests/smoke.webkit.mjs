// A smoke test of the built site in WebKit, the engine of the iPhone's browsers. The full page
// tests use Playwright; this file checks the minimum that must also hold in a third engine.

import assert from "node:assert/strict";
import { env } from "node:process";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { preview } from "vite";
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
  });
  browser = await launchWebKit(env.RAFTARIUM_WEBKIT);
  await browser.goto(`${server.resolvedUrls?.local[0]}#laboratory`);
});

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
 * Waits until an expression has a value, and gives it.
 *
 * @param {string} expression
 */
async function until(expression) {
  for (let tries = 0; tries < 1_200; tries += 1) {
    const found = await browser.evaluate(expression);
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
