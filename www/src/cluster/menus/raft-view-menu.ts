/** The menu that chooses what the stage shows, and how wide the log entries are. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/menus.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import { COMMANDS } from "../../model/core/commands.js";
import type { Controller } from "../../model/core/controller.js";
import { SIGHTS } from "../../model/core/state.js";
import { commandLine, menu, menuLine } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";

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
