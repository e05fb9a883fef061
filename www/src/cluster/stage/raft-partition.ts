/** The buttons that partition off the selected replicas, and that heal cut or clogged links. */
import { css, html, nothing } from "lit";
import actions from "../../../../src/text/en/actions.json" with { type: "json" };
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import { partitionItem } from "../../base/text/action-menus.js";
import { COMMANDS } from "../../model/commands.js";
import type { State } from "../../model/state/state.js";
import { commandButton } from "../ui/command-button.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";

export class RaftPartition extends Part {
  static override styles = [
    shared,
    css`
      div {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 0.25rem;
        padding: 0.25rem;
        font-size: 0.8125rem;
        line-height: 1.2;
        overflow-wrap: normal;
      }
      button {
        flex: auto;
        min-height: max(2rem, var(--_target) - 0.5rem);
        padding-inline: 0.5rem;
        pointer-events: auto;
      }
      .heal {
        display: var(--_heal-on-stage, inline-flex);
      }
      [data-choosing] {
        border-radius: 10px;
        background: var(--_surface);
        box-shadow: 0 2px 10px rgb(0 0 0 / 16%);
        pointer-events: auto;
      }
      [role="status"] {
        padding: 0.25rem;
      }
      :host([brief]) div:not([data-choosing]) {
        padding: 0;
      }
      :host([brief]) .long,
      :host(:not([brief])) .short {
        display: none;
      }
    `,
  ];

  static override properties = { changed: { attribute: false } };
  /** Called after each render, so that the stage can find room for the buttons. */
  declare changed: () => void;
  #pressed = false;

  /** True while the user selects the replicas of one side. */
  get isChoosing(): boolean {
    const { selected, splitting } = this.controller.state;
    return splitting || selected.length > 0;
  }

  /** Renders again only if the selection, the partition mode or the offer to heal has changed. */
  override stateChanged(before: State, after: State): void {
    const chosen = before.selected !== after.selected || before.splitting !== after.splitting;
    if (chosen || this.#offersHealing(before) !== this.#offersHealing(after)) {
      this.requestUpdate();
    }
  }

  override willUpdate(): void {
    this.#pressed = this.renderRoot.querySelector(":focus") !== null;
  }

  /**
   * If the focused button has disappeared, moves the keyboard focus to the first button that is now
   * shown, or else to the stage.
   */
  override updated(): void {
    this.changed();
    if (this.#pressed && !this.renderRoot.querySelector(":focus")) {
      const stage = (this.getRootNode() as ShadowRoot).host as HTMLElement;
      (this.renderRoot.querySelector("button") ?? stage).focus({ preventScroll: true });
    }
  }

  override render() {
    const { controller } = this;
    const { selected, splitting, frame } = controller.state;
    const offersHealing = this.#offersHealing(controller.state);
    if (selected.length === 0 && !offersHealing && !splitting) {
      return nothing;
    }
    const item = partitionItem(selected);
    const partition = () => {
      if (controller.attempt(item.action)) {
        controller.selection.split(false);
      }
    };
    const all = selected.length === frame?.view.replicas.length;
    return html`<div role="group" ?data-choosing=${this.isChoosing} aria-label=${words.partition}>
      ${
        selected.length === 0
          ? splitting
            ? this.#howToSplit()
            : nothing
          : html`<button class="primary" ?disabled=${all} @click=${partition}>${item.label}</button>
              ${commandButton(COMMANDS.clearSelection, controller)}`
      }
      ${offersHealing ? this.#heal() : nothing}
    </div>`;
  }

  /** Under a figure's captions, the button would look like a part of the lesson, and would end them. */
  #offersHealing({ frame, line }: State): boolean {
    const hasCaptions = this.controller.narrator.room?.ends && line?.captionNumber !== undefined;
    return !hasCaptions && Boolean(frame?.view.cuts.length || frame?.view.clogs.length);
  }

  #heal() {
    const label = COMMANDS.healAll.label();
    return html`<button class="heal" aria-label=${label} title=${label} @click=${() => COMMANDS.healAll.run(this.controller)}>
      <span class="long">${label}</span><span class="short">${actions.heal_verb}</span>
    </button>`;
  }

  /** Renders the instruction for partition mode, in which plain clicks select several replicas. */
  #howToSplit() {
    return html`<span role="status">${words.split_how}</span>
      <button @click=${() => this.controller.selection.split(false)}>${words.cancel}</button>`;
  }
}
