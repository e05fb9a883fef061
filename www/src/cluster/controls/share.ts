/**
 * The menu “Share”, which saves or shares the run as a link, a file, a picture or embedding code.
 */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import { COMMANDS } from "../../model/core/commands.js";
import type { Controller } from "../../model/core/controller.js";
import { LAYOUTS } from "../../model/core/state.js";
import { commandLine, menu, menuLine } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { PICTURE_FORMATS, type PictureFormat, savePicture } from "./save-picture.js";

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
      <raft-logs-dialog shares .controller=${controller}></raft-logs-dialog>
      <raft-exercise-dialog .controller=${controller}></raft-exercise-dialog>
      <hr />
      ${pictureLines(controller, "stage")} ${pictureLines(controller, "logs")}`;
}

function pictureLines(controller: Controller, subject: "stage" | "logs") {
  const disabled = subject === "stage" && ![...LAYOUTS, "both"].includes(controller.state.sight);
  const save = async (format: PictureFormat) => {
    const still = controller.sharing.picture(subject);
    if (still) {
      controller.say(await savePicture(still, `raftarium-${subject}`, format));
    }
  };
  const label = subject === "stage" ? words.save_picture : words.save_logs;
  return PICTURE_FORMATS.map((format) =>
    menuLine(say(label, { format }), () => void save(format), { disabled }),
  );
}
