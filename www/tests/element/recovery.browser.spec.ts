/**
 * Tests recovery from a trap in the core. The core's memory is filled so that the next allocation
 * fails. That core is then unusable, and the world continues in a fresh core. `recovery.spec.ts` has more cases.
 */
import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, openPage, ready, speedUp, test, view } from "../cluster.js";

test.use({ freshContext: true });

declare global {
  interface Window {
    memories: WebAssembly.Memory[];
    /** Grows the core's memory to the maximum of 65,536 pages, so that it cannot grow further. */
    fillMemory(): void;
  }
}

/** The test claims 4 GiB of memory, so no other test runs beside it. */
const ALONE = { lock: "-exclusive-", tag: "@full-site" };

/**
 * Records the memory of each core that starts. A test that needs the trap in its own call must fill
 * the memory in the same task, or other code on the page may hit the trap first.
 */
async function watchMemories(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.memories = [];
    window.fillMemory = () => {
      const memory = window.memories.at(-1);
      memory?.grow(65_536 - memory.buffer.byteLength / 65_536);
    };
    const keep = ({ exports }: WebAssembly.Instance) => {
      window.memories.push(exports.memory as WebAssembly.Memory);
    };
    const { Instance, instantiate } = WebAssembly;
    WebAssembly.instantiate = new Proxy(instantiate, {
      async apply(target, _this, args: [WebAssembly.Module]) {
        const instance = await target(...args);
        keep(instance);
        return instance;
      },
    });
    WebAssembly.Instance = new Proxy(Instance, {
      construct(target, args: [WebAssembly.Module]) {
        const instance = new target(...args);
        keep(instance);
        return instance;
      },
    });
  });
}

test("a page recovers from one trap after another", ALONE, async ({ page, complaints }) => {
  await watchMemories(page);
  const cluster = (await openPage(page, "?scenario=first-election&seed=9")).first();

  await test.step("a trap tells what was given up, and offers what was done as a file", async () => {
    await speedUp(cluster);
    await call(cluster, (element) => element.put("kept", "yes"));
    await call(cluster, (element) => {
      element.pause();
      element.apply({ crash: { replica: 2 } });
    });
    await expect.poll(async () => (await view(cluster)).replicas[1]?.status).toBe("crashed");
    const { events } = await view(cluster);

    const told = await call(cluster, async (element) => {
      window.fillMemory();
      const failed = new Promise<boolean>((resolve) =>
        element.addEventListener("raft-error", ({ detail }) => {
          resolve(detail.code === "core" && detail.recording?.seed === 9);
        }),
      );
      // These actions come after the last frame, so they are lost.
      const lost = element
        .put("lost", "1")
        .catch(({ name, message }: Error) => `${name}: ${message}`);
      element.apply({ crash: { replica: 3 } });
      // Queries are not actions, and do not count as lost.
      element.simulation?.branches();
      element.simulation?.journal(1);
      let thrown = "";
      let later = "";
      const { simulation } = element;
      try {
        for (;;) {
          simulation?.proceed();
        }
      } catch (error) {
        thrown = (error as Error).name;
      }
      try {
        simulation?.view();
      } catch (error) {
        later = (error as Error).name;
      }
      return { failed: await failed, lost: await lost, thrown, later };
    });
    expect(told).toEqual({
      failed: true,
      lost: "NoWorldError: The simulator failed before the cluster answered.",
      thrown: "CoreError",
      later: "NoWorldError",
    });
    expect(complaints.splice(0).join()).toContain("unreachable");
    const alert = cluster.getByRole("alert");
    await expect(alert).toContainText("The run was replayed up to that moment");
    await expect(alert).toContainText("Your later actions are lost: 2 actions.");
    await expect(alert).toContainText("1 request will not be answered.");
    await expect(alert).toContainText("bug in this program");
    await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
    expect(await page.evaluate(() => window.memories.length)).toBe(2);
    const again = await view(cluster);
    expect(again.events).toBe(events);
    expect(again.replicas.map(({ status }) => status).join()).toContain("running,crashed,running");

    const downloading = page.waitForEvent("download");
    await alert.getByRole("button", { name: "Save this run" }).click();
    const download = await downloading;
    expect(download.suggestedFilename()).toBe("raftarium-seed-9.json");
    const text = await readFile(await download.path(), "utf8");
    const { interventions } = JSON.parse(text);
    expect(interventions).toHaveLength(2);
    expect(interventions[1].action).toEqual({ crash: { replica: 2 } });
    await cluster.evaluate((element, text) => {
      (element as RaftCluster).open(text);
    }, text);
    await ready(cluster);
    await expect(alert).toHaveCount(0);
    await call(cluster, (element) =>
      element.goTo(JSON.parse(String(element.scenario)).interventions[1].after_events + 1),
    );
    await expect.poll(async () => (await view(cluster)).replicas[1]?.status).toBe("crashed");
  });

  await test.step("what only looks, or needs no world, recovers from a trap too", async () => {
    await page.evaluate(async () => {
      const second = document.createElement("raft-cluster");
      second.id = "second";
      second.pause();
      document.querySelector("main")?.append(second);
    });
    const second = page.locator("#second");
    await second.scrollIntoViewIfNeeded();
    await ready(second);
    await call(second, (element) => element.apply({ crash: { replica: 2 } }));
    await expect.poll(async () => (await view(second)).replicas[1]?.status).toBe("crashed");
    await page.evaluate(() => window.fillMemory());
    await speedUp(cluster, 100);
    await call(cluster, (element) => element.play());
    await cluster.scrollIntoViewIfNeeded();
    await expect(cluster.getByRole("alert")).toContainText("The run was replayed");
    complaints.splice(0);
    // A paused cluster draws no frames, so a panel that queries its world discovers the trap.
    await second.evaluate((element) => {
      (element as RaftCluster).inspect({
        kind: "replica",
        id: 2,
      });
    });
    await expect(second.getByRole("alert")).toContainText("in another cluster of this page");
    await expect.poll(async () => (await view(second)).replicas[1]?.status).toBe("crashed");
    expect(await page.evaluate(() => window.memories.length)).toBe(3);
  });
});
