/** Tests `raftarium-light.js`: the files that a page fetches, its look meanwhile, and a page with many figures. */
import type { Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, goTo, nextFrames, ready, replica, test, view } from "../cluster.js";
import { EVERY_SIZE } from "../wide.js";
import { rehost, replaceBody } from "./host-page.js";

const TABLE = "<raft-logs answers>\nS1: 5 6 7\nS2: 5 8\nS3: 5 8\n</raft-logs>";
const CLUSTER = '<raft-cluster level="none" paused></raft-cluster>';
const LESSON = '<raft-cluster scenario="lesson-3"></raft-cluster>';
const WINNERS = "S2 and S3 can win the next election.";

/** Opens a page with the light script. Returns the names of the parts that it fetches, without their hashes. */
async function openLight(page: Page, content: string): Promise<string[]> {
  const parts: string[] = [];
  page.on("request", (request) => {
    parts.push(...(/raftarium-parts\/(.*)-.{8}\.\w+$/.exec(request.url())?.slice(1) ?? []));
  });
  const head =
    '<link rel="icon" href="data:,"><script type="module" src="raftarium-light.js?v=2"></script>';
  const body = `<!doctype html>${head}${content}`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("notes.html", { waitUntil: "domcontentloaded" });
  return parts;
}

/** Holds back the files that match, until the returned function is called. */
async function holdBack(page: Page, files: RegExp): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}

const modulesIn = (parts: string[]) => parts.filter((name) => name.endsWith("_bg"));

function isPainted(canvas: HTMLCanvasElement): boolean {
  const { width, height } = canvas;
  return (
    width > 0 &&
    Boolean(canvas.getContext("2d")?.getImageData(0, 0, width, height).data.some(Boolean))
  );
}

test("the light script shows a cluster and a table @journey", async ({ page }) => {
  const parts = await openLight(page, `<raft-cluster speed="5"></raft-cluster>${TABLE}`);
  expect(await call(page.locator("raft-cluster"), (it) => it.put("x", "1"))).toBe("written");
  await expect(page.getByText(WINNERS)).toBeVisible();
  expect(parts.filter((name) => /guided|chapters|lessons|panels/.test(name))).toEqual([]);
});

test("a cluster fetches each part when it first needs it", { tag: "@full-site" }, async ({
  page,
  complaints,
}) => {
  const parts = await openLight(page, "<div></div>");

  await test.step("a script can use a new cluster at once, also in a shadow root", async () => {
    expect(parts).toEqual(["light"]);
    const seen = await page.locator("div").evaluate(async (div) => {
      const cluster = document.createElement("raft-cluster");
      Object.assign(cluster, { scenario: { replicas: 3 }, seed: 7, speed: 10, paused: true });
      div.attachShadow({ mode: "closed" }).append(cluster);
      const early = [cluster.scenario, cluster.seed, cluster.speed, cluster.playing];
      cluster.apply({ crash: { replica: 2 } });
      cluster.play();
      const answer = await cluster.put("x", "1");
      const states = cluster.simulation?.view().replicas.map(({ status }) => status);
      return { early, answer, seed: cluster.seed, states };
    });
    expect(seen).toEqual({
      early: [{ replicas: 3 }, 7, 10, false],
      answer: "written",
      seed: 7,
      states: ["running", "crashed", "running"],
    });
  });

  await test.step("a cluster opens runs by itself, and a story after a download that can be retried", async () => {
    const cluster = await rehost(page, "<raft-cluster paused></raft-cluster>");
    const drop = (text: string) =>
      cluster.locator("raft-stage").evaluate((stage, text) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([text], "mine.txt"));
        stage.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
      }, text);
    const hasReplicas = (count: number) =>
      expect.poll(async () => (await view(cluster)).replicas.length).toBe(count);
    const link = await call(cluster, (it) => it.link ?? "");
    await drop('{"replicas": 2}');
    await hasReplicas(2);
    await drop('{"scenario": {"replicas": 4}, "seed": 1, "interventions": []}');
    await hasReplicas(4);
    await drop(`${link.slice(0, 12)}\n${link.slice(12)}\n`);
    await hasReplicas(5);
    expect(modulesIn(parts)).toEqual(["player_bg"]);

    await page.route(/stories_bg/, (route) => route.fulfill({ status: 503 }));
    await drop(`# From https://example.org/${link}\nreplicas: A B C\nA wins`);
    await expect(cluster.getByRole("alert")).toContainText("stories_bg");
    await page.unroute(/stories_bg/);
    await cluster.getByRole("button", { name: "Try again" }).click();
    await hasReplicas(3);
    await drop('{\n"a": [1, 1],\n"b": [1, 1],\n"c": [1],\n"d": [1]\n}');
    await hasReplicas(4);
    expect(complaints.splice(0).filter((text) => !text.includes("503"))).toEqual([]);
  });

  await test.step("no other scenario starts while a lesson is on its way", async () => {
    expect(parts).not.toContain("guided");
    const release = await holdBack(page, /guided-/);
    const cluster = await replaceBody(page, LESSON);
    await call(cluster, (it) => it.loadFullModule());
    await nextFrames(page, 3);
    expect(await call(cluster, (it) => it.simulation === undefined)).toBe(true);
    release();
    await expect(cluster.getByRole("heading", { name: "Make two logs conflict" })).toBeVisible();
  });

  await test.step("only a test with the part `score` fetches the grading code", async () => {
    const cluster = await rehost(page, '<raft-cluster parts="ring score" paused></raft-cluster>');
    expect(parts).not.toContain("grade");
    await call(cluster, (element) => element.open("crash-leader"));
    await expect(cluster.getByRole("region", { name: "Score" })).toContainText("crash-leader");
    expect(parts).toContain("grade");
  });
});

test("a table fetches the simulator only when the reader takes over, and says so if that fails", {
  tag: "@full-site",
}, async ({ page, complaints }) => {
  await page.route(/player_bg/, (route) => route.fulfill({ status: 503 }));
  const parts = await openLight(page, TABLE.repeat(2));
  const first = page.locator("raft-logs").first();
  const second = page.locator("raft-logs").last();

  await test.step("a table fetches the simulator only when the reader takes over", async () => {
    await expect(first.getByText(WINNERS)).toBeVisible();
    expect(modulesIn(parts)).toEqual(["tables_bg"]);
    await first.locator(".demos button").first().click();
    await expect(first.locator(".run li").first()).toBeVisible();
    expect(modulesIn(parts)).toEqual(["tables_bg", "stories_bg"]);
    await first.getByRole("button", { name: "Take over from here" }).click();
    await expect.poll(() => modulesIn(parts)).toEqual(["tables_bg", "stories_bg", "player_bg"]);
  });

  await test.step("a table says so if the laboratory fails to load, and opens it after a retry", async () => {
    await second.getByRole("button", { name: /laboratory/ }).click();
    await expect(second.getByText("player_bg")).toBeVisible();
    await page.unroute(/player_bg/);
    await second.getByRole("button", { name: "Try again" }).click();
    for (const table of [second, first]) {
      await table.scrollIntoViewIfNeeded();
      await ready(table.locator("raft-cluster"));
    }
    expect(new Set(modulesIn(parts))).toEqual(new Set(["tables_bg", "stories_bg", "player_bg"]));
    expect(complaints.splice(0).filter((text) => !text.includes("503"))).toEqual([]);
  });
});

test("a story fetches the player only when the reader takes over", { tag: "@full-site" }, async ({
  page,
}) => {
  const parts = await openLight(page, "<raft-story>replicas: A B C\nA wins</raft-story>");
  const takeOver = page.getByRole("button", { name: "Take over from here" });
  await expect(takeOver).toBeVisible();
  expect(modulesIn(parts)).toEqual(["stories_bg"]);
  await takeOver.click();
  await ready(page.locator("raft-cluster"));
  expect(modulesIn(parts)).toEqual(["stories_bg", "player_bg"]);
});

/** Opens a page with a cluster far below some tables, whose module is held back until `release` is called. */
async function openFarBelow(page: Page, tables: number) {
  const release = await holdBack(page, /tables_bg/);
  const gap = '<div style="height: 6000px"></div>';
  const parts = await openLight(page, TABLE.repeat(tables) + gap + CLUSTER);
  await expect.poll(() => parts).toContain("tables_bg");
  await nextFrames(page, 3);
  expect(modulesIn(parts)).toEqual(["tables_bg"]);
  return { parts, release };
}

test("a cluster far below waits until the reader scrolls to it", { tag: "@full-site" }, async ({
  page,
}) => {
  const { parts } = await openFarBelow(page, 1);
  await page.evaluate(() => scrollTo(0, 6000));
  await expect.poll(() => parts).toContain("player_bg");
});

for (const width of EVERY_SIZE ? [360, 1000] : [360]) {
  test(`the replicas are drawn before the wasm arrives, and nothing moves, at ${width} px`, {
    tag: "@wide",
  }, async ({ page }) => {
    await page.setViewportSize({ width, height: 2600 });
    const release = await holdBack(page, /\.wasm$/);
    const tags = [
      "",
      'scenario="votes-twice" level="steps"',
      `scenario='{"replicas":7}' level="play"`,
      'scenario="lesson-3"',
    ];
    await openLight(
      page,
      tags.map((tag) => `<raft-cluster paused ${tag}></raft-cluster>`).join(""),
    );
    const clusters = await page.locator("raft-cluster").all();
    for (const [at, cluster] of clusters.entries()) {
      await expect(replica(cluster, /^R\d$/)).toHaveCount([5, 3, 7, 3][at] ?? 0);
      await expect.poll(() => cluster.locator("canvas.front").evaluate(isPainted)).toBe(true);
    }
    const boxes = () => Promise.all(clusters.map((cluster) => cluster.boundingBox()));
    await nextFrames(page, 2);
    const before = await boxes();
    release();
    await Promise.all(clusters.map(ready));
    await nextFrames(page, 3);
    expect(await boxes()).toEqual(before);
    const hidden = await page
      .locator(".cluster, raft-guide")
      .evaluateAll((all) => all.map((it) => it.scrollHeight - it.clientHeight));
    expect(hidden).toEqual([0, 0, 0, 0, 0]);
  });
}

for (const [part, figure, live] of [
  ["cluster", CLUSTER, '[aria-label^="R1,"]'],
  ["player_bg", CLUSTER, '[aria-label^="R1,"]'],
  ["guided", LESSON, "raft-guide h2"],
  ["chapters", LESSON, "raft-guide h2"],
  ["table", TABLE, ".finding:first-child"],
  ["tables_bg", TABLE, ".finding:first-child"],
] as const) {
  test(`if ${part} fails to load, each figure says so, and one retry loads all`, {
    tag: part.endsWith("_bg") ? "@full-site" : [],
  }, async ({ page, complaints }) => {
    const file = `**/raftarium-parts/${part}-*`;
    await page.route(file, (route) => route.fulfill({ status: 503 }));
    await openLight(page, figure.repeat(2));
    await expect(page.getByRole("alert").filter({ hasText: "raftarium-parts" })).toHaveCount(2);
    await page.unroute(file);
    await page.getByRole("button", { name: "Try again" }).first().click();
    await expect(page.locator(live)).toHaveCount(2);
    await expect(page.getByRole("alert")).toHaveCount(0);
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await expect(page.locator(".printout > svg")).toHaveCount(2);
    expect(complaints.splice(0).filter((text) => !text.includes("503"))).toEqual([]);
  });
}

test("a cluster outlives downloads that it no longer needs, or whose message was closed", async ({
  page,
  complaints,
}) => {
  const files = /(chapters|panels)-/;
  await page.route(files, (route) => route.abort());
  await openLight(page, LESSON);
  const cluster = page.locator("raft-cluster");
  await expect(cluster.getByRole("alert")).toContainText("chapters");
  await call(cluster, (it) => it.setAttribute("scenario", "leader-crash"));
  await ready(cluster);
  await replica(cluster, 1).focus();
  await expect(cluster.getByRole("alert")).toContainText("panels");
  await call(cluster, (it) => it.controller.closeFailure());
  await page.unroute(files);
  const release = await holdBack(page, files);
  await cluster.locator("button.how").click();
  await nextFrames(page, 2);
  release();
  await expect(cluster.locator("raft-help [role=tab]:focus")).toBeVisible();
  complaints.splice(0);
});

test("the site opens the lesson of its address after a retry", async ({ page, complaints }) => {
  await page.route(/chapters-/, (route) => route.abort());
  await page.goto("./#learn.lesson-3");
  const retry = page.getByRole("button", { name: "Try again" });
  await retry.waitFor();
  await page.unroute(/chapters-/);
  await retry.click();
  await expect(page.getByRole("heading", { name: "Make two logs conflict" })).toBeVisible();
  complaints.splice(0);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, deviceScaleFactor: 3 });

  test("thirty clusters keep few pixels, and can still be printed and reached", async ({
    page,
  }) => {
    const figure = '<raft-cluster level="steps" paused></raft-cluster>';
    await openLight(page, `<a href="#top">Top</a>${CLUSTER}${figure.repeat(29)}`);
    const first = page.locator("raft-cluster").first();
    const pixels = () =>
      first.locator("canvas.back").evaluate((it: HTMLCanvasElement) => it.toDataURL());
    await ready(first);
    await nextFrames(page, 3);
    const before = await pixels();
    await page.locator("raft-cluster").evaluateAll(async (clusters: RaftCluster[]) => {
      for (const cluster of clusters) {
        cluster.scrollIntoView();
        while (!cluster.snapshot) await new Promise(requestAnimationFrame);
      }
    });
    await nextFrames(page, 2);
    const bytes = await page
      .locator("canvas")
      .evaluateAll((all: HTMLCanvasElement[]) =>
        all.reduce((sum, { width, height }) => sum + 4 * width * height, 0),
      );
    expect(bytes).toBeGreaterThan(10e6);
    expect(bytes).toBeLessThan(60e6);

    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await expect(page.locator(".printout > svg")).toHaveCount(30);
    await page.getByRole("link").evaluate((link) => link.focus({ preventScroll: true }));
    await page.keyboard.press("Tab");
    await expect(replica(first, 1)).toBeFocused();
    await replica(first, 1).blur();
    await expect.poll(async () => (await pixels()) === before).toBe(true);
  });

  test("off screen, the pictures keep fewer pixels", async ({ page }) => {
    await openLight(
      page,
      '<raft-cluster paused instruments scenario="stale-lease" style="margin-bottom: 300vh"></raft-cluster>',
    );
    const cluster = page.locator("raft-cluster");
    await ready(cluster);

    await test.step("off screen, a diagram keeps a quarter of its pixels for printing", async () => {
      await call(cluster, (it) => it.controller.showAs("spacetime"));
      const canvas = page.locator("raft-spacetime canvas");
      const ratio = () => canvas.evaluate((it: HTMLCanvasElement) => it.width / it.clientWidth);
      await expect.poll(ratio).toBe(2);
      await page.evaluate(() => scrollTo(0, 2000));
      await expect.poll(ratio).toBe(1);
      const corner = (it: HTMLCanvasElement) =>
        it.getContext("2d")?.getImageData(1, 1, 1, 1).data[0];
      expect(await canvas.evaluate(corner)).toBeGreaterThan(200);
      await page.evaluate(() => scrollTo(0, 0));
      await expect.poll(ratio).toBe(2);
    });

    await test.step("off screen, the instruments and the legend keep one pixel for each CSS pixel", async () => {
      await goTo(cluster, 1_000_000);
      for (const part of ["clients", "plots", "legend"] as const) {
        await cluster.evaluate(
          ({ controller }: RaftCluster, part) =>
            part === "legend" ? controller.selection.showTab(part) : controller.showAs(part),
          part,
        );
        const canvas = page.locator(`raft-${part} canvas`).first();
        const ratio = () =>
          canvas.evaluate((it: HTMLCanvasElement) => Math.round(it.width / it.clientWidth));
        for (const [top, expected] of [
          [0, 3],
          [2000, 1],
          [0, 3],
        ] as const) {
          await page.evaluate((top) => scrollTo(0, top), top);
          await expect.poll(ratio, part).toBe(expected);
          await expect.poll(() => canvas.evaluate(isPainted), part).toBe(true);
        }
      }
    });
  });

  test("thirty tables load before a cluster far below, and answer only when needed", {
    tag: "@full-site",
  }, async ({ page }) => {
    const { parts, release } = await openFarBelow(page, 30);

    await test.step("a cluster far below waits until the table has loaded", async () => {
      release();
      await expect.poll(() => parts).toContain("player_bg");
    });

    await test.step("a table works out its answers when it is near, focused or printed", async () => {
      const tables = page.locator("raft-logs");
      await expect(tables.first().getByText(WINNERS)).toBeVisible();
      await expect(tables.last().getByRole("row", { name: /^S1 5 6 7/ })).toBeAttached();
      expect(await page.getByText(WINNERS).count()).toBeLessThan(6);
      await tables.nth(10).scrollIntoViewIfNeeded();
      await expect(tables.nth(10).getByText(WINNERS)).toBeVisible();
      const name = tables.nth(20).getByRole("button").first();
      await name.evaluate((button) => button.focus({ preventScroll: true }));
      await expect(tables.nth(20).getByText(WINNERS)).toBeVisible();
      await expect(name).toBeFocused();
      const printed = await tables.last().evaluate((table) => {
        dispatchEvent(new Event("beforeprint"));
        return table.shadowRoot?.textContent;
      });
      expect(printed).toContain(WINNERS);
    });
  });
});
