// Uses the laboratory's controls that are behind a menu. The page tests, `tests/embeds` and the benches share it.

/** @typedef {import("@playwright/test").Locator | import("@playwright/test").Page | import("@playwright/test").Frame} Scope */

/** The lines of each menu, by the start of the name of the button that opens it. */
export const MENUS = {
  "View:": [
    "Ring",
    "Logs",
    "Disks",
    "Regions",
    "Both",
    "Space-time",
    "Clients",
    "Plots",
    "Compare",
    "Wider entries",
    "Narrower entries",
    "Pin the logs",
  ],
  Share: ["Copy link", "Save the run as a file", "Export", "Embed", "Make an exercise"],
  Tools: [
    "Break it from here",
    "Can this happen?",
    "Since when?",
    "Properties",
    "Break a rule",
    "Settings",
    "Table",
    "Legend",
    "Explain the latest event",
    "Help",
  ],
  "Go to": [
    ...["election", "commit", "fault", "broken property", "message"].flatMap((mark) => [
      `To the previous ${mark}`,
      `To the next ${mark}`,
    ]),
    "Next event, skipping clock ticks",
    "Zoom in",
    "Zoom out",
    "The whole run",
  ],
  "Stories:": ["Start again", "Open file", "New seed"],
};

/**
 * Returns the button that opens a menu.
 *
 * @param {Scope} within
 * @param {string} menu a key of `MENUS`
 */
export function opener(within, menu) {
  // Finding it by role would compute the name of every button in the page, at each use.
  const named = menu === "Stories:" ? `[aria-label^="${menu}"]` : `:not([aria-label])`;
  return within.locator(`button.opener${named}`, menu === "Stories:" ? {} : { hasText: menu });
}

/**
 * Opens a menu unless it is open, and returns its list.
 *
 * @param {Scope} within
 * @param {string} menu a key of `MENUS`
 */
export async function openMenu(within, menu) {
  const button = opener(within, menu);
  const list = button.locator(":scope + [popover]");
  await button.waitFor();
  if (!(await list.isVisible())) {
    await button.click();
  }
  return list;
}

/**
 * Presses a line of a menu, which takes two clicks. A menu that stays open for repeated use is closed.
 *
 * @param {Scope} within
 * @param {string} name a line in `MENUS`
 */
export async function use(within, name) {
  const [menu] = Object.entries(MENUS).find(([, lines]) => lines.includes(name)) ?? [];
  if (menu === undefined) {
    throw new Error(`No menu has the line “${name}”.`);
  }
  const list = await openMenu(within, menu);
  await list.getByRole("button", { name, exact: true }).click();
  // The dialogs of “Share” are inside its list.
  if (menu !== "Share" && (await list.isVisible())) {
    await opener(within, menu).click();
  }
}

/** @type {Record<string, string>} The lines under “Tools” that are not named like the tab that they open. */
const OPENED_BY = { Search: "Can this happen?", Rules: "Properties" };

/**
 * Shows a panel: by its tab if it has one, else by the menu “Tools”.
 *
 * @param {Scope} within
 * @param {string} name the name of the tab
 */
export async function showTab(within, name) {
  await opener(within, "Tools").waitFor();
  const tab = within.getByRole("tab", { name, exact: true });
  await ((await tab.count()) > 0 ? tab.click() : use(within, OPENED_BY[name] ?? name));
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
  await showTab(within, "Story");
}

/**
 * Opens a shipped story from the list.
 *
 * @param {Scope} within
 * @param {string} name its name in links, such as `figure-8`
 */
export async function openStory(within, name) {
  const list = await openMenu(within, "Stories:");
  await list.locator(`button[value="${name}"]`).click();
}
