/** A page of notes with the light script. */
import type { Page } from "@playwright/test";

/** Loads the page. Its content is parsed before the script runs. */
export async function notes(page: Page, content: string) {
  const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="raftarium.mjs"></script>${content}`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("notes.html");
  return page.locator("raft-story");
}

/** Replaces the content of the loaded page, which costs less than loading it again. */
export async function otherNotes(page: Page, content: string) {
  await page.evaluate((content) => {
    document.body.innerHTML = content;
    scrollTo(0, 0);
  }, content);
  return page.locator("raft-story");
}
