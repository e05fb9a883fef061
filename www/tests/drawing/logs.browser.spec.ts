/** How the user scrolls the logs on the stage and points at their entries, and how the stage repaints them. */
import type { Locator } from "@playwright/test";
import words from "../../../src/text/en/stage.json" with { type: "json" };
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, goTo, nextFrames, openPage, test } from "../cluster.js";
import { boxOf, textsOf } from "../looks.js";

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

const pin = (cluster: Locator) => call(cluster, (element) => element.controller.state.logs.first);

test("the user moves and zooms the logs", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 4_000_000);

  await test.step("the logs are pulled, wheeled and moved by keys, stay there, and follow again", async () => {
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

  await test.step("the map shows all of the log, and leads anywhere in it", async () => {
    expect(await pin(cluster)).toBeUndefined();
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

  await test.step("entries are made narrower and wider", async () => {
    await call(cluster, ({ controller }) => controller.logs.pin(undefined));
    await goTo(cluster, 4_000_000);
    const columns = () => call(cluster, (element) => element.controller.logs.inSight.columns);
    const before = await columns();
    await call(cluster, (element) => element.focusStage());
    for (let presses = 0; presses < 4; presses += 1) {
      await page.keyboard.press("(");
    }
    await expect.poll(columns).toBeGreaterThan(before * 1.5);
    for (let presses = 0; presses < 8; presses += 1) {
      await page.keyboard.press(")");
    }
    await expect.poll(columns).toBeLessThan(before);
  });

  await test.step("window and chosen entry survive a reload", async () => {
    const link = await call(cluster, (element) => {
      element.controller.logs.pin(5);
      element.controller.logs.zoom(1.5 / element.controller.state.logs.zoom);
      element.inspect({ kind: "entry", replica: 2, index: 6 });
      return element.link;
    });
    // The earlier steps have changed the address too, so only this state's own link counts.
    await expect(page).toHaveURL(({ hash }) => hash === link);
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
});

test("the logs show their entries and their repairs", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=diverging-log");

  await test.step("an entry says what it holds and who has it, by mouse, keyboard and click", async () => {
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
    await cluster.locator("raft-stage-a11y button:focus").blur();
  });

  await test.step("the stage says “cut off” and “replaced”", async () => {
    await call(cluster, (element) => element.open({ replicas: 5, seed: 1 }));
    await goTo(cluster, 1_000_000);
    const stale = await call(cluster, (element) => {
      const replica = element.simulation?.view().leader ?? 0;
      element.apply({ isolate: { replica } });
      element.apply({ mislead: { client: 1, replica } });
      element.apply({ request: { operation: { put: { key: "x", value: "1" } } } });
      return replica;
    });
    await goTo(cluster, 3_000_000);
    await expect(cluster.locator(`[data-subject="replica ${stale}"]`)).toHaveAccessibleName(
      new RegExp(words.cut_off),
    );
    expect(await textsOf(cluster, "front")).toContain(words.cut_off);
    await call(cluster, (element) => element.apply({ heal_all: {} }));
    await goTo(cluster, 3_200_000);
    await expect.poll(() => textsOf(cluster, "front")).toContain(words.replaced);
  });

  await test.step("logs that are drawn row by row look as if they were drawn whole", async () => {
    const scenario = { replicas: 5, seed: 1, workload: { clients: 8, operations_per_second: 200 } };
    await cluster.evaluate((element: RaftCluster, scenario) => element.open(scenario), scenario);
    const picture = () =>
      cluster.locator("canvas.back").evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
    const drawWhole = () =>
      call(cluster, async (element) => {
        element.refreshTheme();
        await new Promise(requestAnimationFrame);
        await new Promise(requestAnimationFrame);
      });
    // At the end of a long log, the map's frame is at its narrowest.
    for (const us of [9_000_000, 9_010_000, 9_020_000, 600_000]) {
      await goTo(cluster, us);
    }
    const byRows = await picture();
    await drawWhole();
    expect(byRows === (await picture())).toBe(true);
  });
});
