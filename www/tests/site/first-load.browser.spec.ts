/** Tests which files the page loads before its first election, and how it loads the rest. */
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { FIRST_SCENARIO } from "../../src/model/core/state.js";
import {
  call,
  expect,
  goTo,
  laidOut,
  nextFrames,
  openAsVisitor,
  openPage,
  ready,
  replica,
  speedUp,
  test,
  view,
} from "../cluster.js";
import { showTab, use } from "../menus.mjs";

test.use({ freshContext: true });

const LATER = /(controls|panels)-[^/]*\.js$/;

test("the document itself asks for the core, once, before any script does", async ({ page }) => {
  await openPage(page);
  const asked = await page.evaluate(() => {
    const all = performance.getEntriesByType("resource") as PerformanceResourceTiming[];
    const cores = all.filter(({ name }) => name.endsWith(".wasm"));
    return cores.map(({ initiatorType }) => initiatorType);
  });
  expect(asked).toEqual(["link"]);
});

test("until the first step waits only the guide and what the document names are loaded", async ({
  page,
}) => {
  // The page itself records the moment, since it loads the other parts right afterwards.
  await page.addInitScript(() => {
    const loaded = new Promise((resolve) => {
      const watch = ({ target }: Event) => {
        const { controller } = target as RaftCluster;
        controller.observe({
          stateChanged: (before, after) => {
            if (before.guide?.phase === "moving" && after.guide?.phase === "waiting") {
              resolve(performance.getEntriesByType("resource").map(({ name }) => name));
            }
          },
        });
      };
      addEventListener("raft-ready", watch, { once: true });
    });
    Object.assign(window, { loaded });
  });
  await openPage(page, "#learn.agreement.1");
  const loaded = await page.evaluate<string[]>("loaded");
  expect(loaded).toContainEqual(expect.stringMatching(/\.wasm$/));
  const document = await (await page.request.get("./")).text();
  const named = loaded.filter((url) => document.includes(url.slice(url.lastIndexOf("/") + 1)));
  expect(loaded.filter((url) => !named.includes(url)).join()).not.toMatch(
    /controls-|panels-|lessons-|instrument-|\.wasm/,
  );
  await page.waitForFunction(() => customElements.get("raft-help") !== undefined);
});

test("a first visit runs the laboratory, and loads the guide and the panels on first use", async ({
  page,
}) => {
  const cluster = await openAsVisitor(page, "");
  await expect(cluster.locator("raft-now .paced")).toBeVisible();
  const loaded = () =>
    page.evaluate(() =>
      ["raft-guide", "raft-help", "raft-instrument"].filter((name) => customElements.get(name)),
    );
  expect(await loaded()).toEqual([]);
  await cluster.getByRole("button", { name: "Pause", exact: true }).click();
  await expect.poll(loaded).toEqual(["raft-help", "raft-instrument"]);
  await page.reload();
  await page.getByRole("link", { name: "Learn", exact: true }).click();
  await expect(page.getByRole("heading", { name: "One computer holds your value" })).toBeVisible();
  await page.goBack();
  await expect(cluster.locator("raft-transport")).toBeVisible();
});

for (const { held, fragment, presses } of [
  { held: "guided", fragment: "", presses: ["Learn", "Laboratory"] },
  { held: "guided", fragment: "#learn.lesson-1.2", presses: ["Laboratory"] },
  { held: "chapters", fragment: "#learn.lesson-3", presses: ["Laboratory"] },
  { held: "chapters", fragment: "#learn.lesson-3", presses: ["Learn"] },
]) {
  test(`a slow download of ${held} does not override ${presses.join(", ")}`, async ({ page }) => {
    let release = () => {};
    const released = new Promise<void>((resolve) => (release = resolve));
    const script = new RegExp(`/${held}-[^/]*\\.js$`);
    await page.route(script, (route) => released.then(() => route.continue()));
    const requested = page.waitForRequest(script);
    await page.goto(fragment, { waitUntil: "commit" });
    await page.waitForFunction(() => customElements.get("raft-cluster"));
    if (fragment) {
      await requested;
    }
    for (const name of presses) {
      await page.locator("header").getByRole("link", { name, exact: true }).click();
    }
    release();
    await page.evaluate((url) => import(url).then(() => undefined), (await requested).url());
    const cluster = page.locator("raft-cluster");
    await ready(cluster);
    await nextFrames(page, 10);
    if (presses.at(-1) === "Learn") {
      await expect(page).toHaveURL(/#learn\.lessons$/);
    } else {
      await expect(page).toHaveURL(/#run\./);
      await expect(page.locator("body")).toHaveAttribute("data-section", "laboratory");
      expect(await call(cluster, ({ controller }) => controller.source)).toBe(FIRST_SCENARIO);
    }
  });
}

test("a part that can't be loaded is told of, and the world goes on", async ({
  page,
  complaints,
}) => {
  await page.route(LATER, (route) => route.abort());
  const cluster = await openPage(page);
  await speedUp(cluster);
  await expect(cluster.getByRole("alert")).toContainText("A part of the page could not be loaded");
  const { events } = await view(cluster);
  await expect.poll(async () => (await view(cluster)).events).toBeGreaterThan(events);
  complaints.splice(0);
});

test("the parts that load later do not move the replicas", async ({ page }) => {
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(LATER, (route) => released.then(() => route.continue()));
  const cluster = await openAsVisitor(page);
  const before = await replica(cluster, 3).boundingBox();
  const waited = laidOut(cluster).then(() => replica(cluster, 3).boundingBox());
  await nextFrames(page, 10);
  release();
  const after = await waited;
  expect(after).toEqual(before);
  await goTo(cluster, 500_000);
  expect(await replica(cluster, 3).boundingBox()).toEqual(after);
});

test("the attribute `instruments` can be removed and added again", async ({ page }) => {
  const cluster = await openPage(page);
  const search = cluster.getByRole("tab", { name: "Search" });
  const plots = cluster.getByText("Plots");
  await showTab(cluster, "Search");
  await use(cluster, "Plots");
  await expect(cluster.locator("raft-instrument")).toHaveCount(2);

  await call(cluster, (element) => element.removeAttribute("instruments"));
  await expect(search.or(plots)).toHaveCount(0);
  await expect(cluster.locator("raft-instrument, raft-chance")).toHaveCount(0);
  await expect(cluster.getByRole("tab", { selected: true })).toHaveText("Narration");
  await expect(cluster.locator("raft-stage")).toBeVisible();
  expect(await call(cluster, (element) => element.instruments)).toBe(false);

  await call(cluster, (element) => element.setAttribute("instruments", ""));
  await use(cluster, "Plots");
  await expect(cluster.locator("raft-plots")).toBeVisible();
  await expect(search).toBeVisible();
  expect(await call(cluster, (element) => element.instruments)).toBe(true);
});

test("the workbench and the judge are loaded only when a stage is opened", async ({ page }) => {
  const asked: string[] = [];
  page.on("request", (request) =>
    asked.push(...(/raft-workbench|judge_bg|emscripten/.exec(request.url()) ?? [])),
  );
  await openPage(page);
  await page.getByRole("link", { name: "Your own Raft" }).click();
  const stages = page.getByRole("link", { name: "Go to the stages" });
  await stages.waitFor();
  expect(asked).toEqual([]);
  await stages.click();
  await page.locator(".checklist .named").first().waitFor();
  expect(asked).toEqual(["raft-workbench", "judge_bg"]);
  await page.getByRole("link", { name: "Your own Raft" }).click();
  await stages.waitFor();
});
