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
  Share: [
    "Copy link",
    "Save the run as a file",
    "Export",
    "Embed",
    "Make an exercise",
    ...["SVG", "PNG"].flatMap((format) => [`Save picture (${format})`, `Save logs (${format})`]),
  ],
  Tools: [
    "Split the network",
    "Heal all links",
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
  "Time:": [
    ...["election", "commit", "fault", "broken property", "message"].flatMap((mark) => [
      `To the previous ${mark}`,
      `To the next ${mark}`,
    ]),
    "One event",
    "Next event, skipping clock ticks",
    "Zoom in",
    "Zoom out",
    "The whole run",
  ],
  "Scenario:": ["Start again", "Open file", "New seed"],
};

/** The menu “…”, which holds the lines of the menus for whose buttons there is no room. */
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
    await list.press("Escape");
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
  await openPanel(within);
  const tab = within.getByRole("tab", { name, exact: true });
  await ((await tab.count()) > 0 ? tab.click() : use(within, OPENED_BY[name] ?? name));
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
      : (await openMenu(within, MORE)).getByRole("button", { name: "Story", exact: true });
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
  await showTab(within, "Story");
}

/**
 * Opens a shipped scenario from the list.
 *
 * @param {Scope} within
 * @param {string} name its name in links, such as `figure-8`
 */
export async function pickScenario(within, name) {
  const list = await openMenu(within, "Scenario:");
  // On a phone, the list of scenarios opens from a line of “…”.
  await openMenu(within, "Scenario:");
  await list.locator(`button[value="${name}"]`).click();
}

/**
 * Opens the list “How do I…?”.
 *
 * @param {Scope} within
 */
export async function openHow(within) {
  await opener(within, MORE).or(opener(within, "Share")).waitFor();
  const around = (await opener(within, MORE).isVisible()) ? await openMenu(within, MORE) : within;
  await around.getByRole("button", { name: "How do I…?" }).click();
}
