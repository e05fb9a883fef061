/** The menu that chooses what the stage shows, and how wide the log entries are. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/menus.json" with { type: "json" };
import panels from "../../../../src/text/en/panels.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import { COMMANDS } from "../../model/commands.js";
import type { Controller } from "../../model/controller.js";
import { regionsOf } from "../../model/describe/regions.js";
import { STAGE_MODES } from "../../model/state/state.js";
import { commandLine, isMenuOpen, menu, menuLine, submenu } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";

export class RaftViewMenu extends Part {
  static override readonly draws = ["stageMode", "logs"] as const;
  static override properties = { tabbed: { attribute: false } };
  static override styles = [shared, menuStyle];
  /** True if the element has the side panel, which shows the table. */
  declare tabbed: boolean;

  override render() {
    const label = say(words.view, { sight: words.sights[this.controller.state.stageMode] });
    return menu(label, viewLines(this, this.tabbed), words.view_short);
  }
}

export function viewLines(part: Part, tabbed: boolean) {
  const { controller } = part;
  const shown = controller.state.stageMode;
  // Finding the regions reads all actions of the run, which a closed menu can spare.
  const offersRegions = shown === "regions" || (isMenuOpen(part) && hasRegions(controller));
  const modes = STAGE_MODES.filter((stageMode) =>
    stageMode === "regions" ? offersRegions : controller.offers(stageMode),
  ).map((stageMode) =>
    menuLine(words.sights[stageMode], () => controller.showAs(stageMode), {
      about: words.sights_about[stageMode],
      chosen: stageMode === shown,
    }),
  );
  const logs = [COMMANDS.widerEntries, COMMANDS.narrowerEntries, COMMANDS.pinLogs].map((command) =>
    commandLine(command, controller, { repeats: true }),
  );
  const hasLogs = shown === "ring" || shown === "both";
  return html`${modes}
    ${tabbed || hasLogs ? html`<hr />` : nothing}
    ${tabbed ? tableLine(controller) : nothing}
    ${hasLogs ? submenu(words.entries, logs) : nothing}`;
}

export function tableLine(controller: Controller) {
  return menuLine(panels.table, () => controller.selection.showTab("table"), {
    about: words.table_about,
  });
}

function hasRegions({ run, frame }: Controller): boolean {
  return run !== undefined && frame !== undefined && regionsOf(run, frame.view).groups.length > 1;
}
