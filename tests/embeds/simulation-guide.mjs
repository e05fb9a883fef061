// Runs the programs of the manual's guide to `Simulation`, in a folder where the npm archive is installed.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { execPath } from "node:process";
import { blockWith, inCheckout } from "./manual-blocks.mjs";

const block = (/** @type {string} */ words) => blockWith("simulation.md", words);

/** Each program for Node.js, with words from its code and from its output. */
const PROGRAMS = [
  { name: "simulate", code: "hasDropped", output: "answer: written" },
  { name: "seeds", code: "proceedUntil", output: "100 seeds" },
];
/** TypeScript's error for a parameter without a type, which JavaScript cannot give it. */
const UNTYPED_PARAMETER = "TS7006";

/** Returns the guide's page, with the change that delays messages. */
function pageWithDelay() {
  return block("<canvas")
    .replace("simulation.proceed()", "proceedWithDelay()")
    .replace("</script>", `${block("proceedWithDelay")}</script>`);
}

/** With a flaw, the program for many seeds must report each run that stopped before its answer. @param {string} site */
function checkBrokenProperty(site) {
  const program = block("proceedUntil").replace("const scenario = {", 'const scenario = { replicas: 4, flaw: "votes-twice",');
  writeFileSync(join(site, "flawed.mjs"), program);
  const output = execFileSync(execPath, ["flawed.mjs"], { cwd: site, encoding: "utf8", timeout: 120_000 });
  const broken = output.match(/^seed \d+ /gm)?.length ?? 0;
  const answered = Number(/^(\d+) seeds/m.exec(output)?.[1]);
  assert.ok(broken > 0 && broken + answered === 100, output);
}

/** @param {string} site */
export function checkSimulationGuide(site) {
  for (const { name, code, output } of PROGRAMS) {
    writeFileSync(join(site, `${name}.mjs`), block(code));
    assert.equal(execFileSync(execPath, [`${name}.mjs`], { cwd: site, encoding: "utf8", timeout: 120_000 }), block(output));
    writeFileSync(join(site, `${name}-typed.mts`), block(code));
  }
  checkBrokenProperty(site);
  const [, script = ""] = /<script type="module">(.*)<\/script>/s.exec(pageWithDelay()) ?? [];
  writeFileSync(join(site, "page-typed.mts"), script.replace("./node_modules/raftarium/core.js", "raftarium/core"));

  const files = [...PROGRAMS.map(({ name }) => name), "page"].map((name) => `${name}-typed.mts`);
  const options = "--ignoreConfig --strict --noEmit --skipDefaultLibCheck --target ES2022 --module NodeNext".split(" ");
  const tsc = spawnSync(inCheckout("www/node_modules/.bin/tsc"), [...options, ...files], { cwd: site, encoding: "utf8" });
  assert.ifError(tsc.error);
  const errors = (tsc.stdout + tsc.stderr).split("\n").filter((line) => line !== "" && !line.includes(UNTYPED_PARAMETER));
  assert.deepEqual(errors, []);
}

/**
 * Plays the guide's page with a clock of its own, and asks for x.
 *
 * @param {import("@playwright/test").Browser} browser
 * @param {string} address The address of `site`.
 * @param {string} site
 * @param {string} picture The path of the screenshot.
 */
export async function checkSimulationPage(browser, address, site, picture) {
  for (const [html, delays] of /** @type {const} */ ([[block("<canvas"), false], [pageWithDelay(), true]])) {
    writeFileSync(join(site, "drawing.html"), html.replace("</script>", "window.simulation = simulation;</script>"));
    const page = await browser.newPage();
    /** @type {Error[]} */
    const errors = [];
    page.on("pageerror", (error) => errors.push(error));
    await page.addInitScript(takeOverFrames);
    await page.goto(`${address}drawing.html`);
    await page.waitForFunction("window.simulation", undefined, { polling: 50 });

    // Twenty seconds at 60 frames a second are one simulated second, which ends with the leader's crash.
    await page.evaluate("playFrames(1190)");
    const nowUs = Number(await page.evaluate("simulation.nowUs"));
    assert.ok(nowUs > 950_000 && nowUs < 1_000_000, `the page has reached ${nowUs} µs`);
    const texts = /** @type {string[]} */ (await page.evaluate("playFrames(60)"));
    assert.equal(texts.filter((text) => text.endsWith("crashed")).length, 1);

    await page.evaluate("document.querySelector('button').click(); playFrames(1500)");
    assert.equal(await page.evaluate("document.querySelector('output').value"), "x = 1");
    assert.ok(await page.evaluate("simulation.view().counters.answered_operations > 10"), "the workload is answered too");
    assert.equal(await page.evaluate("simulation.recording().interventions.some(({ action }) => action.hold)"), delays);
    assert.ok(await page.evaluate("simulation.store(3, 100).some(({ key }) => key === 'x')"), "R3 has x");
    assert.deepEqual(errors, []);
    await page.screenshot({ path: picture });
    await page.close();
  }
}

/** Runs in the page. `playFrames` runs a number of frames at once, and returns the texts that the last one drew. */
function takeOverFrames() {
  let nowMs = 0;
  /** @type {FrameRequestCallback[]} */
  const due = [];
  /** @type {string[]} */
  const texts = [];
  const { fillText } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
    if (!Number.isFinite(x + y)) throw new Error(`${text} has no place`);
    texts.push(text);
    fillText.call(this, text, x, y);
  };
  const playFrames = (/** @type {number} */ count) => {
    for (let frame = 0; frame < count; frame += 1) {
      nowMs += 1000 / 60;
      texts.length = 0;
      for (const call of due.splice(0)) call(nowMs);
    }
    return texts;
  };
  Object.assign(window, { playFrames, requestAnimationFrame: (/** @type {FrameRequestCallback} */ call) => due.push(call) });
}
