/** Small screens and fingers. */
import type { Page } from "@playwright/test";
import { call, expect, goTo, openPage, replica, speedUp, test } from "../cluster.js";
import { boxOf, overlap, textsOf } from "../looks.js";
import { showTab } from "../menus.mjs";

test("with a tree of branches the client's form stays in sight", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  for (const id of [1, 2, 3, 4]) {
    await goTo(cluster, 500_000 - id * 1000);
    await cluster.evaluate((element, id) => {
      (element as import("../../src/app/element/raft-cluster.js").RaftCluster).attempt({
        pause: { replica: id },
      });
    }, id);
  }
  await expect(cluster.locator("raft-branches")).toBeVisible();
  const send = await boxOf(cluster.getByRole("button", { name: "Put", exact: true }));
  expect(send.y + send.height).toBeLessThanOrEqual(800);
});

test("touch targets on the page are 24 pixels at least", async ({ sharedPage: page }) => {
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);
  const small: string[] = [];
  for (const tab of ["Narration", "Why?", "Table", "Settings"]) {
    await showTab(cluster, tab);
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

test.describe("by touch", () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

  test("the stage, play and the narration are in sight together", async ({ sharedPage: page }) => {
    // The headline takes the narrator's place when there is nothing to tell.
    const sentence = ".top > .line > :is(raft-now[tells], raft-situation):visible";
    // Four states: the start, with a button to heal links, with a broken rule, and after the
    // violation.
    for (const [scenario, us, told] of [
      ["leader-crash", 500_000, sentence],
      ["diverging-log", 1_500_000, sentence],
      ["commits-older-term", 700_000, sentence],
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
      // The timeline is beside Play, and fits on one screen with the stage.
      const timeline = await boxOf(cluster.locator("raft-scrubber"));
      expect(timeline.y - (await boxOf(play)).y).toBeLessThan(60);
      expect(timeline.y + timeline.height - (parts[0]?.y ?? 0)).toBeLessThan(740);
    }
    // Going back to before the narration leaves the buttons where they are.
    const first = await openPage(page, "?scenario=agreement");
    const heights = [];
    for (const us of [1_015_000, 900_000]) {
      await goTo(first, us);
      heights.push((await boxOf(first.locator(".top > .line"))).height);
    }
    expect(heights[1]).toBeCloseTo(heights[0] ?? 0, -1);
    // Touch users are not shown keyboard shortcuts.
    const cluster = await openPage(page, "?scenario=leader-crash");
    await goTo(cluster, 500_000);
    const { x, y, width, height } = await boxOf(replica(cluster, 2));
    await page.touchscreen.tap(x + width / 2, y + height / 2);
    await cluster.getByRole("menuitem", { name: "Crash", exact: true }).tap();
    await expect(replica(cluster, 2)).toBeFocused();
    expect(await call(cluster, ({ controller }) => controller.state.status)).not.toContain(
      "Arrows",
    );
  });

  test("a lost write can be followed back to the moment that decided it", async ({
    sharedPage: page,
  }) => {
    const cluster = await openPage(page, "?scenario=ignores-older-log");
    await goTo(cluster, 500_000);
    const stage = await boxOf(cluster.locator("raft-stage"));
    await call(cluster, (element) => element.say("A passing message."));
    expect(overlap(await boxOf(cluster.locator("p.status")), stage)).toBe(false);
    expect((await textsOf(cluster, "front")).join()).toContain("R3,store empty,term 1");
    await speedUp(cluster);
    await call(cluster, (element) => element.play());
    const banner = cluster.locator(".banner");
    await expect(banner.locator("p")).toBeInViewport({ ratio: 1 });
    await banner.getByRole("button", { name: "Since when" }).tap();
    await cluster.getByRole("button", { name: "Go to that moment" }).tap();
    await expect(cluster.locator("raft-stage")).toBeInViewport({ ratio: 1 });
    const axis = await boxOf(cluster.locator("raft-scrubber canvas"));
    const label = await boxOf(cluster.locator("raft-chance button"));
    expect(label.y).toBeGreaterThanOrEqual(axis.y + axis.height);
  });
});
