// A cluster whose `src` names `three.json`.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";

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

/** mdBook copies a chapter out of its folder. Our preprocessor puts the file into the tag, so no address or server matters. */
export async function showsFileInEveryCopy(browser, { work, shipped, run, open }) {
  const site = join(work, "file-in-mdbook");
  rmSync(site, { recursive: true, force: true });
  addFile(join(site, "src/week"), "file.md", "three.json");
  cpSync(join(shipped, "raftarium.js"), join(site, "raftarium.js"));
  writeFileSync(join(site, "src/SUMMARY.md"), "- [A file](week/file.md)\n");
  const html = 'output.html = { site-url = "/course/", additional-js = ["raftarium.js"] }';
  writeFileSync(join(site, "book.toml"), `${html}\npreprocessor.raftarium.command = "raftarium notes --mdbook"\n`);
  run(site, "mdbook", "build");
  for (const page of ["week/file.html", "index.html", "print.html"]) {
    await showsFile(await open(browser, pathToFileURL(join(site, "book", page)).href));
  }
}
