/** A screen reader gets each instruction once: from a live region, or with the focus on a screen that has just appeared. */
import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, goTo, openAsVisitor, test } from "../cluster.js";
import { openScreen, press } from "../lessons/lesson-screens.js";

/** Returns a function that gives the texts which the guide's live regions have had to speak since this call. */
async function listen(cluster: Locator): Promise<() => Promise<string>> {
  const heard = await cluster.locator("raft-guide").evaluateHandle(({ shadowRoot }) => {
    const texts: string[] = [];
    for (const region of shadowRoot?.querySelectorAll(".words, .feedback") ?? []) {
      const isAtomic = region.role === "status" && region.ariaAtomic !== "false";
      const observer = new MutationObserver((changes) => {
        const nodes = changes.flatMap(({ type, target, addedNodes }) =>
          type === "characterData" ? [target] : [...addedNodes],
        );
        const spoken = isAtomic ? [region] : nodes.filter((node) => !(node instanceof Comment));
        texts.push(
          ...spoken.map((node) =>
            // biome-ignore lint/performance/useDomNodeTextContent: a closed list is not spoken.
            node instanceof HTMLElement ? node.innerText : (node.textContent ?? ""),
          ),
        );
      });
      observer.observe(region, { childList: true, characterData: true, subtree: true });
    }
    return texts;
  });
  return async () => (await heard.jsonValue()).join(" ");
}

test("a newcomer hears the invitation and the first tasks", async ({ page }) => {
  const cluster = await openAsVisitor(page, "");

  await test.step("the first screen speaks its invitation", async () => {
    await goTo(cluster, 500_000);
    await expect(cluster.locator("raft-situation")).toContainText("Press “Put”");
    await expect(cluster.locator(".voice")).toContainText("Press “Put”");
  });

  await test.step("the first two tasks of lesson 1 come with the focus, and the third does not", async () => {
    await page.getByRole("link", { name: "Start lesson 1" }).press("Enter");
    const computer = page.locator(".first-computer");
    await expect(computer).toBeFocused();
    await expect(computer).toHaveAccessibleDescription(/One computer.*What could go wrong.*Crash/);
    await page.getByRole("link", { name: "Try it with five" }).press("Enter");
    const big = cluster.locator(".big");
    await expect(big).toBeFocused();
    await expect(big).toHaveAccessibleDescription(/Crash any two/);
    await call(cluster, ({ controller }) => controller.guide.next());
    await expect(big).toHaveAccessibleDescription("");
  });
});

test("the guide's live regions repeat nothing", async ({ sharedPage: page }) => {
  await test.step("a move repeats no hint, and a step's text does not repeat its heading", async () => {
    const cluster = await openScreen(page, "#learn.lesson-1.10");
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await press(cluster, "Hint");
    const hint = await cluster.locator(".hint b").innerText();
    const heard = await listen(cluster);
    for (const replica of [1, 2]) {
      await cluster.evaluate(
        (it: RaftCluster, replica) => it.controller.attempt({ crash: { replica } }),
        replica,
      );
      await expect
        .poll(() => call(cluster, (it) => it.controller.state.guide?.phase))
        .toBe("waiting");
    }
    expect.soft(await heard()).not.toContain(hint);
    await press(cluster, "Next");
    await expect(cluster.locator("h2.muted")).toBeVisible();
    await expect(cluster.locator("h2.muted")).toHaveCount(0);
    const heading = await cluster.locator("h2").innerText();
    expect((await heard()).split(heading)).toHaveLength(2);
  });

  // Chromium reports a change of text outside a paragraph as a change of the whole region, which has the hint.
  await test.step("the note about whose turn it is has its own paragraph", async () => {
    const cluster = await openScreen(page, "#learn.lesson-4.6");
    const note = cluster.locator(".feedback > .turn").getByRole("paragraph");
    await call(cluster, ({ controller }) => {
      controller.guide.letRun();
      controller.pause();
    });
    await expect(note).toHaveText(/^Watch/);
    await call(cluster, ({ controller }) => {
      controller.attempt({ crash: { replica: 1 } });
      controller.play();
    });
    await expect(note).toHaveText(/^Paused/);
  });
});
