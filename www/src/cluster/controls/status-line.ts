/** The status line, which shows a passing message or names the event of a single step. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { space } from "../../base/text/spacing.js";
import { startStatuses } from "../../model/core/presenter.js";
import type { State } from "../../model/core/state.js";
import { scrollable } from "../ui/scrollable.js";

/** Renders the line. A figure without controls mentions neither its moment nor the button “Play”. */
export function statusLine({ status, quietStatus, stepped }: State, hasControls: boolean) {
  const isAboutPlayback = status === quietStatus || startStatuses().includes(status);
  const text = isAboutPlayback && !hasControls ? "" : status;
  const label =
    text && stepped
      ? html`<b>${stepped === "back" ? words.undone : words.just_now}</b>${space()}`
      : nothing;
  // An empty line stays in the page, because screen readers ignore a live region that is new.
  return html`<p class="status" role="status" tabindex="-1" ?data-quiet=${text === "" || text === quietStatus} ${scrollable()}>${label}${text}</p>`;
}
