// Uses the laboratory's controls that are behind a menu. The page tests, `tests/embeds` and the benches share it.

/** @typedef {import("@playwright/test").Locator | import("@playwright/test").Page | import("@playwright/test").Frame} Scope */

/** The lines of the submenus within `MENUS`, by the name of the line that opens them. */
const SUBMENUS = {
  "Log entries": ["Wider entries", "Narrower entries", "Pin the logs"],
  "Go to an event": ["election", "commit", "fault", "broken property", "message"].flatMap(
    (mark) => [`To the previous ${mark}`, `To the next ${mark}`],
  ),
};

/** The lines of each menu, by the start of the name of the button that opens it. */
export const MENUS = {
  "View:": [
    "Ring",
    "Logs",
    "Disks",
    "Both",
    "Space-time",
    "Clients",
    "Plots",
    "Compare",
    "Table",
    ...SUBMENUS["Log entries"],
  ],
  Share: ["Copy link", "Export", "Embed", "Make an exercise"],
  Tools: ["Partition the network", "Heal all links", "Search", "Properties", "Settings"],
  "Time:": [
    ...SUBMENUS["Go to an event"],
    "Next event, skipping clock ticks",
    "One event",
    "Zoom in",
    "Zoom out",
    "The whole run",
  ],
  "Scenario:": ["Open file", "New seed"],
};

/** The menu “…”, which has submenus for the menus for whose buttons there is no room. */
export const MORE = "More controls";

/**
 * Returns the button that opens a menu.
 *
 * @param {Scope} within
 * @param {string} menu a key of `MENUS`
 */
export function opener(within, menu) {
  // Finding it by role would compute the name of every button in the page, at each use.
  return within.locator(`button.opener[aria-label^="${menu}"]`);
}

/**
 * Opens a menu unless it is open, and returns its list. That is the list of “…” if the menu has no button.
 *
 * @param {Scope} within
 * @param {string} menu a key of `MENUS`
 */
export async function openMenu(within, menu) {
  await opener(within, MORE).or(opener(within, "Share")).waitFor();
  const button = opener(within, (await opener(within, menu).isVisible()) ? menu : MORE);
  const list = button.locator(":scope + [popover]");
  // A dialog that is still open hides its menu.
  if (await list.getByRole("dialog").isVisible()) {
    await list.getByRole("dialog").press("Escape");
  }
  if (!(await list.isVisible())) {
    await button.click();
  }
  const back = list.locator("[aria-expanded=true]:visible");
  while ((await back.count()) > 0) {
    await back.click();
  }
  const submenu = list.locator(`.submenu > button[aria-label^="${menu.replace(":", "")}"]`);
  if (await submenu.isVisible()) {
    await submenu.click();
  }
  return list;
}

/**
 * Presses a line of a menu. A menu that stays open for repeated use is closed.
 *
 * @param {Scope} within
 * @param {string} name a line in `MENUS`, “Start again” or “Help”
 */
export async function use(within, name) {
  if (name === "Start again" || name === "Help") {
    await opener(within, MORE).or(opener(within, "Share")).waitFor();
    const isFolded = await opener(within, MORE).isVisible();
    const around = isFolded ? await openMenu(within, MORE) : within.locator(".top, .requests");
    return around.getByRole("button", { name, exact: true }).click();
  }
  const [menu] = Object.entries(MENUS).find(([, lines]) => lines.includes(name)) ?? [];
  if (menu === undefined) {
    throw new Error(`No menu has the line “${name}”.`);
  }
  const list = await openMenu(within, menu);
  const [submenu] = Object.entries(SUBMENUS).find(([, lines]) => lines.includes(name)) ?? [];
  if (submenu !== undefined) {
    await list.getByRole("button", { name: submenu }).click();
  }
  await list.getByRole("button", { name, exact: true }).click();
  // The dialogs of “Share” are inside its list.
  while (menu !== "Share" && (await list.isVisible())) {
    await list.press("Escape");
  }
}

/**
 * Shows a panel: by its tab if it has one, else by its line in a menu.
 *
 * @param {Scope} within
 * @param {string} name the name of the tab
 */
export async function showTab(within, name) {
  await openPanel(within);
  const tab = within.getByRole("tab", { name, exact: true });
  await ((await tab.count()) > 0 ? tab.click() : use(within, name));
}

/**
 * Opens the side panel unless it is open.
 *
 * @param {Scope} within
 */
export async function openPanel(within) {
  await opener(within, MORE).or(opener(within, "Share")).waitFor();
  if ((await within.locator("[data-panel=closed]").count()) > 0) {
    const explain = within.locator("button.explain");
    const button = (await explain.isVisible())
      ? explain
      : (await openMenu(within, MORE)).getByRole("button", { name: "Explain", exact: true });
    await button.click();
  }
}

/**
 * Sets the time after which a search gives up to its maximum, so that no search ends for lack of time.
 *
 * @param {Scope} within
 */
export async function allowLongSearches(within) {
  await showTab(within, "Search");
  const choices = within.getByText("Which faults, how many, how long");
  await choices.click();
  await within.getByLabel("Give up after, s").fill("600");
  await choices.click();
  await showTab(within, "Narration");
}

/**
 * Opens a shipped scenario from the list.
 *
 * @param {Scope} within
 * @param {string} name its name in links, such as `figure-8`
 */
export async function pickScenario(within, name) {
  const list = await openMenu(within, "Scenario:");
  await list.getByRole("searchbox").fill(name);
  await list.locator(`button[value="${name}"]`).click();
}

/**
 * Opens the help at a topic.
 *
 * @param {Scope} within
 * @param {string} topic
 */
export async function openHelp(within, topic) {
  await use(within, "Help");
  await within.getByRole("tab", { name: topic }).click();
}

/**
 * Saves a file with the dialog “Export”.
 *
 * @param {Scope} within
 * @param {"run" | "scenario" | "stage" | "logs" | "events"} content
 * @param {string} [format]
 */
export async function exportAs(within, content, format) {
  await use(within, "Export");
  const dialog = within.getByRole("dialog", { name: "Export" });
  await dialog.getByLabel("Content").selectOption(content);
  if (format) {
    await dialog.getByLabel("Format").selectOption(format);
  }
  await dialog.getByRole("button", { name: "Save the file" }).click();
}

/**
 * Starts a search for faults that break a property.
 *
 * @param {Scope} within
 */
export async function breakIt(within) {
  await (await openSearch(within, "Break it")).getByText("Search from here").click();
}

/**
 * Asks since when the latest failure was certain.
 *
 * @param {Scope} within
 */
export async function askSinceWhen(within) {
  await (await openSearch(within, "Since when?")).locator(".lines button").first().click();
}

async function openSearch(/** @type {Scope} */ within, /** @type {string} */ mode) {
  await showTab(within, "Search");
  const search = within.locator("raft-search");
  await search.getByRole("button", { name: mode, exact: true }).click();
  return search;
}
