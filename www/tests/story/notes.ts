/** A page of notes with the light script. */
import type { Page } from "@playwright/test";

export async function notes(page: Page, content: string) {
  const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="raftarium.mjs"></script>${content}`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("notes.html");
  return page.locator("raft-story");
}
