/** Every control is at most two presses away at every width, also by keyboard. */
import type { Page } from "@playwright/test";
import { call, expect, goTo, replica, test } from "../cluster.js";
import { boxOf, overlap } from "../looks.js";
import { MENUS, MORE, openHow, openMenu } from "../menus.mjs";
import { button, embed } from "./embed.js";

/** The starts of the controls' names. Only a page that offers links has “Copy link”. */
const CONTROLS = [
  ...Object.values(MENUS)
    .flat()
    .filter((name) => name !== "Copy link"),
  ...["Scenario:", "How do I…?", "Story", "Why?", "Events"],
  ...["Put", "Get", "Step back", "Play", "Step forward", "Speed", "Virtual time"],
];

/** Presses a key until the focus returns to a control, and returns the names that it has passed. */
async function visit(page: Page, key: string): Promise<string[]> {
  const names: string[] = [];
  for (;;) {
    await page.keyboard.press(key);
    const name = await page.evaluate(() => {
      let focused = document.activeElement;
      while (focused?.shadowRoot?.activeElement) {
        focused = focused.shadowRoot.activeElement;
      }
      const label = (focused as HTMLInputElement).labels?.[0] ?? focused;
      return (focused?.ariaLabel ?? label?.textContent ?? "").trim();
    });
    if (names.includes(name)) {
      return names;
    }
    names.push(name);
  }
}

for (const size of ["window", "frame", "phone"] as const) {
  test(`in a ${size}, the keyboard reaches every control after at most one other`, async ({
    page,
  }) => {
    const cluster = await embed(page, size, "instruments");
    const inView = await visit(page, "Tab");
    const reached = [...inView];
    for (const name of inView.filter((name) =>
      /^(View:|Tools|Share|Time:|More controls|Scenario:|Explain$)/.test(name),
    )) {
      await cluster.getByRole("button", { name, exact: true }).press("Enter");
      if (name.startsWith("Scenario:")) {
        await expect(cluster.getByRole("searchbox")).toBeFocused();
        await page.keyboard.type("fifty-one");
        reached.push(...(await visit(page, "Tab")));
      } else {
        reached.push(...(await visit(page, name === "Explain" ? "ArrowRight" : "ArrowDown")));
      }
      await page.keyboard.press("Escape");
    }
    expect(CONTROLS.filter((start) => !reached.some((name) => name.startsWith(start)))).toEqual([]);
  });
}

for (const size of ["window", "frame"] as const) {
  test(`in a ${size}, no menu covers a replica`, async ({ page }) => {
    const cluster = await embed(page, size);
    const discs = await Promise.all([1, 2, 3, 4, 5].map((id) => boxOf(replica(cluster, id))));
    for (const name of Object.keys(MENUS)) {
      const list = await boxOf(await openMenu(cluster, name));
      expect(
        discs.filter((disc) => overlap(disc, list)),
        name,
      ).toEqual([]);
      await page.keyboard.press("Escape");
    }
  });
}

test("on a phone, two presses show the scenarios, the seed, “How do I…?” or a branch's buttons", async ({
  page,
}) => {
  const cluster = await embed(page, "phone");
  await button(await openMenu(cluster, MORE), /^Scenario:/).click();
  await expect(cluster.locator("raft-scenarios button").first()).toBeInViewport();
  await expect(cluster.getByRole("textbox", { name: "Seed" })).toBeInViewport();
  await page.keyboard.press("Escape");
  await openHow(cluster);
  await expect(button(cluster, /^Crash the leader/)).toBeInViewport();
  await expect(cluster.getByText("are in the menu “…”")).toBeVisible();
  await page.keyboard.press("Escape");

  await expect(button(await openMenu(cluster, MORE), "Branches")).toHaveCount(0);
  await goTo(cluster, 285_000);
  await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
  await button(await openMenu(cluster, MORE), "Branches").click();
  await expect(cluster.getByRole("treeitem", { selected: true })).toBeFocused();
  await expect(button(cluster, "Rename")).toBeInViewport();
});

test("the speed starts at a tenth, and its slider takes the arrow keys inside a menu", async ({
  page,
}) => {
  const cluster = await embed(page, "window");
  expect(await call(cluster, ({ speed }) => speed)).toBe(0.1);
  await (await openMenu(cluster, "Time:")).getByRole("slider").press("ArrowRight");
  expect(await call(cluster, ({ speed }) => speed)).toBe(0.2);
});
