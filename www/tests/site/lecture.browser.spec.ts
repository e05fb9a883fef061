/** The keys of a lecturer, and the way back to her work. */
import type { Locator } from "@playwright/test";
import { call, expect, goTo, openElected, test, view } from "../cluster.js";
import { boxOf, overlap } from "../looks.js";

test("the laboratory takes a lecturer's keys", async ({ page }) => {
  const cluster = await openElected(page);
  const actions = () =>
    call(cluster, (element) => element.simulation?.recording().interventions?.length ?? 0);
  const put = cluster.getByRole("button", { name: "Put", exact: true });

  await test.step("after a mouse click, Space pauses, a clicker steps, and Ctrl+Z undoes", async () => {
    const events = async () => (await view(cluster)).events;
    await put.click();
    await call(cluster, (element) => element.controller.play());
    const made = await actions();
    await page.keyboard.press("Space");
    await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
    expect(await actions()).toBe(made);

    const paused = await events();
    await page.keyboard.press("PageDown");
    await expect.poll(events).toBeGreaterThan(paused);
    await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
    const stepped = await events();
    await page.keyboard.press("PageUp");
    await expect.poll(events).toBeLessThan(stepped);

    await cluster.getByLabel("key", { exact: true }).press("Control+z");
    expect(await actions()).toBe(made);
    await put.press("Control+z");
    expect(await actions()).toBe(0);

    // A button that the keyboard has focused keeps the space bar.
    for (const key of ["Tab", "Shift+Tab", "Space"]) {
      await page.keyboard.press(key);
    }
    await expect.poll(actions).toBe(made);
    await cluster.getByRole("button", { name: "Undo", exact: true }).click();
    expect(await actions()).toBe(0);

    await put.click();
    await page.getByRole("link", { name: "Learn", exact: true }).click();
    await expect(page).toHaveURL(/#learn/);
    await page.goBack();
    await expect(page).toHaveURL(/#run\./);
    await expect.poll(actions).toBe(made);
  });

  const explain = cluster.getByRole("button", { name: "Explain", exact: true });

  await test.step("the narrator's switch keeps its place while “Explain” is open", async () => {
    const narrator = cluster.getByRole("checkbox", { name: "Narrate" });
    await call(cluster, ({ controller }) => controller.selection.closePanel());
    await expect(explain).toHaveAttribute("aria-expanded", "false");
    const place = await boxOf(narrator);
    await explain.click();
    await expect(explain).toHaveAttribute("aria-expanded", "true");
    expect(await boxOf(narrator)).toEqual(place);
    const panel = await boxOf(cluster.locator("raft-side-panel"));
    expect(overlap(panel, await boxOf(cluster.locator(".time")))).toBe(false);
  });

  await test.step("the form says how to leave a put at a cut-off leader, and hides no answer", async () => {
    const hint = cluster.locator("raft-client-form .minority", { hasText: "R2" });
    const answer = cluster.locator("raft-client-form output");
    await goTo(cluster, 900_000);
    await cluster.getByRole("button", { name: "Cut off R2" }).click();
    await expect(hint).toBeVisible();
    await expect(answer).toBeVisible();
    await put.click();
    await goTo(cluster, 4_000_000);
    await expect(answer).toContainText("Saved");
    await expect(answer).toBeVisible();
    await explain.click();
    await expect(hint).toBeVisible();
    await expect(answer).toBeVisible();
  });

  await test.step("shortcuts work on a Russian layout, and where they need Option or AltGr", async () => {
    await call(cluster, (element) => element.open("first-election"));
    await goTo(cluster, 500_000);
    await put.click();
    // On a German layout, this key is Y.
    await put.dispatchEvent("keydown", { key: "y", code: "KeyZ", ctrlKey: true });
    expect(await actions()).toBeGreaterThan(0);
    await put.dispatchEvent("keydown", { key: "я", code: "KeyZ", ctrlKey: true });
    expect(await actions()).toBe(0);
    const { events } = await view(cluster);
    await put.dispatchEvent("keydown", { key: "ю", code: "Period" });
    await expect.poll(async () => (await view(cluster)).events).toBe(events + 1);
    await cluster.locator("raft-stage").dispatchEvent("keydown", { key: "р", code: "KeyH" });
    expect(await actions()).toBe(1);

    const isTaken = (on: Locator, init: Record<string, string | boolean>) =>
      on.evaluate((element, init) => {
        const flags = { bubbles: true, composed: true, cancelable: true };
        return !element.dispatchEvent(new KeyboardEvent("keydown", { ...init, ...flags }));
      }, init);
    for (const on of [
      put,
      cluster.locator("raft-stage"),
      cluster.locator(".slider[role=slider]"),
    ]) {
      expect(await isTaken(on, { key: "[", code: "Digit5", altKey: true })).toBe(true);
      expect(await isTaken(on, { key: "]", code: "Digit9", altKey: true, ctrlKey: true })).toBe(
        true,
      );
      // These are the browser's Back, its address bar, and Vim's Escape.
      expect(await isTaken(on, { key: "[", code: "Digit5", altKey: true, metaKey: true })).toBe(
        false,
      );
      expect(await isTaken(on, { key: "d", code: "KeyD", altKey: true })).toBe(false);
      expect(await isTaken(on, { key: "[", code: "BracketLeft", ctrlKey: true })).toBe(false);
    }
  });
});

test("a clicker leads from the opening of lesson 1 to its rule, and back", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("#learn.lesson-1");
  await expect(async () => {
    await page.keyboard.press("PageDown");
    const kind = await call(
      page.locator("raft-cluster"),
      (element) => element.controller.state.coursePage?.kind,
    );
    expect(kind).toBe("end");
  }).toPass({ intervals: [50] });
  await expect(page.locator("raft-lessons .back")).toBeVisible();
  await page.keyboard.press("PageUp");
  await expect(page.locator("raft-guide .big")).toBeVisible();
});
