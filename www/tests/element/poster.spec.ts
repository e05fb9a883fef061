/** The attribute `poster`, on screen and on paper. `tests/laboratory/poster.spec.ts` has the cases without a browser. */
import { call, choose, clickOnStage, expect, goTo, replica, test, view } from "../cluster.js";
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
const FIGURE = `scenario='${SCENARIO}' level="steps" poster="0.4" paused`;

function tag(attributes: string): string {
  return `<raft-cluster ${attributes}></raft-cluster>`;
}

test("a poster follows its attribute, outlasts the run's memory, and its menus act on what it shows", async ({
  sharedPage: page,
}) => {
  const cluster = await host(page, tag(FIGURE));
  const times = () => call(cluster, (it) => [it.snapshot?.nowUs, it.simulation?.nowUs]);
  await expect(cluster.locator("raft-now")).toHaveText("Preview: R2 is down.");
  await expect(replica(cluster, /^R2, crashed/)).toBeAttached();
  await expect(cluster.locator("raft-time-menu b").first()).toHaveText("0.000 s");
  expect(await times()).toEqual([400_000, 0]);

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

test("a poster is printed, seen or not, unless a link, a reader or a task forbids it", async ({
  page,
}) => {
  const played = await host(page, tag(FIGURE));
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
  ] as const;
  const tags = cases.map(([attributes]) => tag(attributes)).join("");
  await page.setViewportSize({ width: 1280, height: 4000 });
  const seen = cases.slice(0, 4).map(([attributes]) => tag(attributes));
  const first = await rehost(page, `${seen.join("")}<p style="height: 200vh"></p>${tags}`);
  const clusters = page.locator("raft-cluster");
  await expect.poll(async () => (await view(clusters.nth(1))).leader).toBeGreaterThan(0);
  await expect.poll(async () => (await view(clusters.nth(3))).leader).toBeGreaterThan(0);
  expect((await view(clusters.nth(2))).events).toBe(0);
  const patterns = [...cases.slice(0, 4), ...cases].map(([, text]) => expect.stringMatching(text));
  expect(await printed(page)).toEqual(patterns);
  expect(await call(clusters.nth(4), ({ run }) => run)).toBeUndefined();

  await goTo(first, 1_000_000);
  expect((await printed(page))[0]).toMatch(/at 1.000 s/);
});

test("a scenario in a host's guide, as on a slide, has no link to the lessons", async ({
  sharedPage: page,
}) => {
  const cluster = await host(page, tag('scenario="partition" parts="guide" poster="0.332"'));
  await expect(cluster.getByRole("img", { name: /^Step 1 of/ })).toBeVisible();
  await expect(cluster.getByTitle("All lessons")).toHaveCount(0);
  await call(cluster, (it) => it.setAttribute("link", "#learn.partition.1"));
  await expect(cluster.getByTitle("All lessons")).toBeVisible();
});

test("on a phone, a caption of three lines keeps clear of its counter and of the buttons", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 700 });
  const say =
    "Two replicas may believe that they lead, but only one that reaches a majority can commit anything.";
  const story = Array.from({ length: 12 }, (_, at) => ({ say, at_us: 100_000 * (at + 1) }));
  const scenario = JSON.stringify({ seed: 1, story });
  const cluster = await host(page, tag(`scenario='${scenario}' level="steps" paused`));
  await goTo(cluster, 1_050_000);
  await cluster.getByRole("button", { name: "Step forward" }).click();
  await expect(cluster.locator("raft-now[waits] .counter")).toHaveText(/^1\d of 12$/);
  const edges = (selector: string) =>
    cluster.locator(selector).evaluate((it): DOMRect => it.getBoundingClientRect().toJSON());
  const [caption, counter] = [await edges(".narration"), await edges("raft-now .counter")];
  const [strip, row] = [await edges("raft-now"), await edges(".line:has(raft-now)")];
  expect(counter.left - caption.right).toBeGreaterThan(4);
  expect(strip.height).toBeGreaterThan(row.height);
  expect(strip.bottom).toBeLessThanOrEqual(row.bottom);
});
