/** The timeline under the stage: the scrubber, and the progress of a long jump. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/timeline.json" with { type: "json" };
import { differsText } from "../../base/text/branches.js";
import { sentence } from "../../base/text/names.js";
import { COMMANDS } from "../../model/commands.js";
import { commandButton } from "../ui/command-button.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";

export class RaftTimeline extends Part {
  static override properties = { reasons: { attribute: false } };
  /** True if the element has a side panel that can explain the causes of a moment. */
  declare reasons: boolean | undefined;

  static override readonly draws = ["branches", "seeking"] as const;

  static override styles = [
    shared,
    css`
      :host {
        /* Time goes from left to right, whatever the language around it. */
        direction: ltr;
        display: grid;
        grid-template-columns: minmax(0, 1fr);
      }
      raft-scrubber,
      raft-chance {
        grid-area: 1 / 1;
        align-self: start;
      }
      /* The progress bar overlays the scrubber, so that the stage keeps its size. */
      .seeking {
        z-index: 1;
        display: flex;
        grid-area: 1 / 1;
        align-items: center;
        place-self: start end;
        gap: 0.5rem;
        margin: 0.25rem;
        padding-inline-start: 0.5rem;
        border-radius: 6px;
        background: var(--_surface);
      }
      .differs {
        margin-block-start: 0.375rem;
        padding-inline-start: 0.5rem;
        border-inline-start: 4px solid var(--_danger);
        font-weight: 650;
      }
      progress {
        width: 6rem;
        accent-color: var(--_accent);
      }
    `,
  ];

  override render() {
    const { controller } = this;
    // Offer the instruments only if there is a side panel, because the search shows its results
    // there.
    const instruments = this.reasons ? controller.instruments : undefined;
    const { seeking, branches } = controller.state;
    const shown = branches?.branches.find(({ id }) => id === branches.shown);
    const differs = shown?.differs_from_us;
    return html`
      <raft-scrubber .controller=${controller}></raft-scrubber>
      ${instruments && html`<raft-chance .controller=${controller}></raft-chance>`}
      ${
        seeking && !seeking.done
          ? html`<div class="seeking">
              <progress
                aria-label=${words.going_there}
                max=${seeking.replayed + seeking.left || 1}
                value=${seeking.replayed}
              ></progress>
              ${commandButton(COMMANDS.cancelSeek, controller)}
            </div>`
          : nothing
      }
      ${differs === undefined ? nothing : html`<p class="differs">${sentence(differsText(differs))}</p>`}
    `;
  }
}
