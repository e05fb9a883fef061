/** Shared by the tests of the site's address. */
import type { Locator, Page } from "@playwright/test";
import { afterTimers, call, expect } from "../cluster.js";

export const stateOf = (cluster: Locator) =>
  call(cluster, (element) => ({
    digest: element.simulation?.digest(),
    events: element.simulation?.events,
    tree: element.simulation
      ?.branches()
      .branches.map(({ name, parent, end }) => ({ name, parent, end })),
    shown: element.simulation?.branches().shown,
  }));

/** Waits until the address holds a run, and no longer changes. */
export async function settled(page: Page): Promise<void> {
  await expect(async () => {
    const before = page.url();
    await afterTimers(page, 600);
    const after = await page.evaluate(() => location.href);
    expect(after).toBe(before);
    expect(after).toContain("#run.");
  }).toPass();
}
