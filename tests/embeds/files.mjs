// A cluster whose `src` names `three.json`.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** Puts the file into a site's folder, and writes a page with its tag. */
export function addFile(folder, page, address, head = "") {
  cpSync(new URL("three.json", import.meta.url), join(folder, "three.json"));
  mkdirSync(dirname(join(folder, page)), { recursive: true });
  const tag = `<raft-cluster src="${address}" level="steps" data-poster="1" paused>\n<p>Three replicas elect a leader.</p>\n</raft-cluster>`;
  writeFileSync(join(folder, page), `${head}<div>\n${tag}\n</div>\n`);
}

/** The figure shows its poster, prints it, and has controls that a screen reader can reach. */
export async function showsFile({ page, complaints }) {
  const cluster = page.locator("raft-cluster[src]");
  await cluster.scrollIntoViewIfNeeded();
  await cluster.locator("raft-now").getByText("One replica leads.").waitFor();
  assert.equal(await cluster.getAttribute("role"), null);
  await cluster.evaluate(({ shadowRoot }) => {
    addEventListener("beforeprint", () => (globalThis.printed = shadowRoot.querySelector(".printout").textContent));
  });
  await page.pdf();
  assert.deepEqual([...new Set((await page.evaluate(() => globalThis.printed)).match(/R\d/g))].sort(), ["R1", "R2", "R3"]);
  assert.deepEqual(complaints, []);
  await page.close();
}

export async function asksForServer({ page, complaints }) {
  await page.getByRole("alert").getByText(/three\.json.*web server/).waitFor();
  await page.getByText("Three replicas elect a leader.").waitFor();
  assert.deepEqual(complaints, []);
  await page.close();
}
