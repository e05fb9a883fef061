import type { Locator, Page } from "@playwright/test";
import { goTo } from "../cluster.js";
import { host } from "../element/host-page.js";

/** The sizes at which the controls are arranged differently. */
export const SIZES = {
  window: { width: 1280, height: 744 },
  frame: { width: 800, height: 580 },
  phone: { width: 360, height: 740 },
};

/** Opens an element that fills the window, as in `frame.html`, paused after its first election. */
export async function embed(
  page: Page,
  size: keyof typeof SIZES,
  attributes = "",
): Promise<Locator> {
  await page.setViewportSize(SIZES[size]);
  const style = "<style>body { margin: 0 } raft-cluster { height: 100vh }</style>";
  const cluster = await host(page, `<raft-cluster ${attributes}></raft-cluster>`, style);
  await goTo(cluster, 500_000);
  return cluster;
}

export function button(within: Locator, name: string | RegExp): Locator {
  return within.getByRole("button", { name, exact: true });
}
