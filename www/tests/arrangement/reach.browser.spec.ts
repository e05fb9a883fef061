/** At every width, each menu is short, opens at what was pressed, and works by keyboard. */
import type { Locator } from "@playwright/test";
import { SUCCESSORS } from "../../src/base/text/scenarios.js";
import { REACH } from "../../src/cluster/stage/menu/placing.js";
import { call, expect, goTo, showAllActions, test } from "../cluster.js";
import { boxOf } from "../looks.js";
import { MENUS, MORE, opener, openMenu } from "../menus.mjs";
import { EVERY_SIZE } from "../wide.js";
import { button, embed } from "./embed.js";

const ITEMS_MAX = 12;

/** Returns the visible controls of a menu, after checking that they are few. */
async function itemsOf(menu: Locator) {
  const items = await menu.locator("button, input, select, a, summary").evaluateAll((all) =>
    all
      .filter((item) => item.checkVisibility())
      .map((item) => ({
        name: (item.ariaLabel ?? item.textContent).trim(),
        scenario: item.matches("button") ? item.getAttribute("value") : null,
        isSubmenu: item.ariaExpanded === "false",
        isFocused: item.matches(":focus"),
      })),
  );
  expect(items.length, items.map(({ name }) => name).join(", ")).toBeLessThanOrEqual(ITEMS_MAX);
  return items;
}

/** Enters and leaves each submenu by keyboard, and returns the items of all levels. */
async function walk(menu: Locator): ReturnType<typeof itemsOf> {
  const { keyboard } = menu.page();
  const items = await itemsOf(menu);
  const all = [...items];
  let here = items.findIndex(({ isFocused }) => isFocused);
  for (const [at, { name, isSubmenu }] of items.entries()) {
    if (isSubmenu) {
      for (; here < at; here += 1) {
        await keyboard.press("ArrowDown");
      }
      await keyboard.press(at % 2 ? "Enter" : "ArrowRight");
      const inner = await walk(menu);
      expect(inner[0]).toMatchObject({ name, isSubmenu: false, isFocused: false });
      await keyboard.press(at % 2 ? "Escape" : "ArrowLeft");
      expect((await itemsOf(menu))[at]).toMatchObject({ name, isSubmenu, isFocused: true });
      all.push(...inner);
    }
  }
  return all;
}

async function distance(one: Locator, other: Locator): Promise<number> {
  const [a, b] = [await boxOf(one), await boxOf(other)];
  return Math.hypot(
    Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width),
    Math.max(0, a.y - b.y - b.height, b.y - a.y - a.height),
  );
}

// A window has a button for each menu, and a phone has one for all. A frame has some of each.
const SIZES = EVERY_SIZE ? (["window", "phone", "frame"] as const) : (["window", "phone"] as const);

for (const [turn, size] of SIZES.entries()) {
  test(`in a ${size}, every menu opens at what was pressed, and shows at most twelve items`, {
    tag: "@wide",
  }, async ({ sharedPage: page }) => {
    const cluster = await embed(page, size, "instruments");
    await page.waitForFunction(() => customElements.get("raft-scenarios") !== undefined);
    const reached: Awaited<ReturnType<typeof walk>> = [];
    for (const opener of await cluster.locator("button.opener").all()) {
      const menu = opener.locator(":scope + [popover]");
      await opener.press("Enter");
      await expect(menu).toBeInViewport({ ratio: 0.99 });
      expect(await distance(opener, menu)).toBeLessThan(8);
      reached.push(...(await walk(menu)));
      await page.keyboard.press("Escape");
      await expect(opener).toBeFocused();
    }
    const names = reached.map(({ name }) => name);
    // Only a page that offers links has “Copy link”.
    expect(
      Object.values(MENUS)
        .flat()
        .filter((name) => !names.includes(name)),
    ).toEqual(["Copy link"]);
    const shipped = await call(cluster, (it) =>
      it.controller.state.shipped.map(({ name }) => name),
    );
    expect(shipped.filter((name) => !reached.some((it) => it.scenario === name))).toEqual(
      shipped.filter((name) => SUCCESSORS.has(name)),
    );

    const menu = cluster.locator("raft-action-menu");
    const subjects = ["replica 1", "replica 2", "replica 4", "link", "client"];
    for (const name of subjects.filter((_, at) => EVERY_SIZE || at % 2 !== turn)) {
      const subject = cluster.locator(`[data-subject^="${name}"]`).first();
      await subject.press("Enter");
      do {
        await expect(menu, name).toBeInViewport({ ratio: 0.99 });
        // Where replicas are in the way, a dotted line leads from the menu to its subject.
        const isNear = (await distance(subject, menu)) <= REACH + 1;
        const end = isNear ? menu : menu.locator(".tether path").first();
        expect(await distance(subject, end), name).toBeLessThanOrEqual(REACH + 1);
        await itemsOf(menu);
      } while (await showAllActions(cluster));
    }
  });
}

test("long lists have pages: a client's 51 replicas, and the results of a search", async ({
  sharedPage: page,
}) => {
  const cluster = await embed(page, "phone", 'scenario="big-cluster"');
  const list = await openMenu(cluster, "Scenario:");
  await list.getByRole("searchbox").fill("clock");
  const found = (await walk(list)).filter(({ scenario }) => scenario);
  await expect(list.getByRole("status")).toHaveText(`${found.length} scenarios`);
  await list.getByRole("searchbox").fill("e");
  expect((await itemsOf(list)).at(-1)?.name).toBe("More");
  await opener(cluster, MORE).click();

  await call(cluster, ({ controller }) => controller.selection.openMenu({ kind: "client", id: 1 }));
  const items = [];
  while (await showAllActions(cluster)) {
    items.push(...(await itemsOf(cluster.locator("raft-action-menu"))));
  }
  expect(items.filter(({ name }) => name.startsWith("Send the next"))).toHaveLength(51);
  await page.keyboard.press("Escape");
  await expect(cluster.getByRole("menuitem", { name: "to R37" })).toBeFocused();
});

test("on a phone, one menu has the speed and the branches", async ({ sharedPage: page }) => {
  const cluster = await embed(page, "phone");

  await test.step("the speed starts at a tenth, and its slider takes the arrow keys inside a menu", async () => {
    expect(await call(cluster, ({ speed }) => speed)).toBe(0.1);
    await (await openMenu(cluster, MORE)).getByRole("slider").press("ArrowRight");
    expect(await call(cluster, ({ speed }) => speed)).toBe(0.2);
  });

  await test.step("two presses show a branch's buttons", async () => {
    await expect(button(await openMenu(cluster, MORE), "Branches")).toHaveCount(0);
    await goTo(cluster, 285_000);
    await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
    await button(await openMenu(cluster, MORE), "Branches").click();
    await expect(cluster.getByRole("treeitem", { selected: true })).toBeFocused();
    await expect(button(cluster, "Rename")).toBeInViewport();
  });
});
