/** Delays the instruments' workers, so that a test can act before they answer. */
import type { Page } from "@playwright/test";

/** Workers that start from now on wait for their script until the returned function is called. */
export async function holdWorkers(page: Page): Promise<() => void> {
  let release: () => void = () => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/\/worker-[^/]*\.js$/, (route) => released.then(() => route.continue()));
  return release;
}
