/** Tests which files the page loads before its first election, and how it loads the rest. */
import type { Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { FIRST_SCENARIO } from "../../src/model/state/state.js";
import {
  afterTimers,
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
import { holdBack } from "./hold-back.js";

const LATER = /(controls|panels)-[^/]*\.js$/;

test.describe("with an empty cache", () => {
  test.use({ freshContext: true });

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

  test("a first visit loads only what it needs", async ({ page }) => {
    const cluster = await openAsVisitor(page, "");

    await test.step("the document itself asks for the core, once, before any script does", async () => {
      const asked = await page.evaluate(() => {
        const all = performance.getEntriesByType("resource") as PerformanceResourceTiming[];
        const cores = all.filter(({ name }) => name.endsWith(".wasm"));
        return cores.map(({ initiatorType }) => initiatorType);
      });
      expect(asked).toEqual(["link"]);
    });

    await test.step("a first visit runs the laboratory, and loads the guide and the panels on first use", async () => {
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
      await expect(
        page.getByRole("heading", { name: "One computer holds your value" }),
      ).toBeVisible();
      await page.goBack();
      await expect(cluster.locator("raft-transport")).toBeVisible();
    });
  });
});

/** Presses links of the header while a script is held back, and expects the last press to count. */
async function pressDuringDownload(page: Page, held: string, fragment: string, presses: string[]) {
  const script = new RegExp(`/${held}-[^/]*\\.js$`);
  await page.goto("about:blank");
  const release = await holdBack(page, script);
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
  await page.unroute(script);
}

test("a slow download of the guide overrides no press", async ({ page }) => {
  await test.step("“Learn” and “Laboratory” on a first visit", () =>
    pressDuringDownload(page, "guided", "", ["Learn", "Laboratory"]));
  await test.step("“Laboratory” at a lesson's address", () =>
    pressDuringDownload(page, "guided", "#learn.lesson-1.2", ["Laboratory"]));
});

test("a slow download of the lessons overrides no press and no address", async ({ page }) => {
  for (const name of ["Laboratory", "Learn"]) {
    await test.step(`“${name}”`, () =>
      pressDuringDownload(page, "chapters", "#learn.lesson-3", [name]));
  }

  await test.step("a lesson's address stays while the lessons load, and gets no second entry", async () => {
    await page.goto("about:blank");
    const release = await holdBack(page, "**/chapters-*");
    await page.goto("#learn.lesson-3", { waitUntil: "commit" });
    await page.waitForFunction(() => document.querySelector("raft-cluster")?.simulation);
    await afterTimers(page, 600);
    expect(await page.evaluate(() => location.hash)).toBe("#learn.lesson-3");
    const entries = await page.evaluate(() => history.length);
    release();
    await expect(page).toHaveURL(/#learn\.lesson-3\.\d/);
    expect(await page.evaluate(() => history.length)).toBe(entries);
  });
});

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

test("the laboratory gets its other parts later", async ({ page }) => {
  const asked: string[] = [];
  page.on("request", (request) =>
    asked.push(...(/raft-workbench|judge_bg|emscripten/.exec(request.url()) ?? [])),
  );
  const release = await holdBack(page, LATER);
  const cluster = await openAsVisitor(page);

  await test.step("the parts that load later do not move the replicas", async () => {
    const before = await replica(cluster, 3).boundingBox();
    const waited = laidOut(cluster).then(() => replica(cluster, 3).boundingBox());
    await nextFrames(page, 10);
    release();
    const after = await waited;
    expect(after).toEqual(before);
    await goTo(cluster, 500_000);
    expect(await replica(cluster, 3).boundingBox()).toEqual(after);
  });

  await test.step("the attribute `instruments` can be removed and added again", async () => {
    await call(cluster, ({ controller }) => controller.selection.showPanel("docked"));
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

  await test.step("the workbench and the judge are loaded only when a stage is opened", async () => {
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
});
