/**
 * The instruments of a cluster in a host's page. `tests/embeds/instruments.mjs` tries them with the
 * shipped files.
 */
import type { Locator, Page } from "@playwright/test";
import { call, expect, goTo, laidOut, openElected, openPage, ready, test } from "../cluster.js";
import { allowLongSearches, askSinceWhen, breakIt, showTab, use } from "../menus.mjs";

const button = (within: Locator, name: string) => within.getByRole("button", { name, exact: true });

/** Replaces the body of the open page, and returns the new cluster, paused after an election. */
async function rehost(page: Page, body: string): Promise<Locator> {
  await page.evaluate((body) => {
    document.querySelector("raft-cluster")?.remove();
    for (const sheet of document.querySelectorAll("link[rel=stylesheet], style")) {
      sheet.remove();
    }
    document.body.innerHTML = body;
  }, body);
  const cluster = page.locator("raft-cluster");
  await cluster.scrollIntoViewIfNeeded();
  await ready(cluster);
  await goTo(cluster, 3_000_000);
  return cluster;
}

const CLUSTER = `<raft-cluster instruments paused scenario="stale-lease"></raft-cluster>`;

/** Opens each instrument, waits for its result, and passes its element to `look`. */
async function visitAll(cluster: Locator, look: (part: Locator) => Promise<void>): Promise<void> {
  const visit = async (name: string, text: string | RegExp) => {
    await expect(cluster.locator(name)).toContainText(text);
    await look(cluster.locator(name));
  };
  await use(cluster, "Clients");
  await visit("raft-clients", "R1 gave an old answer.");
  await use(cluster, "Plots");
  await visit("raft-plots", /R\d leads/);
  await use(cluster, "Compare");
  await visit("raft-comparison", "Start from my cluster");
  await use(cluster, "Ring");
  await showTab(cluster, "Properties");
  await visit("raft-properties", "margin");
  await button(cluster, "Plant a flaw").click();
  await visit("raft-flaws", "Fix all");
  await askSinceWhen(cluster);
  await visit("raft-search", /Certain/);
}

/** Returns the font sizes of the visible text in an element and its shadow trees, under each size of the root. */
function textSizes(part: Locator, rootSizes: string[]): Promise<number[][]> {
  return part.evaluate((element, rootSizes) => {
    const within = (parent: Element): Element[] =>
      [...(parent.shadowRoot?.querySelectorAll("*") ?? [])].flatMap((child) => [
        child,
        ...within(child),
      ]);
    return rootSizes.map((rootSize) => {
      document.documentElement.style.fontSize = rootSize;
      const sizes = within(element)
        .filter((child) => child.textContent?.trim() && child.checkVisibility())
        .map((child) => Number.parseFloat(getComputedStyle(child).fontSize));
      return [...new Set(sizes)].sort((a, b) => a - b);
    });
  }, rootSizes);
}

// These claims share a test, because each would wait for the same long search.
test("the instruments download no wasm, keep their sizes under a root of 62.5 %, and scroll to the cluster", {
  tag: "@full-site",
}, async ({ page }) => {
  const modules: string[] = [];
  page.context().on("request", (request) => {
    modules.push(...(/\/(\w+)-[^/]*\.wasm$/.exec(request.url())?.slice(1) ?? []));
  });
  let workers = 0;
  page.on("worker", () => {
    workers += 1;
  });
  await openPage(page);
  const cluster = await rehost(page, `<h1 style="height: 3000px">A lecture</h1>${CLUSTER}`);
  await visitAll(cluster, async (part) => {
    const [usual = [], small] = await textSizes(part, ["100%", "62.5%"]);
    expect(usual.length).toBeGreaterThan(0);
    expect(small).toEqual(usual);
  });
  expect(workers).toBe(4);
  expect(modules).toEqual(["player_bg", "raftarium_bg"]);

  // A button that leads to the stage must not scroll to the page's top.
  await page.setViewportSize({ width: 360, height: 640 });
  await laidOut(cluster);
  const go = cluster.locator("raft-search .buttons .primary").first();
  await go.evaluate((button) => button.scrollIntoView());
  await expect(cluster.locator(".top")).not.toBeInViewport();
  await go.click();
  await expect(cluster.locator(".top")).toBeInViewport();
  await expect(cluster.locator("raft-stage")).toBeInViewport();
});

test("the attribute decides whether the element has instruments", async ({ page }) => {
  const workers: string[] = [];
  page.on("worker", (worker) => workers.push(worker.url()));
  await openPage(page);
  const cluster = await rehost(page, CLUSTER.replace(" instruments", ""));

  await test.step("without the attribute the element starts no worker", async () => {
    for (const tab of ["Narration", "Why?", "Table", "Settings"]) {
      await showTab(cluster, tab);
      await expect(cluster.getByRole("tabpanel")).toContainText(/\S/);
    }
    for (const stageMode of ["Both", "Space-time", "Ring"]) {
      await use(cluster, stageMode);
    }
    await goTo(cluster, 2_000_000);
    await expect(cluster.locator("raft-instrument")).toHaveCount(0);
    await expect(cluster.getByText(/Search|Properties|Plots/)).toHaveCount(0);
    expect(workers).toEqual([]);

    await call(cluster, (element) => element.setAttribute("instruments", ""));
    await use(cluster, "Plots");
    await expect.poll(() => workers).toHaveLength(1);
  });

  // This correct cluster replaces the first, whose worker ends.
  await rehost(page, CLUSTER.replace("stale-lease", "first-election"));
  await expect.poll(() => page.workers()).toHaveLength(0);

  await test.step("an element without the side panel offers no search", async () => {
    const ways = cluster.getByLabel(/^(Search|Properties)$/);
    await expect(ways).toHaveCount(2);
    await call(cluster, (element) => element.setAttribute("parts", "ring logs"));
    await expect(cluster.getByRole("tab")).toHaveCount(0);
    await expect(ways).toHaveCount(0);
    await call(cluster, (element) => element.removeAttribute("parts"));
  });

  await test.step("removing the attribute ends a search and its worker", async () => {
    await allowLongSearches(cluster);
    await breakIt(cluster);
    await expect.poll(() => page.workers()).toHaveLength(1);
    await call(cluster, (element) => element.removeAttribute("instruments"));
    // The search of a correct cluster would go on for longer than this test may take.
    await expect.poll(() => page.workers()).toHaveLength(0);
  });
});

test("where a policy forbids workers, each instrument says so", async ({ page, complaints }) => {
  await page.route("**/index.html*", async (route) => {
    const response = await route.fetch();
    const headers = { ...response.headers(), "content-security-policy": "worker-src 'none'" };
    await route.fulfill({ response, headers });
  });
  const cluster = await openElected(page, "index.html?scenario=first-election");
  const says = (name: string) =>
    expect(cluster.locator(name)).toContainText("content security policy forbids workers");
  await use(cluster, "Clients");
  await says("raft-clients");
  await use(cluster, "Plots");
  await says("raft-plots");
  await use(cluster, "Compare");
  await button(cluster, "Compare A and B").click();
  await says("raft-comparison");
  await showTab(cluster, "Properties");
  await says("raft-properties");
  await breakIt(cluster);
  await says("raft-search");
  expect(complaints.splice(0).filter((text) => !text.includes("Content Security"))).toEqual([]);
});
