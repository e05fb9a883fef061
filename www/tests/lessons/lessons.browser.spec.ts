/** The course in the page: the way from the first visit through lesson 1 to the rules, and the other pages. */
import { violations } from "../access/axe.js";
import { call, expect, test } from "../cluster.js";
import { CHAPTERS } from "./lesson-files.js";
import { openScreen, press, setFontSize } from "./lesson-screens.js";

test("lesson 1 leads from the opening to its rule, and to the pages of the course", async ({
  page,
}) => {
  const cluster = await openScreen(page);
  const pages = cluster.locator("raft-lessons");

  await test.step("a first visitor is in lesson 1, whose dots count each screen up to its rule", async () => {
    const { title, order, rule } = CHAPTERS[0] ?? {};
    await page.getByRole("link", { name: "Try it with five" }).click();
    await expect(cluster.getByTitle("All lessons")).toHaveText(`Lesson 1 ${title}`);
    // The second click of a double click lands on whatever has taken the link's place.
    await cluster.getByRole("button", { name: "Skip" }).hover();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    expect(await page.evaluate(() => localStorage.length)).toBe(0);

    const dots = cluster.locator(".dots:visible");
    const count = await dots.locator("i").count();
    const screens = await call(cluster, async ({ controller, renderRoot }) => {
      const column = renderRoot.querySelector("raft-guide");
      const screens = [];
      while (!controller.state.coursePage) {
        await column?.updateComplete;
        const label = column?.renderRoot.querySelector(".dots")?.ariaLabel;
        screens.push({ label, part: (controller.state.guide?.place?.part ?? Number.NaN) + 1 });
        controller.guide.next();
      }
      return screens;
    });
    expect(screens.map(({ label }) => label)).toEqual(
      Array.from({ length: count - 2 }, (_, at) => `Step ${at + 2} of ${count}`),
    );
    expect([...new Set(screens.map(({ part }) => part))]).toEqual(order);
    await expect(dots).toHaveAttribute("aria-label", `Step ${count} of ${count}`);
    await expect(cluster.locator(".rule li")).toHaveText([...(rule?.lines ?? [])]);
    await expect(cluster.getByRole("link", { name: /In Search of/ })).toHaveAttribute(
      "href",
      /raft\.pdf$/,
    );
    await expect(page).toHaveURL(/#learn\.lesson-1\.rule$/);

    await press(cluster, "Back");
    await expect(dots).toHaveAttribute("aria-label", `Step ${count - 1} of ${count}`);
    await expect(page).not.toHaveURL(/rule$/);
    await page.goBack();
    await press(cluster, "Read all ten rules");
    const lines = CHAPTERS.flatMap((chapter) => chapter.rule?.lines ?? []);
    await expect(cluster.locator(".rule li")).toHaveText(lines);
  });

  await test.step("a repeat keeps its address, and each card has its minutes", async () => {
    await page.goto("./#learn.lesson-1.rule");
    await press(cluster, "Find the broken rule");
    await expect(page).toHaveURL(/lesson-1\.7$/);
    await press(cluster, "Lesson 1 More practice");
    await expect(cluster.locator(".card", { hasText: /about \d+ min/ })).toHaveCount(10);
  });

  await test.step("a long value stays inside the feedback", async () => {
    await page.goto("./#learn.lesson-4.6");
    await cluster.getByLabel("x =").fill("7".repeat(300));
    await press(cluster, "Put");
    const advice = cluster.locator("raft-guide .answer p", { hasText: "777" });
    expect(await advice.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  });

  await test.step("the pages of the course fit a phone with large type, and axe finds no fault", async () => {
    await page.goto(`./#learn.progress_3k__${"110".repeat(7)}`);
    await expect(pages.locator(".card").first()).toContainText("✓ Done");
    expect(await violations(page)).toEqual([]);
    await page.setViewportSize({ width: 360, height: 740 });
    await setFontSize(cluster, 200);
    for (const [address, content] of [
      ["rules", ".rules"],
      ["lessons", ".cards"],
      ["lesson-2.rule", ".single"],
      ["exam", ".themes"],
    ] as const) {
      await page.goto(`./#learn.${address}`);
      await expect(pages.locator(content).first()).toBeVisible();
      await expect(pages.locator(".big"), address).toBeInViewport({ ratio: 0.95 });
      expect(await pages.evaluate((it) => it.scrollWidth - it.clientWidth), address).toBe(0);
    }
    expect(await violations(page)).toEqual([]);
  });
});
