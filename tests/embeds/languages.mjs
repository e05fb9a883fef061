// The shipped files in Chinese. No check depends on one sentence, because a translation may lack any of them.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

export const LANGUAGE_FILE = "raftarium.zh-Hans.js";

export async function showsChinese(page, tag) {
  await page.locator(tag).getByText(/\p{sc=Han}/u).first().waitFor({ state: "attached" });
}

/** From a disk, the single files use the language file beside them, but only if they are asked to. */
export async function usesLanguageFile(browser, site) {
  const page = await browser.newPage({ locale: "zh-CN" });
  const visit = (path) => page.goto(`${pathToFileURL(site).href}/${path}`);
  const scripts = [];
  page.on("request", (request) => /^file:.*\.js(on)?$/.test(request.url()) && scripts.push(request.url().split("/").pop()));
  const table = '<raft-logs lang="zh-CN" answers>a: 1\nb: 1\nc: 1</raft-logs><script src="raftarium.js"></script>';
  writeFileSync(join(site, "after.html"), `<!doctype html>${table}`);
  writeFileSync(join(site, "before.html"), `<!doctype html><script src="${LANGUAGE_FILE}"></script>${table}`);

  await visit("raftarium.html");
  assert.equal(await page.locator(".language:not([hidden])").count(), 0);
  await visit("after.html");
  await page.getByRole("button", { name: "Save" }).first().waitFor();
  assert.deepEqual(scripts, ["raftarium.js"]);
  await page.addScriptTag({ url: LANGUAGE_FILE });
  await showsChinese(page, "raft-logs");

  await visit("before.html");
  await showsChinese(page, "raft-logs");
  await visit("frame.html?lang=zh&paused");
  await showsChinese(page, "raft-cluster");
  await visit("raftarium.html?lang=zh-Hans#laboratory");
  await showsChinese(page, "body > .screen > header nav");
  await showsChinese(page, "raft-cluster");
  await page.close();
}
