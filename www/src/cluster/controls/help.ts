/** The help popover, which lists the available actions and the keyboard shortcuts. */
import { css, html } from "lit";
import words from "../../../../src/text/en/help.json" with { type: "json" };
import { COMMANDS, keyName, MOVES } from "../../model/core/commands.js";
import { dialogHeader } from "../ui/dialog.js";
import { PANELS_KEY } from "../ui/keys.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { shared } from "../ui/styles/shared.css.js";

const KEYS: readonly { keys: readonly string[]; help(): string }[] = [
  ...MOVES,
  { keys: [PANELS_KEY], help: () => words.to_the_panels },
  // If a command has several keys, list only the first.
  ...Object.values(COMMANDS)
    .filter(({ keys }) => keys.length > 0)
    .map(({ keys, help }) => ({ keys: keys.slice(0, 1), help })),
];

export class RaftHelp extends Part {
  static override readonly draws = ["helpShown"] as const;

  static override styles = [
    shared,
    dialog,
    css`
      [popover] {
        width: min(34rem, calc(100vw - 2rem));
        box-shadow: 0 12px 40px rgb(0 0 0 / 30%);
      }
      dl {
        display: grid;
        grid-template-columns: max-content 1fr;
        gap: 0.25rem 1rem;
        margin-block: 0.5rem 1rem;
      }
      kbd {
        display: inline-block;
        min-width: 1.5rem;
        padding: 0 0.375rem;
        border: 1px solid var(--_edge);
        border-radius: 4px;
        font-family: var(--_mono);
        font-size: 0.8125rem;
        text-align: center;
      }
      p + p {
        margin-block-start: 0.5rem;
      }
    `,
  ];

  override updated(): void {
    const { helpShown } = this.controller.state;
    const popover = this.renderRoot.querySelector<HTMLElement>("[popover]");
    if (popover && helpShown !== popover.matches(":popover-open")) {
      popover.togglePopover(helpShown);
      // Avoid `autofocus`, because browsers warn about it in a cross-origin frame.
      if (helpShown) {
        popover.querySelector("button")?.focus();
      }
    }
  }

  override render() {
    return html`<div popover role="dialog" aria-labelledby="title" @toggle=${this.#toggled}>
      ${dialogHeader(words.what_you_can_do, words.close_the_help, () => this.controller.showHelp(false))}
      <p>
        ${words.click}
      </p>
      <p>
        ${words.actions}
      </p>
      <p>
        ${words.keys}
      </p>
      <dl>
        ${KEYS.map(
          ({ keys, help }) => html`<dt>${keys.map((key) => html`<kbd>${keyName(key)}</kbd> `)}</dt>
            <dd>${help()}</dd>`,
        )}
      </dl>
      <p class="muted">
        ${words.seed}
      </p>
    </div>`;
  }

  /** Updates the state when the popover toggles, since the browser can also close it by itself. */
  #toggled({ newState }: ToggleEvent) {
    this.controller.showHelp(newState === "open");
  }
}
