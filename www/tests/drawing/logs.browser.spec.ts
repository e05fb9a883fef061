/** Tests the logs on the stage: which entries are visible, and how the user scrolls them. */
import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, goTo, nextFrames, openPage, test } from "../cluster.js";
import { boxOf } from "../looks.js";

/** Returns the position of an entry on the page, or nothing if it is not visible. */
function placeOf(cluster: Locator, replica: number, index: number) {
  return cluster.evaluate(
    (element, { replica, index }) => {
      const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
      const twin = stage?.shadowRoot?.querySelector("raft-stage-a11y");
      const place = twin?.place({ kind: "entry", replica, index });
      const box = twin?.getBoundingClientRect();
      return place && box ? { x: box.x + place.x, y: box.y + place.y } : undefined;
    },
    { replica, index },
  );
}

async function see(cluster: Locator, replica: number, index: number) {
  const place = await placeOf(cluster, replica, index);
  if (!place) {
    throw new Error(`entry ${index} of R${replica} is not in sight`);
  }
  return place;
}

/** The most frequent colour of an entry, which is that of its term. */
function colourOf(cluster: Locator, replica: number, index: number): Promise<string> {
  return cluster.evaluate(
    (element, { replica, index }) => {
      const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
      const twin = stage?.shadowRoot?.querySelector("raft-stage-a11y");
      const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.back");
      const place = twin?.place({ kind: "entry", replica, index });
      const ctx = canvas?.getContext("2d");
      if (!place || !canvas || !ctx) {
        throw new Error(`entry ${index} of R${replica} is not in sight`);
      }
      const scale = canvas.width / canvas.clientWidth;
      const { data } = ctx.getImageData((place.x - 8) * scale, (place.y - 8) * scale, 16, 16);
      const counts = new Map<string, number>();
      for (let at = 0; at < data.length; at += 4) {
        const colour = data.slice(at, at + 3).join();
        counts.set(colour, (counts.get(colour) ?? 0) + 1);
      }
      return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? "";
    },
    { replica, index },
  );
}

/** Redraws the back canvas, and returns its texts: those behind the ring and in the tables. */
function written(cluster: Locator): Promise<{ text: string; size: number }[]> {
  return call(cluster, async (element) => {
    const stage = element.shadowRoot?.querySelector("raft-stage");
    const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.back");
    const ctx = canvas?.getContext("2d");
    const found: { text: string; size: number }[] = [];
    if (ctx) {
      const { fillText } = ctx;
      ctx.fillText = (...text: [string, number, number]) => {
        found.push({ text: text[0], size: Number(/([\d.]+)px/.exec(ctx.font)?.[1] ?? 0) });
        fillText.apply(ctx, text);
      };
      element.refreshTheme();
      element.controller.redraw();
      for (let frames = 0; frames < 3; frames += 1) {
        await new Promise(requestAnimationFrame);
      }
      ctx.fillText = fillText;
    }
    return found;
  });
}

const pin = (cluster: Locator) => call(cluster, (element) => element.controller.state.logs.first);

test("where the logs part is in sight all the time, and the repair too", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=diverging-log");
  await goTo(cluster, 1_250_000);
  for (const us of [1_690_000, 1_770_000, 2_100_000, 2_490_000, 2_560_000]) {
    await goTo(cluster, us);
    // Index 21 is the first that differs, and 20 the last that is equal.
    expect(await colourOf(cluster, 1, 20), `${us}`).toBe(await colourOf(cluster, 2, 20));
    expect(await colourOf(cluster, 1, 21), `${us}`).not.toBe(await colourOf(cluster, 2, 21));
    const last = await call(cluster, (element) =>
      Math.max(...(element.snapshot?.view.replicas.map(({ log }) => log.last_index) ?? [])),
    );
    await see(cluster, 3, last);
  }
  await goTo(cluster, 2_600_000);
  // The logs no longer differ, so the columns have moved on.
  await call(cluster, ({ controller }) => controller.logs.pin(20));
  await nextFrames(page, 2);
  expect(await colourOf(cluster, 1, 21)).toBe(await colourOf(cluster, 2, 21));
});

test("the logs are pulled, wheeled and moved by keys, stay there, and follow again", async ({
  page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 4_000_000);
  expect(await placeOf(cluster, 1, 3)).toBeUndefined();
  expect(await pin(cluster)).toBeUndefined();
  const { last, first } = await call(cluster, (element) => element.controller.logs.inSight);
  const { x, y } = await see(cluster, 2, Math.min(last, first + 2));

  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 150, y, { steps: 8 });
  await page.mouse.up();
  const pulled = await pin(cluster);
  expect(pulled).toBeLessThan(first);
  // A drag does not count as a click.
  await expect(cluster.locator("raft-action-menu")).toHaveCount(0);

  await page.mouse.wheel(-400, 0);
  await expect.poll(() => pin(cluster)).toBeLessThan(pulled ?? 0);
  await call(cluster, (element) => element.focusStage());
  // Each key press scrolls from the position in the last frame.
  for (let first = await pin(cluster); first !== 1; first = await pin(cluster)) {
    await nextFrames(page, 1);
    await page.keyboard.press("o");
    expect(await pin(cluster)).toBeLessThan(first ?? 0);
  }
  await nextFrames(page, 1);
  await see(cluster, 1, 3);
  // The logs stay pinned while time advances.
  await goTo(cluster, 6_000_000);
  await see(cluster, 1, 3);
  await page.keyboard.press("n");
  await expect.poll(() => pin(cluster)).toBeGreaterThan(1);
  await cluster.getByRole("button", { name: "Let the logs follow" }).click();
  await expect.poll(() => pin(cluster)).toBeUndefined();
  await expect.poll(() => placeOf(cluster, 1, 3)).toBeUndefined();
});

test("the map shows all of the log, and leads anywhere in it", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 8_000_000);
  const map = await call(cluster, (element) => {
    const stage = element.shadowRoot?.querySelector("raft-stage");
    const box = stage?.getBoundingClientRect();
    const tools = stage?.shadowRoot?.querySelector(".logtools")?.getBoundingClientRect();
    const place = stage?.shadowRoot
      ?.querySelector("raft-stage-a11y")
      ?.place({ kind: "replica", id: 1 });
    return box && tools && place ? { right: tools.x - 8, y: tools.y + tools.height / 2 } : null;
  });
  if (!map) {
    throw new Error("there is no map");
  }
  await page.mouse.click(map.right - 200, map.y);
  await expect.poll(() => pin(cluster)).toBeGreaterThan(0);
  const middle = await pin(cluster);
  await page.mouse.click(map.right - 4, map.y);
  await expect.poll(() => pin(cluster)).toBeGreaterThan(middle ?? 0);
});

test("entries are made narrower and wider, and no text is too small", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 4_000_000);
  const columns = () => call(cluster, (element) => element.controller.logs.inSight.columns);
  const before = await columns();
  await call(cluster, (element) => element.focusStage());
  for (let presses = 0; presses < 4; presses += 1) {
    await page.keyboard.press("(");
  }
  await expect.poll(columns).toBeGreaterThan(before * 1.5);
  const sizes = (await written(cluster)).map(({ size }) => size);
  expect(sizes.length).toBeGreaterThan(10);
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(11);
  for (let presses = 0; presses < 8; presses += 1) {
    await page.keyboard.press(")");
  }
  await expect.poll(columns).toBeLessThan(before);
});

test("a cell says what its entry holds, in another branch too, as long as it is wide enough", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=first-election");
  const texts = async () => (await written(cluster)).map(({ text }) => text);
  const times = async (text: string) => (await texts()).filter((it) => it === text).length;
  // The second request is made at an earlier moment than the first.
  for (const [value, us] of [
    ["1", 900_000],
    ["2", 850_000],
  ] as const) {
    await goTo(cluster, us);
    await cluster.evaluate((element, value) => {
      const operation = { put: { key: "x", value } };
      (element as RaftCluster).apply({ request: { operation } });
    }, value);
    await goTo(cluster, 1_200_000);
    expect(await times(`x = ${value}`)).toBe(5);
  }
  expect(await times("x = 1")).toBe(0);
  expect(await times("no-op")).toBe(5);
  await expect(
    cluster.locator("raft-stage-a11y").getByRole("button", { name: /^Entry 2 of R1, .*: x=2$/ }),
  ).toBeAttached();
  await call(cluster, (element) => element.controller.logs.zoom(0.5));
  expect(await times("x = 2")).toBe(0);
});

test("window and chosen entry survive a reload", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 4_000_000);
  const before = await call(cluster, (element) => {
    element.controller.logs.pin(5);
    element.controller.logs.zoom(1.5);
    element.inspect({ kind: "entry", replica: 2, index: 6 });
    return location.href;
  });
  await expect(page).not.toHaveURL(before);
  await page.reload();
  const again = page.locator("raft-cluster");
  await expect.poll(() => pin(again)).toBe(5);
  expect(await call(again, (element) => element.controller.state.logs.zoom)).toBe(1.5);
  expect(await call(again, (element) => element.controller.state.inspected)).toEqual({
    kind: "entry",
    replica: 2,
    index: 6,
  });
});

test("an entry says what it holds and who has it, by mouse, keyboard and click", async ({
  page,
}) => {
  const cluster = await openPage(page, "?scenario=diverging-log");
  await goTo(cluster, 2_400_000);
  const { x, y } = await see(cluster, 1, 21);
  await page.mouse.move(x, y);
  const tooltip = cluster.locator(".tooltip");
  await expect(tooltip).toContainText("Index 21, term 1: put");
  await expect(tooltip).toContainText(
    "R1 has it; R2, R3, R4 and R5 have a different entry at this index.",
  );
  await expect(tooltip).toContainText("No replica knows that this entry is committed.");
  // The tooltip covers none of the rows that are to be compared.
  const box = await boxOf(tooltip);
  const rows = await Promise.all([1, 2, 3, 4, 5].map((id) => see(cluster, id, 21)));
  const covered = rows.filter(({ y }) => y >= box.y && y <= box.y + box.height);
  expect(covered).toEqual([]);

  // A click shows the entry, and no menu.
  await page.mouse.click(x, y);
  await expect(cluster.locator("raft-action-menu")).toHaveCount(0);
  await expect(cluster.locator("raft-inspector")).toContainText("Entry 21 of R1");
  await expect(cluster.locator("raft-inspector")).toContainText("R1 has it");

  await page.mouse.move(5, 5);
  await cluster
    .locator("raft-stage-a11y")
    .getByRole("button", { name: /^Entry 20 of R1, / })
    .focus();
  await page.keyboard.press("ArrowRight");
  await expect(
    cluster.locator("raft-stage-a11y").getByRole("button", { name: "Entry 21 of R1, term 1" }),
  ).toBeFocused();
  await expect(tooltip).toContainText("Index 21, term 1");
});

test("next and match index, the commit index and what is applied can be told apart", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 900_000);
  const followers = await call(cluster, async (element) => {
    const { leader = 0 } = element.snapshot?.view ?? {};
    // The followers' marks appear when the leader is inspected.
    element.inspect({ kind: "replica", id: leader });
    for (let frames = 0; frames < 3; frames += 1) {
      await new Promise(requestAnimationFrame);
    }
    return element.simulation?.replica(leader, 0).followers ?? [];
  });
  expect(followers.length).toBe(4);
  for (const { id, match_index } of followers) {
    // A dot in the ink's colour, at the entry's lower right corner.
    const dark = await cluster.evaluate(
      (element, { id, index }) => {
        const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
        const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.back");
        const { grid, layout } = stage?.drawing ?? {};
        const cell = grid?.cell(id, index);
        const ctx = canvas?.getContext("2d");
        if (!cell || !layout || !canvas || !ctx) {
          return 0;
        }
        const scale = canvas.width / layout.width;
        const { data } = ctx.getImageData(
          (cell.x + cell.w - 10) * scale,
          (cell.y + cell.h - 5) * scale,
          10 * scale,
          12 * scale,
        );
        let found = 0;
        for (let at = 0; at < data.length; at += 4) {
          found += (data[at] ?? 255) < 60 && (data[at + 1] ?? 255) < 60 ? 1 : 0;
        }
        return found;
      },
      { id, index: match_index },
    );
    expect(dark, `R${id}`).toBeGreaterThan(8);
  }
});
