/** The timeline under the stage: the scrubber, ways to go to what matters, and the tree of branches. */
import { css, html, nothing } from "lit";
import lab from "../../../src/text/en/instruments.json" with { type: "json" };
import words from "../../../src/text/en/timeline.json" with { type: "json" };
import type { MarkKind } from "../../pkg/raftarium.js";
import { COMMANDS, type Command } from "../core/commands.js";
import { differsText, MARK_KINDS } from "../text/branches.js";
import { sentenceCase } from "../text/names.js";
import { commandButton } from "../ui/command-button.js";
import { nextMarkIcon, previousMarkIcon, wholeIcon, zoomInIcon, zoomOutIcon } from "../ui/icons.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/shared.css.js";

export class RaftTimeline extends Part {
  static override properties = { reasons: { attribute: false }, share: { attribute: false } };
  /** Whether there is a panel for what led to a moment. */
  declare reasons: boolean | undefined;
  /** Whether there is no other place for links and files. */
  declare share: boolean | undefined;

  static override readonly draws = [
    "branches",
    "markKind",
    "span",
    "seeking",
    "inspected",
    "run",
  ] as const;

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
      .tools,
      .differs {
        margin-block-start: 0.375rem;
      }
      .tools {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 0.25rem 0.625rem;
      }
      .group {
        display: flex;
        gap: 0.25rem;
      }
      .differs {
        padding-inline-start: 0.5rem;
        border-inline-start: 4px solid var(--_danger);
        font-weight: 650;
      }
      .share {
        margin-inline-start: auto;
      }
      progress {
        width: 6rem;
        accent-color: var(--_accent);
      }
    `,
  ];

  override render() {
    const { controller } = this;
    // The search shows its results in the side panel, as “Why?” does.
    const instruments = this.reasons ? controller.instruments : undefined;
    const { markKind, seeking, span, branches } = controller.state;
    const shown = branches?.branches.find(({ id }) => id === branches.shown);
    // Beside the marks it asks about the last mark, whether or not an entry waits.
    const why = { ...COMMANDS.why, run: () => controller.askWhyNow() };
    const differs = shown?.differs_from_us;
    const button = (command: Command, icon: unknown) =>
      commandButton(command, controller, { icon, named: false });
    return html`
      <raft-scrubber .controller=${controller}></raft-scrubber>
      ${instruments && html`<raft-chance .controller=${controller}></raft-chance>`}
      <div class="tools">
        <div class="group" role="group" aria-label=${words.go_to}>
          ${button(COMMANDS.previousMark, previousMarkIcon)}
          <label>
            <span class="unseen">${words.go_to_next_or_previous}</span>
            <select @change=${this.#choose}>
              ${Object.entries(MARK_KINDS).map(
                ([kind, name]) =>
                  html`<option value=${kind} ?selected=${kind === markKind}>${sentenceCase(name)}</option>`,
              )}
            </select>
          </label>
          ${button(COMMANDS.nextMark, nextMarkIcon)}
          ${this.reasons ? commandButton(why, controller) : nothing}
        </div>
        ${instruments && html`<button title=${lab.since_when_certain} @click=${() => instruments.search("certainty")}>${lab.since_when}</button>`}
        <div class="group" role="group" aria-label=${words.zoom}>
          ${button(COMMANDS.zoomOut, zoomOutIcon)} ${button(COMMANDS.zoomIn, zoomInIcon)}
          ${span ? button(COMMANDS.zoomOff, wholeIcon) : nothing}
        </div>
        ${
          seeking && !seeking.done
            ? html`<div class="group">
                <progress
                  aria-label=${words.going_there}
                  max=${seeking.replayed + seeking.left || 1}
                  value=${seeking.replayed}
                ></progress>
                ${commandButton(COMMANDS.cancelSeek, controller)}
              </div>`
            : nothing
        }
        ${this.share ? html`<raft-share class="share" .controller=${controller}></raft-share>` : nothing}
      </div>
      ${differs === undefined ? nothing : html`<p class="differs">${sentenceCase(differsText(differs))}.</p>`}
    `;
  }

  #choose(event: Event) {
    this.controller.time.markKind = (event.target as HTMLSelectElement).value as MarkKind;
  }
}
