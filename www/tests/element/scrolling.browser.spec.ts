/** A vertical wheel or swipe scrolls the host's page, and leaves the run alone. */
import type { Page } from "@playwright/test";
import { call, expect, goTo, nextFrames, openAsVisitor, test } from "../cluster.js";
import { boxOf } from "../looks.js";
import { rehost } from "./host-page.js";

async function openNotes(page: Page, attributes: string) {
  const cluster = await rehost(
    page,
    `<raft-cluster scenario="leader-crash" ${attributes} paused style="width: 700px; margin-bottom: 3000px"></raft-cluster>`,
  );
  await goTo(cluster, 3_100_000);
  const shown = () =>
    call(cluster, ({ simulation, controller: { state } }) => [
      simulation?.events,
      state.logs,
      state.span,
    ]);
  return { cluster, shown };
}

test("a vertical wheel or swipe is left to the host's page", async ({ page }) => {
  await openAsVisitor(page);

  await test.step("no part of the cluster takes a vertical wheel", async () => {
    const { cluster, shown } = await openNotes(page, 'parts="ring logs stores story narration"');
    await cluster.locator("raft-scrubber").getByRole("slider").focus();
    const before = await shown();
    const takers = await cluster.locator("*").evaluateAll((elements) =>
      elements
        .filter((element) => {
          const { x, y, width, height } = element.getBoundingClientRect();
          // A touchpad always adds a little sideways movement.
          const turn = { deltaX: -1, deltaY: -120, cancelable: true, clientX: x + width * 0.7 };
          const isTaken = [0.1, 0.3, 0.5, 0.7, 0.8, 0.9].some(
            (share) =>
              !element.dispatchEvent(
                new WheelEvent("wheel", { ...turn, clientY: y + height * share }),
              ),
          );
          return isTaken || (width > 0 && getComputedStyle(element).overscrollBehaviorY !== "auto");
        })
        .map((element) => `${element.localName}.${element.className}`),
    );
    expect(takers).toEqual([]);
    expect(await shown()).toEqual(before);
  });

  await test.step("a finger seeks by a tap or a sideways move, and otherwise scrolls", async () => {
    const { cluster, shown } = await openNotes(page, 'level="steps"');
    const screen = await page.context().newCDPSession(page);
    await screen.send("Emulation.setTouchEmulationEnabled", { enabled: true });
    const touch = async (start: number, across: number, down: number) => {
      const { x, y, width, height } = await boxOf(
        cluster.locator("raft-scrubber").getByRole("slider"),
      );
      const before = await shown();
      for (const share of [0, 0.05, 0.3, 0.6, 1]) {
        const touchPoints = [
          { x: x + width * start + across * share, y: y + height / 2 + down * share },
        ];
        await screen.send("Input.dispatchTouchEvent", {
          type: share ? "touchMove" : "touchStart",
          touchPoints,
        });
      }
      await screen.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
      await nextFrames(page, 3);
      return before;
    };
    await expect.poll(shown).not.toEqual(await touch(0.5, 0, 0));
    await expect.poll(shown).not.toEqual(await touch(0.5, -60, 4));
    const before = await touch(0.1, 8, -150);
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
    expect(await shown()).toEqual(before);
  });
});
