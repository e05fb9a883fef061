/** The playback controls: play, pause, step, and the virtual time. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { seconds } from "../../base/text/names.js";
import { COMMANDS, type Command, RESTART_FIGURE } from "../../model/commands.js";
import { commandButton } from "../ui/command-button.js";
import { pauseIcon, playIcon, restartIcon, stepBackIcon, stepIcon, undoIcon } from "../ui/icons.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { PHONE, type WidthKind } from "../ui/styles/widths.css.js";

export class RaftTransport extends Part {
  static override properties = {
    steps: { attribute: false },
    restarts: { attribute: false },
    width: { attribute: false },
    hasSwitch: { attribute: false },
  };
  static override readonly draws = ["shown", "playing", "panel", "hasRequested"] as const;
  /** True to offer single steps. */
  declare steps: boolean | undefined;
  /** True to offer “Start again”. */
  declare restarts: boolean | undefined;
  /** A phone has no room for the time beside the timeline. */
  declare width: WidthKind | undefined;
  /** True to show the narrator's switch beside the speed. */
  declare hasSwitch: boolean | undefined;

  static override styles = [
    shared,
    css`
      /* The middle column is left to the timeline. */
      :host {
        display: grid;
        grid-template-columns: subgrid;
        align-items: center;
      }
      .buttons {
        display: flex;
        gap: 6px;
      }
      button {
        --_target: max(2.25rem, var(--_button));
        padding: 0;
        border-radius: 8px;
      }
      .play {
        min-width: 6rem;
        font-weight: 600;
      }
      .undo {
        padding: 0 0.5rem;
      }
      .pace {
        grid-column: 3;
        font-variant-numeric: tabular-nums;
      }
      /* The timeline needs the room, and the menu beside it has this command too. */
      @container (width < 40rem) {
        [role="group"] .restart {
          display: none;
        }
      }
      @container ${PHONE} {
        button {
          --_target: 44px;
        }
        .play:not(:first-child) {
          gap: 0;
          min-width: 60px;
        }
        .play:not(:first-child) .word {
          position: absolute;
          clip-path: inset(50%);
        }
      }
      /* In a narrower element, the timeline needs the room once the side panel is open. */
      @container (width >= 72rem) {
        button {
          --_target: 2.875rem;
        }
        .play {
          min-width: 7rem;
        }
      }
    `,
  ];

  /** Focuses “Play”. */
  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>(".play")?.focus();
  }

  override render() {
    const { controller } = this;
    const { playing } = controller.state;
    const { frame } = controller.state.shown;
    const button = (command: Command, icon: unknown) =>
      commandButton(command, controller, { icon, named: false });
    const play = commandButton(COMMANDS.play, controller, {
      icon: playing ? pauseIcon : playIcon,
      kind: controller.stressed === "play" ? "play primary" : "play",
    });
    const restart = this.restarts
      ? commandButton(RESTART_FIGURE, controller, {
          icon: restartIcon,
          named: false,
          kind: "restart",
        })
      : nothing;
    if (!this.steps) {
      // The time is updated only a few times a second, like the panels, because text layout costs
      // more than drawing the stage.
      return html`<div class="buttons">${play} ${restart}</div>
        <p class="pace"><span class="muted">${words.time}</span> <b>${seconds(frame?.nowUs ?? 0)}</b></p>`;
    }
    const undo = commandButton(COMMANDS.undo, controller, {
      icon: undoIcon,
      kind: "undo quiet",
      named: !controller.hasPanelBeside,
    });
    return html`
      <div class="buttons" role="group" aria-label=${words.run}>
        ${button(COMMANDS.stepBack, stepBackIcon)} ${play} ${button(COMMANDS.stepForward, stepIcon)} ${restart}
        ${controller.state.hasExplain && this.width === "window" && controller.state.fillsWindow ? undo : nothing}
      </div>
      ${this.width !== "phone" ? html`<raft-time-menu class="pace" .controller=${controller} .hasSwitch=${this.hasSwitch}></raft-time-menu>` : nothing}
    `;
  }
}
