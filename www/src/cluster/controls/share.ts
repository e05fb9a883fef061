/**
 * The menu “Share”, which saves or shares the run as a link, a file, a picture or embedding code.
 */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { COMMANDS } from "../../model/commands.js";
import type { Controller } from "../../model/controller.js";
import { commandLine, menu } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";

export class RaftShare extends Part {
  static override readonly draws = ["run"] as const;
  static override styles = [shared, menuStyle];

  override render() {
    return html`${menu(words.share, shareLines(this.controller), words.share)}
      <raft-link-field .controller=${this.controller}></raft-link-field>`;
  }
}

export function shareLines(controller: Controller) {
  return html`
      ${controller.state.linkBase === undefined ? nothing : commandLine(COMMANDS.copyLink, controller)}
      <raft-export-dialog .controller=${controller}></raft-export-dialog>
      <hr />
      <raft-embed-dialog .controller=${controller}></raft-embed-dialog>
      <raft-logs-dialog shares .controller=${controller}></raft-logs-dialog>
      <raft-exercise-dialog .controller=${controller}></raft-exercise-dialog>`;
}
