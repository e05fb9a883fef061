/** The menu that chooses what the stage shows, and how wide the log entries are. */
import { html, nothing } from "lit";
import words from "../../../src/text/en/menus.json" with { type: "json" };
import { COMMANDS } from "../core/commands.js";
import type { Controller } from "../core/controller.js";
import { SIGHTS } from "../core/state.js";
import { say } from "../text/say.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/shared.css.js";
import { menuStyle } from "./menu.css.js";
import { commandLine, menu, menuLine } from "./menu.js";

export class RaftViewMenu extends Part {
  static override readonly draws = ["sight", "logs"] as const;
  static override styles = [shared, menuStyle];

  override render() {
    const label = say(words.view, { sight: words.sights[this.controller.state.sight] });
    return menu(label, viewLines(this.controller), words.view_short);
  }
}

export function viewLines(controller: Controller) {
  const shown = controller.state.sight;
  const sights = SIGHTS.filter((sight) => controller.offers(sight)).map((sight) =>
    menuLine(words.sights[sight], () => controller.showAs(sight), {
      about: words.sights_about[sight],
      chosen: sight === shown,
    }),
  );
  const logs = [COMMANDS.widerEntries, COMMANDS.narrowerEntries, COMMANDS.pinLogs].map((command) =>
    commandLine(command, controller, { repeats: true }),
  );
  return html`${sights}${shown === "ring" || shown === "both" ? html`<hr />${logs}` : nothing}`;
}
