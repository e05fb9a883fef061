/** Tests that elements which are removed or out of sight give their memory back. */
import { expect, goTo, nextFrames, ready, test, view } from "../cluster.js";
import { host } from "./host-page.js";

test.describe(() => {
  // The browser counts nodes for a whole process, so the remains of other tests could hide a leak.
  test.use({ freshContext: true });

  test("fifty that come and go leave nothing behind", async ({ page }) => {
    await host(page, "<main></main><raft-cluster paused></raft-cluster>");
    const session = await page.context().newCDPSession(page);
    await session.send("Performance.enable");
    const left = async () => {
      // The element that stays grows when its later parts arrive, and a pending frame holds a removed one.
      await page.evaluate(async () => {
        await customElements.whenDefined("raft-help");
        await new Promise(requestAnimationFrame);
        await new Promise(requestAnimationFrame);
      });
      await session.send("HeapProfiler.collectGarbage");
      const { metrics } = await session.send("Performance.getMetrics");
      const of = (wanted: string) => metrics.find(({ name }) => name === wanted)?.value ?? 0;
      return { nodes: of("Nodes"), listeners: of("JSEventListeners") };
    };
    const comeAndGo = (times: number) =>
      page.evaluate(async (times) => {
        const main = document.querySelector("main");
        for (let time = 0; time < times; time += 1) {
          const element = document.createElement("raft-cluster");
          const ready = new Promise((resolve) => element.addEventListener("raft-ready", resolve));
          main?.append(element);
          await ready;
          element.remove();
        }
      }, times);
    await comeAndGo(2);
    const before = await left();
    await comeAndGo(50);
    // One element alone has some hundreds of nodes. Collecting it may take more than one pass, but a leak stays.
    await expect.poll(async () => (await left()).nodes - before.nodes).toBeLessThan(400);
    await expect.poll(async () => (await left()).listeners - before.listeners).toBeLessThan(40);
  });
});

test("of sixteen elements those in sight run, and few others keep their memory", async ({
  sharedPage: page,
}) => {
  await host(
    page,
    Array.from(
      { length: 16 },
      (_, place) =>
        `<raft-cluster id="n${place}" level="none" style="height: 400px" seed="1"></raft-cluster>`,
    ).join(""),
  );
  const alive = () =>
    page.evaluate(() =>
      [...document.querySelectorAll("raft-cluster")].flatMap(({ simulation }, place) =>
        simulation === undefined ? [] : [place],
      ),
    );
  expect((await alive()).length).toBeLessThan(8);
  for (let place = 0; place < 16; place += 1) {
    const element = page.locator(`#n${place}`);
    await element.evaluate((each) => each.scrollIntoView());
    await ready(element);
  }
  const left = await alive();
  expect(left).not.toContain(0);
  expect(left).toContain(15);
  expect(left.length).toBeLessThan(13);
  // An off-screen cluster starts again when it is scrolled into view.
  const first = page.locator("#n0");
  await first.evaluate((each) => each.scrollIntoView());
  await ready(first);
  expect((await view(first)).replicas).toHaveLength(5);
});

test("the list of events keeps no nodes of the lines that it has dropped", async ({
  sharedPage: page,
}) => {
  const cluster = await host(
    page,
    '<raft-cluster paused scenario="leader-crash" parts="ring narration"></raft-cluster>',
  );
  const list = cluster.locator("raft-event-list ol");
  const nodesAt = async (us: number) => {
    await goTo(cluster, us);
    await nextFrames(page, 3);
    return list.evaluate((it) => it.childNodes.length);
  };
  const many = await nodesAt(2_000_000);
  expect(await nodesAt(0)).toBeLessThan(many);
  expect(await nodesAt(2_000_000)).toBe(many);
});
