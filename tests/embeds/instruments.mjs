// Tries the instruments of an embedded cluster, with the files that are shipped.

import assert from "node:assert/strict";

/** Gives the first cluster of a page or a frame its instruments, and gets a result from each. */
export async function useInstruments(frame) {
  const cluster = frame.locator("raft-cluster").first();
  const button = (name) => cluster.getByRole("button", { name, exact: true }).first();
  const shows = (part, text) => cluster.locator(part).getByText(text).first().waitFor();
  const modules = [];
  frame.page().on("request", (request) => {
    if (request.url().endsWith(".wasm")) modules.push(request.url());
  });
  await cluster.evaluate((element) => {
    element.level = "all";
    element.setAttribute("instruments", "");
    element.pause();
    element.open("stale-lease");
    element.controller.time.seek({ to: { time_us: 3_000_000 } });
  });

  await button("Clients").click();
  await shows("raft-clients", "R1 gave an old answer.");
  await button("Plots").click();
  await cluster.locator("raft-plots .uplot canvas").first().waitFor();
  await shows("raft-plots", /R\d leads/);
  await button("Compare").click();
  await button("Compare A and B").click();
  await cluster.locator("raft-comparison").getByRole("img").first().waitFor();
  await button("Ring").click();
  await cluster.getByRole("tab", { name: "Rules" }).click();
  await shows("raft-properties", /margin \d/);
  await cluster.locator("raft-timeline").getByRole("button", { name: "Since when?" }).click();
  await shows("raft-search", /^Certain/);

  await cluster.evaluate((element) => element.open({ replicas: 3 }, 1));
  await cluster.getByRole("tab", { name: "Rules" }).click();
  await button("Break a rule").click();
  await cluster.getByRole("switch", { name: "every candidate that asks" }).click();
  await button("Break it from here").click();
  await shows("raft-search", /^Yes\./);
  assert.deepEqual(modules, [], "the instruments use the core that the page has");
}

/** Checks that a cluster under a policy without workers says why its instruments show nothing. */
export async function explainsThePolicy(page) {
  const cluster = page.locator("raft-cluster");
  await cluster.evaluate((element) => element.setAttribute("instruments", ""));
  await cluster.getByRole("button", { name: "Plots", exact: true }).click();
  await cluster.getByText("content security policy forbids workers").first().waitFor();
}
