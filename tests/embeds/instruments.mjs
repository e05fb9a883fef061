// Tries the instruments of an embedded cluster, with the files that are shipped.

import assert from "node:assert/strict";
import { askSinceWhen, breakIt, showTab, use } from "../../www/tests/menus.mjs";

/** Gives the first cluster of a page or a frame its instruments, and gets a result from each. */
export async function useInstruments(frame, downloads = 0) {
  const cluster = frame.locator("raft-cluster").first();
  const button = (name) => cluster.getByRole("button", { name, exact: true }).first();
  const shows = (part, text) => cluster.locator(part).getByText(text).first().waitFor();
  const modules = requestedModules(frame);
  await openWithInstruments(cluster);

  await use(cluster, "Clients");
  await shows("raft-clients", "R1 gave an old answer.");
  await showsPlots(cluster);
  await use(cluster, "Compare");
  // The comparison continues in its worker while the other instruments are tried, so keep it short.
  await cluster.locator("raft-comparison").getByText("Change the settings").click();
  await cluster.getByLabel("Pairs of runs", { exact: true }).fill("30");
  await cluster.getByLabel("Pairs of runs", { exact: true }).press("Tab");
  await button("Compare A and B").click();
  await cluster.locator("raft-comparison").getByRole("img").first().waitFor();
  await use(cluster, "Ring");
  await showTab(cluster, "Properties");
  await shows("raft-properties", /margin \d/);
  await askSinceWhen(cluster);
  await shows("raft-search", /^Certain/);

  await cluster.evaluate((element) => element.open({ replicas: 3 }, 1));
  await showTab(cluster, "Properties");
  await button("Plant a flaw").click();
  await cluster.getByRole("switch", { name: "every candidate that asks" }).click();
  await breakIt(cluster);
  await shows("raft-search", /^Yes\./);
  assert.equal(modules.length, downloads, "only the light script fetches a module, once for all instruments");
}

/** Gets a result from one instrument. All of them start their workers in the same way, from one script. */
export async function usePlots(frame) {
  const cluster = frame.locator("raft-cluster").first();
  const modules = requestedModules(frame);
  await openWithInstruments(cluster);
  await showsPlots(cluster);
  assert.deepEqual(modules, []);
}

/** Returns a list that collects the page's further requests for wasm modules. */
function requestedModules(frame) {
  const modules = [];
  frame.page().on("request", (request) => {
    if (request.url().endsWith(".wasm")) modules.push(request.url());
  });
  return modules;
}

function openWithInstruments(cluster) {
  return cluster.evaluate((element) => {
    element.level = "all";
    element.setAttribute("instruments", "");
    element.pause();
    element.open("stale-lease");
    element.controller.time.seek({ to: { time_us: 3_000_000 } });
  });
}

async function showsPlots(cluster) {
  await use(cluster, "Plots");
  await cluster.locator("raft-plots .uplot canvas").first().waitFor();
  await cluster.locator("raft-plots").getByText(/R\d leads/).first().waitFor();
}

/** Checks that a cluster under a policy without workers says why its instruments show nothing. */
export async function explainsThePolicy(page) {
  const cluster = page.locator("raft-cluster");
  await cluster.evaluate((element) => element.setAttribute("instruments", ""));
  await use(cluster, "Plots");
  await cluster.getByText("content security policy forbids workers").first().waitFor();
}
