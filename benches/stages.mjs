// How long each stage takes in the page, with its published solution: from Run to the end of its named tests, and to the
// verdict on 50 runs. The processor time is that of the page's process, with its workers.
// The first stage also loads the judge and the interpreter.
//
//     cargo xtask build --with-solutions
//     node benches/stages.mjs
//     node benches/stages.mjs disk snapshots    # only these stages
//     node benches/stages.mjs --tests           # only the named tests

import { parseArgs } from "node:util";

import { DIST, launch, serve } from "./browser.mjs";

const ALL = ["store", "elections", "replication", "repair", "disk", "clients", "snapshots"];
const options = { tests: { type: "boolean" } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const stages = positionals.length > 0 ? positionals : ALL;
const { server, url } = await serve(DIST);
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  console.log(`${await page.evaluate(() => navigator.hardwareConcurrency)} processors`);
  const session = await browser.newBrowserCDPSession();
  const clocks = async () => {
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    const renderers = processInfo.filter(({ type }) => type === "renderer");
    return [performance.now() / 1000, renderers.reduce((sum, { cpuTime }) => sum + cpuTime, 0)];
  };
  for (const stage of stages) {
    await page.goto(`${url}#own.write.solution-${stage}`);
    await page.locator(`a[aria-current][href$=".${stage}"]`).waitFor();
    await page.locator(".named.waiting").first().waitFor();
    const start = await clocks();
    const print = async (locator) => {
      const text = await locator.innerText({ timeout: 300_000 });
      const seconds = (now, place) => `${(now - start[place]).toFixed(1).padStart(6)} s`;
      const [wall, processor] = (await clocks()).map(seconds);
      console.log(`${stage.padEnd(12)}${wall}${processor} of processor time   ${text}`);
    };
    await page.getByRole("button", { name: "Run the tests" }).click();
    await print(page.locator(".checklist:not(:has(.named.waiting)) .score"));
    if (!values.tests) {
      await print(page.locator("raft-workbench-step h2:is(.passed, .failed)"));
    }
  }
} finally {
  await browser.close();
  server.close();
}
