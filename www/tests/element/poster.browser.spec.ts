/** The attribute `poster`, on screen and on paper. `tests/laboratory/poster.spec.ts` has the cases without a browser. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import {
  call,
  choose,
  clickOnStage,
  expect,
  goTo,
  ready,
  replica,
  test,
  view,
} from "../cluster.js";
import { openMenu, use } from "../menus.mjs";
import { host, printed, rehost } from "./host-page.js";

const SCENARIO = JSON.stringify({
  title: "A crash",
  seed: 1,
  actions: [{ at_us: 300_000, do: { crash: { replica: 2 } } }],
  story: [
    { say: "The replicas start." },
    { say: "R2 is down.", at_us: 301_000 },
    { say: "The others go on.", at_us: 900_000 },
  ],
});
const FIGURE = `scenario='${SCENARIO}' level="steps" data-poster="0.4" paused`;

function tag(attributes: string): string {
  return `<raft-cluster ${attributes}></raft-cluster>`;
}

function warningsOf(page: Page): string[] {
  const warnings: string[] = [];
  page.on("console", (message) => {
    if (message.text().startsWith("<raft-cluster>")) {
      warnings.push(message.text());
    }
  });
  return warnings;
}

test("a poster on screen", async ({ sharedPage: page }) => {
  const cluster = await host(page, tag(FIGURE));

  await test.step("“Logs as a tag” and “Picture (SVG)” take the poster that is on screen", async () => {
    await expect(cluster.getByText("Preview:")).toBeVisible();
    await (await openMenu(cluster, "Share")).getByRole("button", { name: "Logs as a tag" }).click();
    await expect(cluster.getByLabel("The tag for a page")).toHaveValue(/R1: 1\nR2: 1, crashed/);
    await page.keyboard.press("Escape");
    await use(cluster, "Embed");
    const download = page.waitForEvent("download");
    await cluster.getByRole("button", { name: "Picture (SVG)" }).click();
    expect(readFileSync(await (await download).path(), "utf8")).toMatch(/at 0.400 s.*Crashed/s);
  });

  await test.step("a poster follows its attribute, outlasts the run's memory, and its menus act on what it shows", async () => {
    await rehost(page, tag(FIGURE));
    const times = () => call(cluster, (it) => [it.snapshot?.nowUs, it.simulation?.nowUs]);
    await expect(cluster.locator("raft-now")).toHaveText("Preview: R2 is down.");
    await expect(replica(cluster, /^R2, crashed/)).toBeAttached();
    await expect(cluster.locator("raft-time-menu b").first()).toHaveText("0.000 s");
    expect(await times()).toEqual([400_000, 0]);

    // If one spelling is removed, the other holds again.
    await call(cluster, (it) => it.setAttribute("poster", "0.2"));
    await expect.poll(times).toEqual([200_000, 0]);
    await call(cluster, (it) => it.removeAttribute("poster"));
    await expect.poll(times).toEqual([400_000, 0]);

    await call(cluster, (it) => it.setAttribute("level", "all"));
    await expect.poll(times).toEqual([0, 0]);
    await call(cluster, (it) => Object.assign(it, { level: "steps", poster: 0.5 }) && undefined);
    await expect.poll(times).toEqual([500_000, 0]);
    await call(cluster, ({ controller: { session } }) => {
      session.suspend();
      return session.wake();
    });
    await expect.poll(times).toEqual([500_000, 0]);

    await clickOnStage(cluster, 2);
    await choose(cluster, "Restart");
    await expect.poll(times).toEqual([500_000, 500_000]);
    expect((await view(cluster)).replicas[1]?.status).toBe("running");
    await call(cluster, (it) => it.setAttribute("scenario", "failover"));
    await expect.poll(times).toEqual([500_000, 0]);
  });

  await test.step("a scenario in a host's guide, as on a slide, has no link to the lessons", async () => {
    await rehost(page, tag('scenario="partition" parts="guide" poster="0.332"'));
    await expect(cluster.getByRole("img", { name: /^Step 1 of/ })).toBeVisible();
    await expect(cluster.getByTitle("All lessons")).toHaveCount(0);
    await call(cluster, (it) => it.setAttribute("link", "#learn.partition.1"));
    await expect(cluster.getByTitle("All lessons")).toBeVisible();
  });
});

test("a poster on paper", async ({ page }) => {
  const cluster = await host(page, tag(FIGURE));

  await test.step("a figure that has ended by itself prints its poster, unless its reader has acted", async () => {
    const playToTheEnd = async () => {
      await cluster.getByRole("button", { name: "Play", exact: true }).click();
      await expect(cluster.locator("raft-now .again")).toBeVisible();
    };
    // A reader who has gone back has chosen a moment, but leaves it by playing on.
    await goTo(cluster, 850_000);
    await goTo(cluster, 800_000);
    await playToTheEnd();
    expect(await printed(page)).toEqual([expect.stringMatching(/at 0.400 s.*R2 is down.$/)]);
    await goTo(cluster, 800_000);
    expect(await printed(page)).toEqual([expect.stringMatching(/at 0.800 s/)]);

    await call(cluster, ({ controller }) => controller.actions.apply({ restart: { replica: 2 } }));
    await playToTheEnd();
    expect(await printed(page)).toEqual([expect.not.stringMatching(/at 0.400 s|Crashed/)]);
  });

  await test.step("a poster is printed, seen or not, unless a link, a reader or a task forbids it", async () => {
    const played = await rehost(page, tag(FIGURE));
    const links: string[] = [];
    for (const us of [0, 10_000]) {
      await goTo(played, us);
      links.push(await call(played, ({ link }) => link ?? ""));
    }
    const lesson = (last: object) =>
      `poster="0.4" scenario='${JSON.stringify({
        title: "Mine",
        recording: links[0],
        steps: [
          { say: "First.", at_us: 600_000 },
          { say: "Last.", at_us: 900_000, ...last },
        ],
      })}'`;
    const exercise = lesson({ task: { goal: { leaders: 2 }, until_us: 5_000_000 } });
    const poster = /at 0.400 s.*Crashed.*R2 is down.$/;
    const cases = [
      [FIGURE, poster],
      [`parts="guide" ${lesson({})}`, /at 0.400 s.*First. Last.$/],
      [`level="steps" parts="ring" paused ${exercise}`, /at 0.000 s/],
      [`scenario='${SCENARIO}' poster="0.4"`, poster],
      [`link="${links[0]}" level="steps" poster="0.4"`, poster],
      [`link="${links[1]}" level="steps" poster="0.4"`, /at 0.010 s/],
      [`scenario='${SCENARIO}' seed="2" poster="0.4" paused`, /at 0.400 s.*A crash$/],
      [`scenario='${SCENARIO}' poster="0" paused`, /at 0.000 s/],
      [`scenario='${SCENARIO}' poster="3600" paused`, /at 0.900 s/],
      [
        `level="steps" parts="ring" paused ${lesson({}).replace("0.4", "0.7")}`,
        /at 0.700 s.*First.$/,
      ],
      [`scenario='${SCENARIO}' poster="0.1" data-poster="0.4" paused`, poster],
      [`scenario='${SCENARIO}' data-poster="0.1" poster="0.4" paused`, poster],
    ] as const;
    const warnings = warningsOf(page);
    const tags = cases.map(([attributes]) => tag(attributes)).join("");
    await page.setViewportSize({ width: 1280, height: 4000 });
    const seen = cases.slice(0, 4).map(([attributes]) => tag(attributes));
    const first = await rehost(page, `${seen.join("")}<p style="height: 200vh"></p>${tags}`);
    const clusters = page.locator("raft-cluster");
    await expect.poll(async () => (await view(clusters.nth(1))).leader).toBeGreaterThan(0);
    await expect.poll(async () => (await view(clusters.nth(3))).leader).toBeGreaterThan(0);
    expect((await view(clusters.nth(2))).events).toBe(0);
    const patterns = [...cases.slice(0, 4), ...cases].map(([, text]) =>
      expect.stringMatching(text),
    );
    expect(await printed(page)).toEqual(patterns);
    expect(await call(clusters.nth(4), ({ run }) => run)).toBeUndefined();
    expect(warnings).toEqual([expect.stringContaining(` poster="3600" can't be reached`)]);

    await goTo(first, 1_000_000);
    expect((await printed(page))[0]).toMatch(/at 1.000 s/);
  });
});

test("a frame passes on each attribute of its query, and each property in a message", async ({
  page,
  baseURL,
}) => {
  const query = {
    scenario: "failover",
    seed: "7",
    speed: "2",
    paused: "",
    instruments: "",
    level: "steps",
    parts: "ring",
    layout: "rows",
    poster: "0.4",
    theme: "dark",
  };
  const origin = new URL(baseURL ?? "").origin;
  const body = `<link rel="icon" href="data:,"><iframe width="800" height="600"
    src="player.html?${new URLSearchParams({ ...query, origin, src: "a.json" })}"></iframe>`;
  await page.route("**/host.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("host.html");
  const cluster = page.frameLocator("iframe").locator("raft-cluster");
  await ready(cluster);
  const { observed, given } = await call(cluster, (it) => ({
    observed: (it.constructor as typeof RaftCluster).observedAttributes,
    given: Object.fromEntries([...it.attributes].map(({ name, value }) => [name, value])),
  }));
  // The link is the frame's fragment, and only a tag takes a file and needs the poster's second spelling.
  expect(observed.toSorted()).toEqual([...Object.keys(query), "link", "src", "data-poster"].sort());
  expect(given).toMatchObject(query);
  expect(given).not.toHaveProperty("src");

  const set = {
    scenario: "quorum",
    seed: 8,
    speed: 3,
    instruments: false,
    level: "play",
    parts: "logs",
    layout: "disk",
    poster: 0.5,
    theme: "light",
  } satisfies Record<Exclude<keyof typeof query, "paused">, unknown>;
  const ask = (message: object) =>
    page.evaluate(
      (message) =>
        new Promise((resolve) => {
          addEventListener("message", ({ data }) => data.id === 1 && resolve(data.result));
          frames[0]?.postMessage({ raftarium: 1, id: 1, ...message }, location.origin);
        }),
      message,
    );
  await ask({ set });
  for (const [read, value] of Object.entries(set)) {
    expect(await ask({ read }), read).toBe(value);
  }
});
