/** Tests moving in time: the scrubber, branches, persistent marks, and comparing two branches. */

import type { Locator } from "@playwright/test";
import { BAND, SCRUBBER_HEIGHT } from "../../src/cluster/timeline/paint.js";
import { violations } from "../access/axe.js";
import {
  afterTimers,
  call,
  expect,
  goTo,
  laidOut,
  openPage,
  replica,
  test,
  view,
} from "../cluster.js";
import { reopen } from "../laboratory/screen.js";

const digestOf = (cluster: Locator) => call(cluster, (element) => element.simulation?.digest());
const branchesOf = (cluster: Locator) => call(cluster, (element) => element.simulation?.branches());
const tree = (cluster: Locator) => cluster.getByRole("tree", { name: "Branches" });

/** Goes to an event, and waits until it is shown. */
async function goToEvent(cluster: Locator, events: number): Promise<void> {
  await cluster.evaluate((element, events) => {
    (element as unknown as { goTo(events: number): void }).goTo(events);
  }, events);
  await expect.poll(async () => (await view(cluster)).events).toBe(events);
  await expect
    .poll(() => call(cluster, (element) => element.controller.state.seeking))
    .toBe(undefined);
}

/** A paused world with a leader, and a branch: R2 was crashed at an earlier moment. */
async function fork(cluster: Locator) {
  await goTo(cluster, 500_000);
  const end = (await view(cluster)).events;
  const before = { events: end, digest: await digestOf(cluster) };
  await goToEvent(cluster, Math.floor(end / 2));
  await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
  await goTo(cluster, 1_000_000);
  return before;
}

test("the tree of branches shows, compares, names and deletes them", async ({ page }) => {
  const cluster = await openPage(page);
  const before = await fork(cluster);

  await test.step("two branches are compared side by side", async () => {
    await tree(cluster)
      .getByRole("treeitem", { name: /^First run/ })
      .click();
    await cluster.getByRole("button", { name: "Compare with the current run" }).click();
    const dialog = cluster.getByRole("dialog", { name: "Two branches side by side" });
    await expect(dialog.getByText(/They are the same up to .* event/)).toBeVisible();
    await expect(dialog.getByRole("table", { name: "R2" })).toContainText("crashed");
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press("Escape");
    await expect(dialog).toBeHidden();
  });

  await test.step("on a phone nothing is wider than the screen", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    await laidOut(cluster);
    await expect(tree(cluster)).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      360,
    );
    expect(await violations(page)).toEqual([]);
    await page.setViewportSize({ width: 1280, height: 800 });
  });

  await test.step("a crash in the past starts a branch, and the old one is found as it was", async () => {
    await expect(replica(cluster, 2)).toHaveAccessibleName(/crashed/);
    await expect(tree(cluster).getByRole("treeitem")).toHaveCount(2);
    await expect(
      tree(cluster).getByRole("treeitem", { name: /R2 crashes.*current/ }),
    ).toBeVisible();

    // The comparison has left the first run chosen.
    await cluster.getByRole("button", { name: "Show", exact: true }).click();
    await expect.poll(async () => (await branchesOf(cluster))?.shown).toBe(0);
    await goToEvent(cluster, before.events);
    expect(await digestOf(cluster)).toBe(before.digest);
    await expect(replica(cluster, 2)).toHaveAccessibleName(/^R2, (?!crashed)/);
  });

  await test.step("branches are named, deleted, and brought back", async () => {
    await reopen(cluster, "first-election", 0);
    await fork(cluster);
    const branch = tree(cluster).getByRole("treeitem", { name: /R2 crashes/ });
    await branch.focus();
    await page.keyboard.press("F2");
    await cluster.getByRole("textbox", { name: "Name of the branch" }).fill("without R2");
    await page.keyboard.press("Enter");
    const named = tree(cluster).getByRole("treeitem", { name: /without R2/ });
    await expect(named).toBeFocused();
    await page.keyboard.press("Delete");
    await expect(tree(cluster).getByRole("treeitem")).toHaveCount(1);
    expect((await branchesOf(cluster))?.shown).toBe(0);
    await cluster.getByRole("button", { name: "Undo the deletion" }).click();
    await expect(named).toBeVisible();
  });
});

test("the scrubber moves in time, and draws what has happened", async ({ page }) => {
  const cluster = await openPage(page);

  await test.step("the scrubber is a slider for keys and for a finger", async () => {
    await goTo(cluster, 500_000);
    const slider = cluster.getByRole("slider", { name: "Virtual time" });
    await slider.focus();
    await page.keyboard.press("Home");
    await expect.poll(async () => (await view(cluster)).now_us).toBe(0);
    await expect(slider).toHaveAttribute(
      "aria-valuetext",
      /^0\.000 s of .*, event 0, term 0, no leader$/,
    );
    await page.keyboard.press("End");
    await expect(slider).toHaveAttribute("aria-valuetext", /led by R\d$/);
    const box = await slider.boundingBox();
    expect(box?.height).toBeGreaterThanOrEqual(44);
    const before = (await view(cluster)).now_us;
    await slider.click({ position: { x: 20, y: 40 } });
    await expect.poll(async () => (await view(cluster)).now_us).toBeLessThan(before / 2);
    // Jump to the first election, which has no election before it.
    await page.keyboard.press("Home");
    await expect.poll(async () => (await view(cluster)).now_us).toBe(0);
    await page.keyboard.press("]");
    await expect.poll(async () => (await view(cluster)).now_us).toBeGreaterThan(0);
    const { events } = await view(cluster);
    await page.keyboard.press("[");
    await expect(cluster.getByText("There is no such event.")).toBeVisible();
    expect((await view(cluster)).events).toBe(events);
  });

  await test.step("what flashes up stays while paused, and comes back with its moment", async () => {
    await reopen(cluster, "stale-lease", 2_520_000);
    const recent = await call(cluster, ({ snapshot }) => snapshot?.recent);
    expect(recent?.some(({ what }) => "stale_read" in what)).toBe(true);
    const { events } = await view(cluster);
    const pixels = () =>
      cluster.locator("canvas.front").evaluate(async (canvas) => {
        for (let frame = 0; frame < 3; frame += 1) {
          await new Promise(requestAnimationFrame);
        }
        const { width, height } = canvas as HTMLCanvasElement;
        const ctx = (canvas as HTMLCanvasElement).getContext("2d");
        const { data } = ctx?.getImageData(0, 0, width, height) ?? new ImageData(1, 1);
        return data.reduce((hash, byte) => (Math.imul(hash, 31) + byte) | 0, 7);
      });
    await goToEvent(cluster, events);
    const before = await pixels();
    await afterTimers(page, 3000);
    await call(cluster, ({ controller }) => controller.redraw());
    expect(await pixels()).toBe(before);
    await goToEvent(cluster, events - 200);
    expect(await pixels()).not.toBe(before);
    await goToEvent(cluster, events);
    expect(await pixels()).toBe(before);
  });

  await test.step("however near one looks, what was committed has no gaps", async () => {
    const busy = { replicas: 3, seed: 3, workload: { clients: 8, operations_per_second: 2000 } };
    await reopen(cluster, JSON.stringify(busy), 1_900_000);
    await call(cluster, ({ controller }) => {
      controller.time.seek({ to: { time_us: 1_500_000 } });
      controller.time.zoom(16);
    });
    // Returns the total width of the bars, and how much of it is not green.
    const committed = () =>
      cluster.locator("raft-scrubber canvas").evaluate((canvas) => {
        const { width, height, clientHeight } = canvas as HTMLCanvasElement;
        const ctx = (canvas as HTMLCanvasElement).getContext("2d");
        // The lowest pixel row of the bars that show the committed entries.
        const row = Math.round((39 * height) / clientHeight);
        const { data } = ctx?.getImageData(0, row, width, 1) ?? new ImageData(1, 1);
        const green = Array.from(
          { length: width },
          (_, x) => (data[4 * x + 1] ?? 0) > (data[4 * x] ?? 0) + 40,
        );
        const bars = green.slice(green.indexOf(true), green.lastIndexOf(true) + 1);
        return { wide: bars.length > width / 2, gaps: bars.filter((green) => !green).length };
      });
    await expect.poll(committed).toEqual({ wide: true, gaps: 0 });
  });

  await test.step("a link from its start draws its terms as far as it has played", async () => {
    await reopen(cluster, "first-election", 900_000);
    await goToEvent(cluster, 0);
    await call(cluster, (element) => {
      element.setAttribute("link", `#${element.controller.sharing.address()?.fragment}`);
    });
    // The slider spans one second, and its empty band is grey.
    const hasTerms = () =>
      cluster.locator("raft-scrubber canvas").evaluate(
        (canvas: HTMLCanvasElement, row) =>
          [0.3, 0.8].map((share) => {
            const pixel = canvas
              .getContext("2d")
              ?.getImageData(share * canvas.width, row * canvas.height, 1, 1);
            const [red = 0, , blue = 0] = pixel?.data ?? [];
            return blue > red + 40;
          }),
        (BAND + 2) / SCRUBBER_HEIGHT,
      );
    await expect.poll(hasTerms).toEqual([false, false]);
    await call(cluster, async (element) => {
      element.speed = 0.25;
      element.play();
      while ((element.snapshot?.view.now_us ?? 0) < 400_000) {
        await new Promise(requestAnimationFrame);
      }
      element.pause();
    });
    await expect.poll(hasTerms).toEqual([true, false]);
  });
});
