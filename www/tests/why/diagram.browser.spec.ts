/** The space-time diagram: its pixels, its keys and its size. */

import type { Locator } from "@playwright/test";
import { violations } from "../access/axe.js";
import { call, expect, goTo, laidOut, openPage, test } from "../cluster.js";
import { reopen } from "../laboratory/screen.js";
import { use } from "../menus.mjs";

const diagram = (cluster: Locator) => cluster.getByRole("application");
const told = (cluster: Locator) => cluster.locator("raft-spacetime [role=status]");

test("the space-time diagram shows a run, and explains its events", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 1_300_000);

  await test.step("the diagram shows terms, crashes and lost messages, and tells what is selected", async () => {
    await use(cluster, "Space-time");
    await expect(diagram(cluster)).toBeVisible();
    await expect
      .poll(() => call(cluster, (element) => element.run?.trace?.reaches(1_300_000)))
      .toBe(true);
    // The crashed leader's lane is a dotted line with lost messages on it. The other lanes are solid.
    const dead = await call(cluster, (element) => {
      const replicas = element.snapshot?.view.replicas ?? [];
      return replicas.find(({ status }) => status === "crashed")?.id ?? 0;
    });
    const coloured = () =>
      cluster.evaluate(async (element) => {
        await new Promise(requestAnimationFrame);
        await new Promise(requestAnimationFrame);
        const part = element.shadowRoot?.querySelector("raft-spacetime");
        const canvas = part?.shadowRoot?.querySelector("canvas") as HTMLCanvasElement;
        const ctx = canvas.getContext("2d") as CanvasRenderingContext2D;
        const pixels = canvas.width / canvas.clientWidth;
        const names = element.shadowRoot ? 7 : 0;
        const high = Math.min(72, Math.max(26, (canvas.clientHeight - 46) / names));
        // Sample many pixels just below the middle of each replica's lane.
        return [0, 1, 2, 3, 4].map((lane) => {
          const y = Math.round((26 + (lane + 0.5) * high - 2) * pixels);
          const row = ctx.getImageData(Math.round(canvas.width * 0.6), y, 120, 1).data;
          const ground = ctx.getImageData(Math.round(canvas.width * 0.98), y, 1, 1).data;
          let coloured = 0;
          for (let at = 0; at < row.length; at += 4) {
            const far = [0, 1, 2].some(
              (part) => Math.abs((row[at + part] ?? 0) - (ground[part] ?? 0)) > 6,
            );
            coloured += far ? 1 : 0;
          }
          return coloured;
        });
      });
    // Retry, since the diagram is drawn incrementally.
    await expect(async () => {
      const lanes = await coloured();
      expect(lanes[dead - 1]).toBeLessThan(72);
      lanes.splice(dead - 1, 1);
      expect(Math.min(...lanes)).toBeGreaterThan(100);
    }).toPass();
    // Use the keyboard to step through the events, and to go to an event's cause.
    await diagram(cluster).focus();
    await page.keyboard.press("ArrowLeft");
    await expect(told(cluster)).not.toBeEmpty();
    const first = await told(cluster).textContent();
    await page.keyboard.press("c");
    await expect(told(cluster)).not.toHaveText(first ?? "");
    await expect(cluster.getByRole("list", { name: "What led here" })).toBeVisible();
    await page.keyboard.press("Enter");
    await expect
      .poll(() => call(cluster, (element) => element.simulation?.nowUs ?? 0))
      .toBeLessThan(1_300_000);
    expect(await violations(page, { within: ["raft-cluster"] })).toEqual([]);
  });

  await test.step("what is selected lights up its past and its future", async () => {
    await reopen(cluster, "leader-crash", 1_500_000);
    await use(cluster, "Both");
    await expect
      .poll(() => call(cluster, (element) => element.run?.trace?.reaches(1_500_000)))
      .toBe(true);
    // The last election that was won.
    const [past, future] = await call(cluster, (element) => {
      const trace = element.run?.trace;
      const world = element.simulation;
      let star = -1;
      for (let row = 0; trace && row < trace.count; row += 1) {
        const leader = world?.happening(row).what;
        if (leader && "became" in leader && leader.became.role === "leader") {
          star = row;
        }
      }
      element.controller.selection.point(star);
      const relations = world?.relations(star) ?? [];
      return [1, 2].map((each) => relations.filter((relation) => relation === each).length);
    });
    expect(past).toBeGreaterThan(50);
    expect(future).toBeGreaterThan(20);
    const section = cluster.getByRole("region", { name: "The selected event" });
    await expect(section).toContainText("is the leader");
    await expect(section).toContainText("receives vote granted");
    await expect(section).toContainText(`${past?.toLocaleString("en")} of `);
  });

  await test.step("under “Both”, the time axis is in sight wherever the lanes are scrolled", async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await reopen(cluster, "replicated-put", 660_000);
    await call(cluster, ({ controller }) => controller.showAs("both"));
    const lanes = cluster.locator("raft-spacetime .canvas");
    await expect.poll(() => lanes.evaluate((it) => it.scrollHeight > it.clientHeight)).toBe(true);
    for (const top of [1000, 0]) {
      // The distance from the baseline of the axis's numbers to the lower edge of the box.
      const margin = await lanes.evaluate(async (box, top) => {
        const ctx = box.querySelector("canvas")?.getContext("2d") as CanvasRenderingContext2D;
        const { fillText } = ctx;
        let baseline = Number.NaN;
        ctx.fillText = (text, x, y) => {
          baseline = /^[\d.]+ s$/.test(text) ? y : baseline;
          fillText.call(ctx, text, x, y);
        };
        box.scrollTop = top;
        for (let frames = 0; frames < 4; frames += 1) {
          await new Promise(requestAnimationFrame);
        }
        ctx.fillText = fillText;
        return box.scrollTop + box.clientHeight - baseline;
      }, top);
      expect(margin).toBeGreaterThan(2);
      expect(margin).toBeLessThan(10);
    }
  });

  await test.step("the logs, the timeline and the diagram grow with the font", async () => {
    await reopen(cluster, "minority-partition", 2_000_000);
    const sizes = () =>
      cluster.evaluate((element) => {
        const of = (name: string) =>
          element.shadowRoot?.querySelector(name)?.shadowRoot as ShadowRoot;
        const entry = of("raft-stage").querySelector("raft-stage-a11y")?.shadowRoot;
        return {
          entry: entry?.querySelector("[data-subject^=entry]")?.getBoundingClientRect().height ?? 0,
          timeline:
            of("raft-timeline")
              .querySelector("raft-scrubber")
              ?.shadowRoot?.querySelector("canvas")
              ?.getBoundingClientRect().height ?? 0,
          diagram:
            of("raft-spacetime").querySelector("canvas")?.getBoundingClientRect().height ?? 0,
        };
      });
    await expect.poll(async () => (await sizes()).entry).toBeGreaterThan(0);
    // Cells also grow with spare room, so the element gets the same room in units of its font.
    await cluster.evaluate(({ style }) => style.setProperty("height", "40em"));
    await cluster.evaluate(({ style }) => style.setProperty("width", "40em"));
    await laidOut(cluster);
    const usual = await sizes();
    await cluster.evaluate((element) => {
      element.style.fontSize = "32px";
    });
    await expect.poll(async () => (await sizes()).timeline / usual.timeline).toBeCloseTo(2, 1);
    await expect.poll(async () => (await sizes()).entry / usual.entry).toBeGreaterThan(1.6);
    await expect.poll(async () => (await sizes()).diagram / usual.diagram).toBeGreaterThan(1.3);
  });
});
