/** Reads and operates the strip with a graded run's score, in a browser. */
import type { Locator } from "@playwright/test";
import { expect } from "../cluster.js";

export const strip = (cluster: Locator) => cluster.locator("raft-score");
export const press = (cluster: Locator, name: string) =>
  strip(cluster).getByRole("button", { name }).click();

/** Returns the strip's messages, failures, duplicates, median latency and redirects. */
async function totals(cluster: Locator): Promise<string[]> {
  const texts = await strip(cluster).locator(".value").allTextContents();
  return texts.map((text) => text.replace(/[^\d.]/g, ""));
}

export function expectFigures(cluster: Locator, figures: unknown) {
  return expect.poll(async () => (await totals(cluster)).slice(0, 4)).toEqual(figures);
}
