/** A line above the stage that summarises the cluster's current situation. */
import { html, nothing } from "lit";
import { situationOf } from "../text/situation.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/shared.css.js";

export class RaftSituation extends Part {
  static override readonly draws = ["frame"] as const;

  static override styles = shared;

  override render() {
    const { frame } = this.controller.state;
    if (!frame) {
      return nothing;
    }
    const { first, more } = situationOf(frame.view);
    return html`<p><b>${first}</b> ${more}</p>`;
  }
}
