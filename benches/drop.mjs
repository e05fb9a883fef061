// Measures the time from dropping the files of an external run on a fresh page until its report is
// drawn.
//
//     node benches/drop.mjs raft.log store/latest out.txt,porcupine.html    # a drop for each; commas join files
//
// Without arguments, it drops the sample `raft.log`, extended to three different lengths.

import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";

import { DIST, launch, quantile, serve } from "./browser.mjs";

const TRIES = 3;

const folder = await mkdtemp(join(tmpdir(), "raftarium-"));
const { server, url } = await serve(DIST);
const browser = await launch();
try {
  const named = process.argv.slice(2);
  for (const names of named.length > 0 ? named : await Promise.all([100_000, 200_000, 400_000].map(log))) {
    const tries = [];
    while (tries.length < TRIES) {
      tries.push(await drop(names.split(",").map((it) => resolve(it))));
    }
    const ms = quantile(tries.map((it) => it.ms), 0.5);
    console.log(`${ms.toFixed(0).padStart(6)} ms  ${basename(names)}: ${tries[0].summary}`);
  }
} finally {
  await browser.close();
  server.close();
  await rm(folder, { recursive: true });
}

async function drop(files) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(`${url}#own`);
  await page.getByRole("button", { name: "Choose logs" }).waitFor();
  const session = await page.context().newCDPSession(page);
  const began = performance.now();
  for (const type of ["dragEnter", "dragOver", "drop"]) {
    const data = { items: [], files, dragOperationsMask: 1 };
    await session.send("Input.dispatchDragEvent", { type, x: 600, y: 400, data });
  }
  const shown = page.locator("raft-report, raft-own .fault").first();
  await shown.waitFor({ timeout: 300_000 });
  const summary = await shown.evaluate(async ({ run, textContent }) => {
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    if (!run) {
      return textContent;
    }
    const leaders = new Set(run.states.filter((it) => it.role === "leader").map((it) => `${it.node} ${it.term}`));
    const lost = run.messages.filter((it) => it.lost).length;
    return `${leaders.size} leaders, ${lost} lost, ${run.failure?.title ?? "no failure"}`;
  });
  const ms = performance.now() - began;
  await page.close();
  return { ms, summary };
}

/**
 * Writes the sample log, padded with heartbeats to `count` lines, and returns its path. Every tenth
 * heartbeat is lost.
 */
async function log(count) {
  const sample = await readFile(new URL("../src/extras/import/tests/readers/files/raft.log", import.meta.url), "utf8");
  const lines = sample.slice(sample.indexOf("007000")).split("\n").filter((it) => /^\d{6} /.test(it));
  for (let beat = 0; lines.length < count; beat += 1) {
    const [sent, came] = [0, 2].map((it) => `${20_000 + 4 * beat + it}`.padStart(6, "0"));
    const fields = `AppendEntries T2 PLI: ${beat} PLT: 2 N: 1 LC: ${beat}`;
    lines.push(`${sent} LOG1 S1 -> S2 ${fields}`, ...(beat % 10 ? [`${came} LOG2 S2 <- S1 ${fields}`] : []));
  }
  const file = join(folder, `${count}-lines.log`);
  await writeFile(file, lines.join("\n"));
  return file;
}
