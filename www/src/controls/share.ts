/**
 * The menu “Share”, which saves or shares the run as a link, a file, an export or embedding code.
 */
import { html, nothing } from "lit";
import words from "../../../src/text/en/controls.json" with { type: "json" };
import { COMMANDS } from "../core/commands.js";
import type { Controller } from "../core/controller.js";
import { menuStyle } from "../menus/menu.css.js";
import { commandLine, menu } from "../menus/menu.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/shared.css.js";

export class RaftShare extends Part {
  static override readonly draws = ["run", "sight"] as const;
  static override styles = [shared, menuStyle];

  override render() {
    return html`${menu(words.share, shareLines(this.controller), words.share)}
      <raft-link-field .controller=${this.controller}></raft-link-field>`;
  }
}

export function shareLines(controller: Controller) {
  return html`
      ${controller.sharing.base === undefined ? nothing : commandLine(COMMANDS.copyLink, controller)}
      ${commandLine(COMMANDS.save, controller)}
      <raft-export-dialog .controller=${controller}></raft-export-dialog>
      <hr />
      <raft-embed-dialog .controller=${controller}></raft-embed-dialog>
      <raft-exercise-dialog .controller=${controller}></raft-exercise-dialog>`;
}
