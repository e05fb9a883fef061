/** What a person's hands and eyes meet: keys, menus, signs on the stage, a phone. */
import type { Locator, Page } from "@playwright/test";
import {
  call,
  clickOnStage,
  expect,
  goTo,
  leaderOf,
  openPage,
  replica,
  speedUp,
  test,
  view,
} from "./cluster.js";

interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

async function boxOf(locator: Locator): Promise<Box> {
  const box = await locator.boundingBox();
  if (!box) {
    throw new Error("it is not on the page");
  }
  return box;
}

function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** How many pixels of the canvas in front are of about this colour, around a replica. */
function pixelsAround(cluster: Locator, id: number, above: boolean, colour: number[]) {
  return cluster.evaluate(
    (element, { id, above, colour }) => {
      const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
      const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.front");
      const twin = stage?.shadowRoot?.querySelector("raft-stage-a11y");
      const place = twin?.place({ kind: "replica", id });
      const ctx = canvas?.getContext("2d");
      if (!canvas || !ctx || !place) {
        return -1;
      }
      const scale = canvas.width / canvas.clientWidth;
      const { x, y, r } = place;
      // The place of the pills, above the rim; or that of the words, across the lower rim.
      const [top, height] = above ? [y - r - 14, 18] : [y + r - 10, 24];
      const data = ctx.getImageData(
        Math.round((x + 0.35 * r - 26) * scale),
        Math.round(top * scale),
        Math.round(52 * scale),
        Math.round(height * scale),
      ).data;
      let found = 0;
      for (let at = 0; at < data.length; at += 4) {
        const near = colour.every((part, place) => Math.abs((data[at + place] ?? 0) - part) < 40);
        found += near && (data[at + 3] ?? 0) > 200 ? 1 : 0;
      }
      return found;
    },
    { id, above, colour },
  );
}

/** How many pixels around a replica are of about this colour. */
function greenAround(cluster: Locator, id: number, colour: number[]): Promise<number> {
  return cluster.evaluate(
    (element, { id, colour }) => {
      const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
      const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.front");
      const twin = stage?.shadowRoot?.querySelector("raft-stage-a11y");
      const place = twin?.place({ kind: "replica", id });
      const ctx = canvas?.getContext("2d");
      if (!canvas || !ctx || !place) {
        return -1;
      }
      const scale = canvas.width / canvas.clientWidth;
      const r = 2 * place.r;
      const { data } = ctx.getImageData(
        (place.x - r) * scale,
        (place.y - r) * scale,
        2 * r * scale,
        2 * r * scale,
      );
      let found = 0;
      for (let at = 0; at < data.length; at += 4) {
        const near = colour.every((part, place) => Math.abs((data[at + place] ?? 0) - part) < 40);
        found += near && (data[at + 3] ?? 0) > 60 ? 1 : 0;
      }
      return found;
    },
    { id, colour },
  );
}

test("the keys work wherever no field has the focus, and the page stays where it is", async ({
  page,
}) => {
  const cluster = await openPage(page);
  await page.keyboard.press("Space");
  await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  const { events } = await view(cluster);
  await page.keyboard.press(".");
  await expect.poll(async () => (await view(cluster)).events).toBe(events + 1);
  await page.keyboard.press("+");
  expect(await call(cluster, (element) => element.speed)).toBe(1 / 5);
  await page.keyboard.press("ArrowRight");
  await expect(cluster.locator("raft-stage-a11y button:focus")).toHaveCount(1);

  // In a field they are letters.
  const key = cluster.getByLabel("key", { exact: true });
  await key.fill("");
  await key.press("Space");
  await key.press("h");
  await expect(key).toHaveValue(" h");
  expect(await call(cluster, (element) => element.playing)).toBe(false);
  // A button has a use of its own for the space bar.
  await cluster.getByRole("tab", { name: "Legend" }).focus();
  await page.keyboard.press("Space");
  expect(await call(cluster, (element) => element.playing)).toBe(false);
  await page.locator("body").evaluate(() => (document.activeElement as HTMLElement).blur());
  await page.keyboard.press("?");
  await expect(cluster.getByRole("dialog", { name: "What you can do" })).toBeVisible();
});

test("the menu is grouped, says what a line does, and is not over what it is about", async ({
  page,
}) => {
  const cluster = await openPage(page);
  await speedUp(cluster);
  await leaderOf(cluster);
  await call(cluster, (element) => element.pause());
  const menu = cluster.locator("raft-action-menu");
  for (const [width, height] of [
    [360, 740],
    [1280, 800],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (let id = 1; id <= 5; id += 1) {
      // The replicas take their new places a moment after the window got its size.
      await expect(async () => {
        await clickOnStage(cluster, id);
        await expect(menu).toBeVisible({ timeout: 1000 });
      }).toPass();
      expect(overlap(await boxOf(menu), await boxOf(replica(cluster, id))), `R${id}`).toBe(false);
      await page.keyboard.press("Escape");
    }
  }
  await clickOnStage(cluster, 2);
  await expect(menu.getByRole("group")).toHaveCount(5);
  // Nothing is explained before somebody points at it.
  await expect(menu.getByText("Point at a line to see what it does.")).toBeVisible();
  await menu.getByRole("menuitem", { name: "Crash" }).hover();
  await expect(menu.getByText("Crash: it loses its memory but keeps its disk.")).toBeVisible();
  await menu.getByRole("menuitem", { name: "Cut off" }).hover();
  await expect(menu.getByText(/^Cut off: all messages between it and the other/)).toBeVisible();

  // It closes when one looks elsewhere.
  await cluster.getByRole("tab", { name: "Table" }).click();
  await expect(menu).toHaveCount(0);
  await clickOnStage(cluster, 2);
  await expect(menu).toHaveCount(1);
  await page.getByRole("heading", { name: "Raftarium" }).click();
  await expect(menu).toHaveCount(0);
});

test("the stamp of a stale read leaves the lease in sight", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=stale-lease");
  await goTo(cluster, 2_520_000);
  const red = [196, 22, 42];
  expect(await pixelsAround(cluster, 1, false, red)).toBeGreaterThan(100);
  // The plate is whole: white, with dark letters, and nothing red over it.
  expect(await pixelsAround(cluster, 1, true, [255, 255, 255])).toBeGreaterThan(200);
  expect(await pixelsAround(cluster, 1, true, [22, 27, 34])).toBeGreaterThan(40);
});

test("an election is shown behind what is at the rim of the leader, and no longer than it leads", async ({
  page,
}) => {
  const green = [26, 127, 55];
  const cluster = await openPage(page, "?scenario=stale-lease");
  await call(cluster, (element) => {
    element.speed = 1 / 2;
  });
  await goTo(cluster, 1_270_000);
  expect(await greenAround(cluster, 3, green)).toBeGreaterThan(200);
  expect(await pixelsAround(cluster, 3, true, green)).toBeLessThan(40);
  // R5 was elected a moment ago, and has crashed since.
  await call(cluster, (element) => element.open("figure-8"));
  await goTo(cluster, 640_000);
  expect(await greenAround(cluster, 5, green)).toBe(0);
});

test("a client that waits shows what it waits for, and not its last answer", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 980_000);
  expect(await textsOf(cluster, "front")).toContain("✓ ");
  // Nobody leads, and all requests are without an answer.
  await goTo(cluster, 1_170_000);
  const texts = await textsOf(cluster, "front");
  expect(texts).not.toContain("✓ ");
  expect(texts.some((text) => /^(put|get) k\d/.test(text))).toBe(true);
});

test("after a stop the next scenario plays; one that is paused says so", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=commits-older-term");
  await speedUp(cluster, 10);
  await expect.poll(() => call(cluster, (element) => element.playing)).toBe(false);
  await cluster.getByRole("button", { name: "Play", exact: true }).click();
  await expect(
    cluster.getByText(/The simulation has stopped because a property is broken/),
  ).toBeVisible();
  await cluster.locator("raft-scenario-bar select").selectOption({ label: "The bridge" });
  await expect(cluster.getByRole("button", { name: "Pause" })).toBeVisible();

  await page.keyboard.press("Escape");
  await cluster.getByRole("button", { name: "Pause" }).click();
  await cluster.locator("raft-scenario-bar select").selectOption({ label: "A split vote" });
  const atStart = cluster.getByText("Paused at the start: press Play.");
  await expect(atStart).toBeVisible();
  await call(cluster, (element) => element.step());
  await expect(atStart).toBeHidden();
});

test("of a large store all keys are counted, and what differs is seen to", async ({ page }) => {
  const scenario = {
    replicas: 3,
    seed: 4,
    workload: { clients: 8, operations_per_second: 400, reads: 0, keys: 300 },
  };
  const cluster = await openPage(page, `?scenario=${encodeURIComponent(JSON.stringify(scenario))}`);
  await goTo(cluster, 2_500_000);
  const { replicas } = await view(cluster);
  const most = Math.max(...replicas.map(({ keys }) => keys));
  expect(most).toBeGreaterThan(100);
  const texts = await textsOf(cluster);
  const [left] = texts.filter((text) => /^\+\d+$/.test(text)).map(Number);
  const shown = texts.filter((text) => /^k\d+$/.test(text)).length;
  expect(left).toBe(most - shown);
});

test("a client that has not asked does not say that nobody leads", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 900_000);
  const texts = await textsOf(cluster, "front");
  expect(texts.join(" ")).not.toContain("no leader");
  expect(texts.some((text) => text === "idle")).toBe(true);
});

test("the links can be seen", async ({ page }) => {
  const cluster = await openPage(page);
  await call(cluster, (element) => element.pause());
  await page.getByLabel("Settings of the page").click();
  for (const theme of ["Light", "Dark"]) {
    await page.getByRole("radio", { name: theme }).check();
    const ratio = await cluster.evaluate(async (element) => {
      for (let frames = 0; frames < 3; frames += 1) {
        await new Promise(requestAnimationFrame);
      }
      const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
      const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.back");
      const twin = stage?.shadowRoot?.querySelector("raft-stage-a11y");
      const place = twin?.place({ kind: "link", from: 1, to: 2 });
      const ctx = canvas?.getContext("2d");
      if (!canvas || !ctx || !place) {
        return 0;
      }
      const scale = canvas.width / canvas.clientWidth;
      const { data } = ctx.getImageData((place.x - 6) * scale, (place.y - 6) * scale, 12, 12);
      const luminance = (at: number) => {
        const [r = 0, g = 0, b = 0] = [0, 1, 2].map((part) => {
          const share = (data[at + part] ?? 0) / 255;
          return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
        });
        return 0.2126 * r + 0.7152 * g + 0.0722 * b;
      };
      const all = Array.from({ length: data.length / 4 }, (_, at) => luminance(4 * at));
      return (Math.max(...all) + 0.05) / (Math.min(...all) + 0.05);
    });
    // The line is a pixel wide and oblique: what it is blended with takes some of its contrast.
    expect(ratio, theme).toBeGreaterThan(1.9);
  }
});

test("the second copy of a message is told as one", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=replicated-put");
  await goTo(cluster, 620_000);
  await call(cluster, (element) => {
    const [id = 0] = element.simulation?.messages() ?? [];
    element.attempt({ duplicate: { message: id } });
  });
  await expect(
    cluster.locator("raft-stage-a11y").getByRole("button", { name: /second copy/ }),
  ).toHaveCount(1);
});

test("where the system forces its colours, the stage has them too", async ({ page }) => {
  await page.emulateMedia({ forcedColors: "active" });
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);
  const same = await cluster.evaluate((element) => {
    const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
    const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.back");
    const ctx = canvas?.getContext("2d");
    const probe = document.createElement("canvas").getContext("2d");
    if (!ctx || !probe) {
      return false;
    }
    probe.fillStyle = "Canvas";
    probe.fillRect(0, 0, 1, 1);
    const wanted = probe.getImageData(0, 0, 1, 1).data.join();
    return ctx.getImageData(2, 2, 1, 1).data.join() === wanted;
  });
  expect(same).toBe(true);
  const edge = await cluster
    .getByRole("tab", { selected: true })
    .evaluate((tab) => getComputedStyle(tab).borderBlockEndWidth);
  expect(edge).toBe("4px");
});

test("what is done is told in plain sentences", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=diverging-log");
  await goTo(cluster, 200_000);
  const told = cluster.locator("raft-narration");
  await expect(
    told.getByRole("listitem").getByText("R1's election timer is made to run out early."),
  ).toBeVisible();
  await expect(told).not.toContainText(/by hand|is to be|You believe/);
});

test("with less motion it says why it is paused, and goes on in still pictures", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const cluster = await openPage(page);
  await expect(cluster.getByText(/because your system asks for less motion/)).toBeVisible();
  await cluster.getByRole("button", { name: "Play", exact: true }).click();
  const pictures = await cluster.evaluate(async (element) => {
    const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
    const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.front");
    const seen = new Set<string>();
    const endMs = performance.now() + 1500;
    while (canvas && performance.now() < endMs) {
      await new Promise(requestAnimationFrame);
      seen.add(canvas.toDataURL());
    }
    return seen.size;
  });
  expect(pictures).toBeLessThanOrEqual(5);
  expect(pictures).toBeGreaterThan(1);
});

test("the status line does not speak of a moment that is gone", async ({ page }) => {
  const cluster = await openPage(page);
  await goTo(cluster, 300_000);
  const status = cluster.locator("p.status");
  await expect(status).toHaveText(/^At 0\.300 s/);
  await call(cluster, (element) => element.play());
  await expect(status).toHaveText("");
});

test("on a phone the stage, play and the story are in sight together", async ({
  browser,
  baseURL,
}) => {
  // By touch: then the buttons are larger.
  const context = await browser.newContext({
    baseURL: baseURL ?? "",
    viewport: { width: 360, height: 740 },
    hasTouch: true,
    isMobile: true,
  });
  const page = await context.newPage();
  // As it is at first; with a button to heal links; with a broken rule; and once that has led to harm.
  for (const [scenario, us, told] of [
    ["leader-crash", 500_000, "raft-now"],
    ["diverging-log", 1_500_000, "raft-now"],
    ["commits-older-term", 700_000, "raft-now"],
    ["commits-older-term", undefined, ".banner"],
  ] as const) {
    const cluster = await openPage(page, `?scenario=${scenario}`);
    if (us === undefined) {
      await speedUp(cluster, 10);
      await expect(cluster.locator(told)).toBeVisible();
    } else {
      await goTo(cluster, us);
    }
    const play = cluster.getByRole("button", { name: "Play", exact: true });
    const seen = [cluster.locator("raft-stage"), cluster.locator(told), play];
    const parts = await Promise.all(seen.map(boxOf));
    for (const [at, { y, height }] of parts.entries()) {
      expect(y, `${scenario}, ${told}, ${at}`).toBeGreaterThanOrEqual(0);
      expect(y + height, `${scenario}, ${told}, ${at}`).toBeLessThanOrEqual(740);
    }
    expect(parts[0]?.height).toBeGreaterThan(300);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    // The timeline is right under Play, and fits on one screen with the stage.
    const timeline = await boxOf(cluster.locator("raft-scrubber"));
    expect(timeline.y - (await boxOf(play)).y).toBeLessThan(60);
    expect(timeline.y + timeline.height - (parts[0]?.y ?? 0)).toBeLessThan(740);
  }
  // Going back to before the story leaves the buttons where they are.
  const first = await openPage(page, "?scenario=agreement");
  const heights = [];
  for (const us of [1_015_000, 900_000]) {
    await goTo(first, us);
    heights.push((await boxOf(first.locator("raft-now"))).height);
  }
  expect(heights[1]).toBeCloseTo(heights[0] ?? 0, -1);
  // A finger is not told the keys.
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 500_000);
  const { x, y, width, height } = await boxOf(replica(cluster, 2));
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await cluster.getByRole("menuitem", { name: "Crash" }).tap();
  await expect(replica(cluster, 2)).toBeFocused();
  expect(await call(cluster, ({ controller }) => controller.state.status)).not.toContain("Arrows");
  await context.close();
});

test("with a tree of branches the client's form stays in sight", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  for (const id of [1, 2, 3, 4]) {
    await goTo(cluster, 500_000 - id * 1000);
    await cluster.evaluate((element, id) => {
      (element as import("../src/element/raft-cluster.js").RaftCluster).attempt({
        pause: { replica: id },
      });
    }, id);
  }
  await expect(cluster.locator("raft-branches")).toBeVisible();
  const send = await boxOf(cluster.getByRole("button", { name: "Send" }));
  expect(send.y + send.height).toBeLessThanOrEqual(800);
});

test("touch targets on the page are 24 pixels at least", async ({ page }) => {
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);
  const small: string[] = [];
  for (const tab of ["Story", "Why?", "Table", "Settings", "Legend"]) {
    await cluster.getByRole("tab", { name: tab }).click();
    small.push(...(await tooSmall(page)));
  }
  expect(small).toEqual([]);
});

function tooSmall(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const found: string[] = [];
    const walk = (root: Document | ShadowRoot) => {
      for (const element of root.querySelectorAll("*")) {
        if (element.shadowRoot) {
          walk(element.shadowRoot);
        }
        if (
          element.localName !== "raft-stage-a11y" &&
          element.matches("button, select, input:not(.unseen, [type=checkbox], [type=radio])") &&
          !(root instanceof ShadowRoot && root.host.localName === "raft-stage-a11y")
        ) {
          const { width, height } = element.getBoundingClientRect();
          if (width > 0 && (width < 24 || height < 24)) {
            found.push(`${element.localName} ${element.textContent?.trim()}: ${width} × ${height}`);
          }
        }
      }
    };
    walk(document);
    return found;
  });
}

/** The texts that the next picture is made of, as they are written on a canvas. */
function textsOf(cluster: Locator, which: "back" | "front" = "back"): Promise<string[]> {
  return cluster.evaluate(async (element, which) => {
    const { controller } = element as import("../src/element/raft-cluster.js").RaftCluster;
    const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
    const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>(`canvas.${which}`);
    const ctx = canvas?.getContext("2d");
    const texts: string[] = [];
    if (ctx) {
      const { fillText } = ctx;
      ctx.fillText = (text: string, ...rest: [number, number]) => {
        texts.push(text);
        fillText.call(ctx, text, ...rest);
      };
      controller.refreshTheme();
      controller.redraw();
      for (let frames = 0; frames < 3; frames += 1) {
        await new Promise(requestAnimationFrame);
      }
    }
    return texts;
  }, which);
}

/** The numbers on a canvas that are over each other. */
function numbersOver(cluster: Locator, which: "back" | "front"): Promise<string[]> {
  return cluster.evaluate(async (element, which) => {
    const { controller } = element as import("../src/element/raft-cluster.js").RaftCluster;
    const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
    const ctx = stage?.shadowRoot
      ?.querySelector<HTMLCanvasElement>(`canvas.${which}`)
      ?.getContext("2d");
    const boxes: { text: string; from: number; to: number; y: number }[] = [];
    if (ctx) {
      const { fillText } = ctx;
      ctx.fillText = (text: string, x: number, y: number, ...rest: number[]) => {
        const { width } = ctx.measureText(text);
        const from = ctx.textAlign === "center" ? x - width / 2 : x;
        boxes.push({ text, from, to: from + width, y });
        fillText.call(ctx, text, x, y, ...rest);
      };
      controller.refreshTheme();
      controller.redraw();
      for (let frames = 0; frames < 3; frames += 1) {
        await new Promise(requestAnimationFrame);
      }
    }
    // Some frames may have been drawn meanwhile, all alike.
    const alike = new Map(boxes.map((box) => [`${box.text} ${box.from} ${box.y}`, box]));
    const numbers = [...alike.values()].filter(({ text }) => /^×?\d+$/.test(text));
    return numbers.flatMap((one, at) =>
      numbers
        .slice(at + 1)
        .filter(
          (other) => Math.abs(other.y - one.y) < 4 && other.from < one.to && one.from < other.to,
        )
        .map((other) => `${one.text} over ${other.text}`),
    );
  }, which);
}

test("in a crowd heaps are told as one, lines pass replicas by, and numbers have room", async ({
  page,
}) => {
  const busy = {
    replicas: 21,
    seed: 3,
    workload: { clients: 8, operations_per_second: 500, reads: 0, keys: 20 },
  };
  const cluster = await openPage(page, `?scenario=${encodeURIComponent(JSON.stringify(busy))}`);
  await goTo(cluster, 1_500_000);
  const flying = await call(
    cluster,
    (element) => (element.simulation?.messages().length ?? 0) / 11,
  );
  expect(flying).toBeGreaterThan(60);
  const heaps = (await textsOf(cluster, "front")).filter((text) => /^×\d+$/.test(text));
  expect(heaps.length).toBeGreaterThan(0);
  expect(await numbersOver(cluster, "front")).toEqual([]);

  await page.goto(`./?scenario=${encodeURIComponent(JSON.stringify({ ...busy, replicas: 51 }))}`);
  await expect.poll(() => call(cluster, (element) => element.snapshot !== undefined)).toBe(true);
  await goTo(cluster, 1_500_000);
  expect(await numbersOver(cluster, "back")).toEqual([]);
});

test("the logs of a crowd share rows, which stay as they are while requests come", async ({
  page,
}) => {
  const busy = {
    replicas: 51,
    seed: 3,
    workload: { clients: 8, operations_per_second: 500, reads: 0, keys: 20 },
  };
  const cluster = await openPage(page, `?scenario=${encodeURIComponent(JSON.stringify(busy))}`);
  await goTo(cluster, 1_500_000);
  const rows = async () =>
    (await textsOf(cluster)).filter((text) => /^(R\d+|\d+ (in step|crashed|behind))$/.test(text));
  const leader = await leaderOf(cluster);
  // The second is the store's.
  const calm = [`R${leader}`, "50 in step", `R${leader}`];
  expect(await rows()).toEqual(calm);
  await call(cluster, (element) => element.play());
  for (let looks = 0; looks < 5; looks += 1) {
    // Each looks at three frames; what one of them shows stays in the next.
    expect([...new Set(await rows())]).toEqual(calm.slice(0, 2));
  }
  await call(cluster, (element) => element.pause());

  // What somebody looks at, and what has gone another way, has rows of its own.
  const others = [2, 3, 4, 5].filter((id) => id !== leader);
  await cluster.evaluate((element, [watched = 0, ...crashed]) => {
    const { controller } = element as import("../src/element/raft-cluster.js").RaftCluster;
    for (const replica of crashed.slice(0, 2)) {
      controller.attempt({ crash: { replica } });
    }
    controller.inspect({ kind: "replica", id: watched });
  }, others);
  await expect
    .poll(rows)
    .toEqual([`R${leader}`, `R${others[0]}`, "47 in step", "2 crashed", `R${leader}`]);

  // The same for those who do not see it.
  const entry = cluster
    .locator("raft-stage-a11y")
    .getByRole("button", { name: /^Entry \d+ of R.* to R51, term \d+: \d+ of 47 have it, / });
  await expect(entry.first()).toBeAttached();
});

test("of a crowd's logs those that there was no room for are one press, or a turn of the wheel, away", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const busy = {
    replicas: 51,
    seed: 3,
    workload: { clients: 4, operations_per_second: 200, reads: 0, keys: 20 },
  };
  const cluster = await openPage(page, `?scenario=${encodeURIComponent(JSON.stringify(busy))}`);
  await goTo(cluster, 1_500_000);
  const leader = await leaderOf(cluster);
  await cluster.evaluate((element, leader) => {
    const { controller } = element as import("../src/element/raft-cluster.js").RaftCluster;
    const all = Array.from({ length: 51 }, (_, at) => at + 1);
    const [crashed = 0, paused = 0, seen = 0, lone = 0] = all.filter((id) => id !== leader);
    const groups = [[lone], all.filter((id) => id !== lone)];
    controller.attempt({ partition: { groups } });
    controller.attempt({ crash: { replica: crashed } });
    controller.attempt({ pause: { replica: paused } });
    controller.inspect({ kind: "replica", id: seen });
  }, leader);
  await goTo(cluster, 2_500_000);
  const rows = () =>
    call(cluster, ({ controller }) => [
      controller.logs.inSight.rows,
      controller.logs.inSight.rowsAway,
    ]);
  const labels = async () =>
    (await textsOf(cluster)).filter((text) => /^\d+ (in step|crashed|others)$|^R\d+$/.test(text));
  // Leader, the one looked at, those in step, those behind, the paused and the crashed: more than a phone has room for.
  await expect.poll(async () => (await rows())[1]).toBeGreaterThan(0);
  const before = await labels();
  await cluster.getByRole("button", { name: "Other logs" }).click();
  await expect.poll(labels).not.toEqual(before);
  const after = await labels();
  // The leader stays on top, to compare with, and the rest is told.
  expect(after[0]).toBe(`R${leader}`);
  expect(after.some((text) => text.endsWith("others"))).toBe(true);
  // At the end it begins again.
  await cluster.getByRole("button", { name: "Other logs" }).click();
  await expect.poll(labels).toEqual(before);

  const canvas = cluster.locator("raft-stage canvas.front");
  const { x, y } = await boxOf(canvas);
  await page.mouse.move(x + 150, y + 320);
  await page.mouse.wheel(0, 40);
  await expect.poll(labels).not.toEqual(before);
});
