/** The clients' lanes and the plots, under a strict content security policy. */
import { readFileSync } from "node:fs";

import type { Locator, Page } from "@playwright/test";

import { violations } from "../access/axe.js";
import { call, expect, goTo, openPage, speedUp, test, view } from "../cluster.js";
import { longHistory } from "../long-run.mjs";
import { use } from "../menus.mjs";
import { holdWorkers } from "./held-workers.js";

const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self' data:";

/**
 * The contents of the lanes' last drawing: its texts with their positions in the window, and the
 * numbers of shapes.
 */
declare const drawn: { texts: Record<string, [number, number]>; dots: number; boxes: number };

test.beforeEach(async ({ page }) => {
  await page.route(
    ({ pathname }) => pathname.endsWith("/"),
    async (route) => {
      const response = await route.fetch();
      await route.fulfill({
        response,
        headers: { ...response.headers(), "content-security-policy": POLICY },
      });
    },
  );
  await page.addInitScript(() => {
    const forget = () => Object.assign(window, { drawn: { texts: {}, dots: 0, boxes: 0 } });
    const watch = (
      name: "fillText" | "arc" | "fillRect" | "setTransform",
      see: (canvas: Element, ...values: never[]) => unknown,
    ) => {
      const draw = CanvasRenderingContext2D.prototype[name];
      CanvasRenderingContext2D.prototype[name] = function (
        this: CanvasRenderingContext2D,
        ...values: unknown[]
      ) {
        if (this.canvas.parentElement?.className === "lanes") {
          see(this.canvas, ...(values as never[]));
        }
        Reflect.apply(draw, this, values);
      };
    };
    forget();
    watch("setTransform", forget);
    watch("arc", () => drawn.dots++);
    watch("fillRect", () => drawn.boxes++);
    watch("fillText", (canvas, text: string, x: number, y: number) => {
      const { left, top } = canvas.getBoundingClientRect();
      drawn.texts[text] = [left + x + 4, top + y - 4];
    });
  });
});

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const picture = (page: Page) => page.evaluate(() => drawn);
const expectDrawn = (page: Page, ...texts: string[]) =>
  expect
    .poll(async () => Object.keys((await picture(page)).texts))
    .toEqual(expect.arrayContaining(texts));
const expectAt = (cluster: Locator, us: number) =>
  expect.poll(async () => (await view(cluster)).now_us).toBe(us);

const drop = (page: Page, text: string) =>
  page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "history.json"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, text);

async function expectAccessible(page: Page): Promise<void> {
  expect(await violations(page, { within: ["raft-cluster", "raft-instrument"] })).toEqual([]);
}

test("the lanes judge the clients' answers", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=stale-lease");
  const lanes = page.locator("raft-clients");

  await test.step("a wrong answer is marked when it comes, leads to its moment, and is gone on another branch", async () => {
    await goTo(cluster, 2_000_000);
    await use(page, "Clients");
    await expect(lanes).toContainText("No answer is wrong.");
    await goTo(cluster, 3_000_000);
    await expect(lanes).toContainText("R1 gave an old answer.");
    await expectDrawn(
      page,
      "R1, term 1",
      "R3, term 2",
      "R1: cut off from the others",
      'read → "1": wrong',
    );
    const { texts, dots } = await picture(page);
    expect(dots, "the two writes of x").toBe(2);
    await page.mouse.click(...(texts['read → "1": wrong'] ?? [0, 0]));
    await expectAt(cluster, 2_500_000);

    // In the view by key, the previous operation belongs to another client.
    await button(page, "By key").click();
    await lanes.getByRole("application").press("ArrowLeft");
    await expectAt(cluster, 1_200_000);
    await expect(lanes).toContainText(/write "2" → done.*number 2 in the order.*R3 leads term 2/s);
    await expectAccessible(page);
    await call(cluster, ({ controller }) => controller.attempt({ crash: { replica: 1 } }));
    await goTo(cluster, 3_500_000);
    await expect(lanes).toContainText("No answer is wrong.");
    await button(page, "As a list").click();
    await expect(lanes.getByRole("listitem").last()).toContainText('read → "2"');
    await button(page, "As a list").click();
    await button(page, "By key").click();
    await use(page, "Ring");
    await expect.poll(() => page.workers()).toHaveLength(0);
  });

  await test.step("lanes that are opened again do not show the verdict of another branch", async () => {
    await call(cluster, (it) => it.open("stale-lease"));
    await goTo(cluster, 3_000_000);
    await use(page, "Clients");
    await expect(lanes).toContainText("R1 gave an old answer.");
    await use(page, "Ring");
    await goTo(cluster, 1_200_000);
    await call(cluster, (it) => it.apply({ crash: { replica: 1 } }));
    const release = await holdWorkers(page);
    await use(page, "Clients");
    await expect(lanes).toContainText("Replaying the run");
    release();
    await expect(lanes).toContainText("No answer is wrong.");
  });

  await test.step("a scenario's own requests are played, and its stale answer is followed to the client", async () => {
    await call(cluster, ({ controller }) => {
      controller.open("reads-without-round");
      controller.pause();
    });
    await use(page, "Clients");
    await button(page, "Play the scenario").click();
    expect((await view(cluster)).workload.operations_per_second).toBe(0);
    await goTo(cluster, 1_010_700);
    await expect(lanes).toContainText("A stale answer is on its way to C2.");
    await expectDrawn(page, "1.010 s");
    await button(page, "As a list").click();
    await expect(lanes).toContainText("read → under way");
    await button(page, "Go to its arrival").click();
    await expect(lanes).toContainText("R1 gave an old answer.");
    await button(page, "As a list").click();
  });

  await test.step("empty lanes start clients, and follow the world as it plays", async () => {
    await call(cluster, (it) => it.open({ replicas: 3 }, 1));
    await use(page, "Clients");
    await button(page, "Start three clients").waitFor();
    await page.evaluate(() => Object.assign(drawn, { texts: {}, dots: 0 }));
    await button(page, "Start three clients").press("Enter");
    await speedUp(cluster, 1);
    await expect(page.locator("raft-clients").getByRole("application")).toBeFocused();
    await expectDrawn(page, "C2", "C3", "C4");
    await expect.poll(async () => (await picture(page)).dots).toBeGreaterThan(3);
  });
});

test("the plots go with the timeline both ways, and their CSV adds up", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=minority-partition");
  await goTo(cluster, 4_000_000);
  const { counters } = await view(cluster);
  await use(page, "Plots");
  const terms = page.getByRole("slider", { name: "Terms" });
  await goTo(cluster, 2_000_000);
  await expect(terms).toHaveAttribute("aria-valuetext", /highest 2, lowest 1.*R1 and R5: cut off/);
  await terms.press("PageDown");
  await expectAt(cluster, 1_500_000);
  // The timeline shows five seconds, so its middle is within the partition.
  await terms.click();
  await expect.poll(async () => (await view(cluster)).now_us / 1e6).toBeCloseTo(2.5, 1);
  const isShaded = (share: number) =>
    page
      .locator("raft-plots canvas")
      .last()
      .evaluate((canvas: HTMLCanvasElement, share) => {
        const [red = 0, green = 0] =
          canvas.getContext("2d")?.getImageData(share * canvas.width, canvas.height - 28, 1, 1)
            .data ?? [];
        return red > 2 * green;
      }, share);
  expect([await isShaded(0.5), await isShaded(0.7)]).toEqual([true, false]);
  await expectAccessible(page);
  await expect(page.locator("raft-plots .shaded")).toContainText("R1 and R5: cut off");
  const canvases = page.locator("raft-plots canvas");
  await button(page, "Enlarge").first().press("Enter");
  await expect(canvases).toHaveCount(1);
  expect((await canvases.boundingBox())?.height).toBeGreaterThan(200);
  await expect.poll(() => isShaded(0.5)).toBe(true);
  await page.keyboard.press("Enter");
  await expect(canvases).toHaveCount(5);

  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    button(page, "Save as CSV").click(),
  ]);
  const [head = [], ...rows] = readFileSync(await saved.path(), "utf8")
    .trim()
    .split("\n")
    .map((row) => row.split(","));
  const sum = (name: string) =>
    rows.reduce((sum, row) => sum + Number(row[head.indexOf(name)]) / 20, 0);
  expect([sum("answered_per_s"), sum("lost_messages_per_s")]).toEqual([
    counters.answered_operations,
    counters.lost_messages,
  ]);
  expect([rows.length, rows.filter((row) => row[head.indexOf("faults")]).length]).toEqual([80, 40]);
});

test("a history from a file has the same lanes", async ({ page }) => {
  await page.goto("./#own");
  await button(page, "Choose logs").waitFor();

  await test.step("a history opens on the wrong read, whose words hide no neighbour", async () => {
    const operations = [
      ["a", "put", 1, 0, 20],
      ["a", "put", 2, 22, 40],
      ["b", "get", 2, 23, 41.5],
      ["b", "get", 1, 42, 48],
      ["b", "get", 2, 48.5, 60],
      ["a", "get", 2, 42.5, 60],
    ] as const;
    const events = operations.flatMap(([process, f, value, ...ms]) =>
      ms.map((ms, at) => ({
        process,
        type: at ? "ok" : "invoke",
        f,
        key: "x",
        value,
        time: ms * 1e6,
      })),
    );
    await drop(page, JSON.stringify(events.sort((a, b) => a.time - b.time)));
    await expectDrawn(page, "x: write 2");
    expect(Object.keys((await picture(page)).texts).join()).not.toMatch(/wrong|later/);
    await expect(page.locator('raft-report-list [aria-current="true"]')).toContainText(
      "read → 1 (wrong)",
    );
    await button(page, "By key").click();
    await expectDrawn(page, "wrong");
  });

  await test.step("each key has a lane, and a long history no more shapes than pixels allow", async () => {
    const events = [
      ["write", "a", 1],
      ["write", "b", 1],
      ["write", "b", 2],
      ["read", "b", 1],
      ["read", "a", 9],
    ].flatMap(([f, key, value], process) =>
      ["invoke", "ok"].map((type) => ({ process, type, f, key, value })),
    );
    await drop(page, JSON.stringify(events));
    await expect(page.locator("raft-report")).toContainText('read 1 for key "b"');
    await button(page, "By key").click();
    await expectDrawn(page, '"a"', '"b"');
    expect((await picture(page)).dots).toBe(3);
    await drop(page, JSON.stringify(longHistory(20_000)));
    await expectDrawn(page, "c10", "zoom in for the order");
    expect((await picture(page)).boxes).toBeLessThan(3000);
  });
});
