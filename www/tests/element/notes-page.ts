/** A host's page that is parsed with its content, and has none of the site's code. */
import type { Page } from "@playwright/test";

export async function openNotes(page: Page, content: string): Promise<void> {
  const body = `<!doctype html><link rel="icon" href="data:,">${content}`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("notes.html");
}
