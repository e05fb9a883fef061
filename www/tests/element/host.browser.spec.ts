/**
 * Tests the element's interface for hosts: properties, methods, events, several elements on a page,
 * and attaching and detaching.
 */
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import {
  afterTimers,
  call,
  choose,
  clickOnStage,
  expect,
  openPage,
  ready,
  speedUp,
  test,
  view,
} from "../cluster.js";
import { ONE_ATTEMPT } from "./given-up.js";
import { host } from "./host-page.js";

test("a script operates an element", async ({ sharedPage: page }) => {
  const cluster = await host(page, "<raft-cluster></raft-cluster>");

  await test.step("answers to properties, methods and events", async () => {
    const told = await call(cluster, async (element) => {
      const notices: string[] = [];
      const selections: unknown[] = [];
      element.addEventListener("raft-notice", ({ detail }) => {
        notices.push(...Object.keys(detail.what));
      });
      element.addEventListener("raft-select", ({ detail }) => selections.push(detail));
      const again = new Promise<void>((resolve) => {
        element.addEventListener("raft-ready", () => resolve(), { once: true });
      });
      element.scenario = { replicas: 3, title: "From the host" };
      element.seed = 12;
      element.speed = 5;
      await again;
      const seed = element.simulation?.seed;
      const written = await element.put("a", "1");
      const read = await element.get("a");
      const gone = await element.delete("a");
      element.pause();
      const before = element.simulation?.view().events ?? 0;
      element.step();
      const after = element.simulation?.view().events ?? 0;
      element.apply({ crash: { replica: 2 } });
      const status = element.simulation?.view().replicas[1]?.status;
      element.inspect({ kind: "replica", id: 2 });
      element.play();
      return {
        seed,
        title: element.simulation?.scenario().title,
        written,
        read,
        gone,
        stepped: after - before,
        status,
        notices: [...new Set(notices)],
        selections,
        playing: element.playing,
        paused: element.paused,
      };
    });
    expect(told).toMatchObject({
      seed: 12,
      title: "From the host",
      written: "written",
      read: { value: { value: "1" } },
      gone: { deleted: { existed: true } },
      stepped: 1,
      status: "crashed",
      playing: true,
      paused: false,
    });
    expect(told.notices).toEqual(
      expect.arrayContaining([
        "election_started",
        "leader_elected",
        "committed",
        "answered",
        "done",
      ]),
    );
    expect(told.selections).toHaveLength(1);
    expect(told.selections).toMatchObject([{ inspected: { kind: "replica", id: 2 } }]);
  });

  await test.step("a refused action throws to the host, and is told to the person", async () => {
    await call(cluster, (element) => element.pause());
    const refused = await call(cluster, (element) => {
      const caught: unknown[] = [];
      const tries: (() => void)[] = [
        () => element.apply({ restart: { replica: 1 } }),
        () => element.apply({ crash: { replica: 9 } }),
        () => element.apply({ crush: { replica: 1 } } as never),
      ];
      const digest = element.simulation?.digest();
      for (const attempt of tries) {
        try {
          attempt();
        } catch (error) {
          const { name, code, path } = error as { name: string; code: string; path?: string };
          caught.push({ name, code, path: path ?? "" });
        }
      }
      return { caught, same: element.simulation?.digest() === digest };
    });
    expect(refused.caught).toMatchObject([
      { name: "SimulationError", code: "refused" },
      { name: "SimulationError" },
      { name: "SimulationError", code: "action" },
    ]);
    expect(refused.same).toBe(true);

    // Ignored requests that are never answered must not cause unhandled rejections.
    await call(cluster, (element) => {
      void element.put("", "an empty key is refused");
      void element.put("left", "behind");
      element.scenario = "leader-crash";
    });
    await afterTimers(page, 200);
    await call(cluster, (element) => element.say(""));
    await expect(cluster.locator(".status")).toBeEmpty();
    expect(await call(cluster, (element) => element.attempt({ restart: { replica: 1 } }))).toBe(
      false,
    );
    await expect(cluster.locator(".status")).not.toBeEmpty();
  });
});

test("what was done and what came of it can be kept", async ({ sharedPage: page }) => {
  const cluster = await host(page, "<raft-cluster seed='3' speed='5' level='none'></raft-cluster>");
  const told = await call(cluster, async (element) => {
    const kept: unknown[] = [];
    element.addEventListener("raft-activity", ({ detail }) => kept.push(structuredClone(detail)));
    element.play();
    await element.put("x", "1");
    element.pause();
    element.attempt({ restart: { replica: 1 } });
    element.apply({ crash: { replica: 1 } });
    return JSON.parse(JSON.stringify(kept));
  });
  expect(told).toMatchObject([
    { by: "host", did: { asked: {} }, cameOfIt: { answered: { answer: "written" } }, seed: 3 },
    { by: "host", did: { acted: { action: { restart: {} } } }, cameOfIt: { refused: {} } },
    {
      did: { acted: { action: { crash: { replica: 1 } } } },
      cameOfIt: { done: {} },
      statement: {
        verb: { id: "http://adlnet.gov/expapi/verbs/interacted" },
        object: { objectType: "Activity" },
        result: { success: true },
      },
    },
  ]);
  expect(told[0].statement).not.toHaveProperty("actor");
  await call(cluster, (element) => {
    const kept: unknown[] = [];
    Object.assign(window, { kept });
    element.addEventListener("raft-activity", ({ detail }) => kept.push(detail));
  });
  await clickOnStage(cluster, 2);
  await choose(cluster, "Crash");
  expect(await page.evaluate(() => (window as unknown as { kept: unknown[] }).kept)).toMatchObject([
    { by: "person", did: { acted: { action: { crash: { replica: 2 } } } } },
  ]);
});

test("the form says that its user gave up, and a dropped promise raises no error", async ({
  sharedPage: page,
}) => {
  const scenario = JSON.stringify(ONE_ATTEMPT);
  const cluster = await host(page, `<raft-cluster scenario='${scenario}' paused></raft-cluster>`);
  await cluster.evaluate((element: RaftCluster) => {
    // The fixture fails the test at a logged error, or at an unhandled rejection.
    element.addEventListener("raft-error", ({ detail }) => console.error(detail.message));
    void element.put("y", "2");
  });
  const form = cluster.locator("raft-client-form");
  await form.getByRole("button", { name: "Put" }).click();
  await cluster.evaluate((element: RaftCluster) => element.goTo(1000));
  await expect(form.locator("output")).toHaveText(/^R\d redirects your .*x.*1.* not sent again/);
});

test("a link can be read from `raft-ready` on, at every level of controls", async ({
  sharedPage: page,
}) => {
  const told = await page.evaluate(async () => {
    const links: unknown[] = [];
    for (const controls of ["none", "play", "steps", "all"]) {
      const element = document.createElement("raft-cluster");
      element.level = controls;
      const link = new Promise<string | undefined>((resolve) => {
        element.addEventListener("raft-ready", () => resolve(element.link));
      });
      document.body.prepend(element);
      links.push((await link)?.slice(0, 5), await element.loadFullModule());
      element.remove();
    }
    return links;
  });
  expect(told).toEqual(["none", "play", "steps", "all"].flatMap(() => ["#run.", true]));
});

test("a page has two elements", async ({ sharedPage: page }) => {
  const first = await host(
    page,
    `<main style="width: 640px">
    <raft-cluster scenario="replicated-put" seed="5" speed="2" level="none" paused></raft-cluster>
  </main>`,
  );
  const second = page.locator("#second");

  await test.step("attributes work, and without controls there is the stage alone", async () => {
    const { seed, speed, playing, title } = await call(first, (element) => ({
      seed: element.seed,
      speed: element.speed,
      playing: element.playing,
      title: element.simulation?.scenario().title,
    }));
    expect({ seed, speed, playing }).toEqual({ seed: 5, speed: 2, playing: false });
    expect(title).toBe("A put is replicated");
    await expect(first.locator("raft-stage")).toBeVisible();
    await expect(first.locator("raft-transport, raft-side-panel, raft-client-form")).toHaveCount(0);
    // The stage's menus still work.
    await clickOnStage(first, 3);
    await choose(first, "Crash");
    await expect.poll(async () => (await view(first)).replicas[2]?.status).toBe("crashed");
  });

  await test.step("two on one page share nothing", async () => {
    await page.evaluate(() => {
      const second = document.createElement("raft-cluster");
      second.id = "second";
      document.querySelector("main")?.append(second);
      // This is early enough: the core is not called until the host's script has set its properties.
      second.seed = 8;
    });
    await second.scrollIntoViewIfNeeded();
    await ready(second);
    await speedUp(first);
    await second.evaluate((element) => {
      (element as RaftCluster).pause();
      element.scrollIntoView();
    });
    expect(await call(second, (element) => element.seed)).toBe(8);
    await clickOnStage(second, 1);
    await choose(second, "Crash");
    await expect.poll(async () => (await view(second)).replicas[0]?.status).toBe("crashed");
    expect((await view(first)).replicas[0]?.status).toBe("running");
    const { now_us } = await view(second);

    await first.evaluate((element) => element.scrollIntoView());
    const answer = await call(first, (element) => {
      element.play();
      return element.put("mine", "1");
    });
    expect(answer).toBe("written");
    expect((await view(second)).now_us).toBe(now_us);
  });

  await test.step("a link sets the moment, and the element gives one of what it shows", async () => {
    const { link, events } = await call(first, async (element) => {
      element.pause();
      element.apply({ crash: { replica: 2 } });
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      return { link: element.link ?? "", events: element.simulation?.events };
    });
    expect(link).toMatch(/^#run\.1/);
    // This element has no seed, which would replace the link's.
    await second.evaluate((element) => {
      element.outerHTML = '<raft-cluster id="second"></raft-cluster>';
    });
    await second.scrollIntoViewIfNeeded();
    await ready(second);
    await second.evaluate((element, link) => element.setAttribute("link", link), link);
    await expect.poll(async () => (await view(second)).replicas[1]?.status).toBe("crashed");
    await expect.poll(async () => (await view(second)).events).toBe(events);
    expect(await call(second, (element) => element.playing)).toBe(false);
  });

  await test.step("removing one does not affect the other", async () => {
    await second.evaluate((element) => element.remove());
    await first.scrollIntoViewIfNeeded();
    const answer = await call(first, (element) => {
      element.play();
      return element.get("mine");
    });
    expect(answer).toEqual({ value: { value: "1" } });
  });
});

test("an element is taken out and put back", async ({ sharedPage: page }) => {
  const cluster = await openPage(page);

  await test.step("taken out and put back, it goes on where it was", async () => {
    await speedUp(cluster);
    expect(await call(cluster, (element) => element.put("kept", "yes"))).toBe("written");
    await call(cluster, (element) => {
      element.pause();
      element.apply({ crash: { replica: "leader" } });
    });
    const { events } = await call(
      cluster,
      (element) => element.simulation?.view() ?? { events: 0 },
    );
    await expect.poll(async () => (await view(cluster)).events).toBe(events);
    const moved = await page.evaluate(async () => {
      const element = document.querySelector("raft-cluster");
      const simulation = element?.simulation;
      if (!element || !simulation) {
        throw new Error("there is no cluster");
      }
      const before = simulation.digest();
      const lost = element.put("lost", "on the way").then(
        () => "answered",
        (error: Error) => error.message,
      );
      // Run some events between the last intervention and the element's removal.
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      element.step();
      element.step();
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      const asked = simulation.digest();
      element.remove();
      const without = element.simulation;
      let freed = false;
      try {
        simulation.view();
      } catch {
        freed = true;
      }
      const ready = new Promise((resolve) => element.addEventListener("raft-ready", resolve));
      document.querySelector("main")?.append(element);
      await ready;
      const after = element.simulation?.digest();
      return { before, asked, after, freed, without, lost: await lost };
    });
    expect(moved.asked).not.toBe(moved.before);
    expect(moved.after).toBe(moved.asked);
    expect(moved).toMatchObject({
      freed: true,
      lost: "The cluster was closed before it answered.",
    });
    expect(moved.without).toBe(undefined);

    await call(cluster, (element) => element.play());
    expect(await call(cluster, (element) => element.get("kept"))).toEqual({
      value: { value: "yes" },
    });
  });

  await test.step("taken out and put back it still tells what happened", async () => {
    await call(cluster, (element) => {
      element.pause();
      element.open("leader-crash");
      element.simulation?.proceedUntil(1_500_000, 90_000);
      element.goTo(element.simulation?.events ?? 0);
    });
    await view(cluster);
    const lines = cluster.locator("raft-event-list li");
    await expect.poll(() => lines.count()).toBeGreaterThan(2);
    const before = await lines.allTextContents();
    await call(cluster, (element) => {
      const parent = element.parentElement;
      element.remove();
      parent?.append(element);
    });
    await ready(cluster);
    await expect.poll(() => lines.allTextContents()).toEqual(before);
  });
});
