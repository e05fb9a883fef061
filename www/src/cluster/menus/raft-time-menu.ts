/** The speed and the time. The menu jumps to the next or previous event of a kind, and zooms the timeline. */
import { css, html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/menus.json" with { type: "json" };
import narratorWords from "../../../../src/text/en/tour.json" with { type: "json" };
import type { MarkKind } from "../../../pkg/raftarium.js";
import { markNames } from "../../base/text/branches.js";
import { count, seconds, sentenceCase, speedText } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { COMMANDS, type Command } from "../../model/commands.js";
import type { Controller } from "../../model/controller.js";
import { clockFrame } from "../../model/run/shown.js";
import { isSlowMotion, STOPS, stopOf } from "../../model/world/speed.js";
import { downIcon, nextMarkIcon, previousMarkIcon } from "../ui/icons.js";
import { commandLine, menu, submenu } from "../ui/menu.js";
import { chooseNarrator } from "../ui/narrator-setting.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";

/** The style of `speedLine` and `timeLines`. */
export const timeLinesStyle = css`
  .mark {
    display: flex;
    align-items: center;
    padding-inline-start: calc(0.5rem + 1px);
  }
  .mark span {
    flex: 1;
  }
  .mark button {
    padding: 0;
    outline-offset: -2px;
  }
  .chosen {
    font-weight: 650;
  }
  p {
    padding-inline: calc(0.5rem + 1px);
    font-size: 0.75rem;
  }
  .speed {
    display: flex;
    padding-inline: calc(0.5rem + 1px);
    white-space: nowrap;
  }
  .switch {
    display: flex;
    min-height: var(--_target);
    padding-inline: calc(0.5rem + 1px);
  }
  .switch input {
    flex: none;
  }
  .speed input {
    flex: 1;
    width: 4rem;
  }
  /* Reserve room for the longest text, so that the slider keeps its length. */
  .speed span {
    min-width: 5.25rem;
  }
`;

/** The state fields that `speedLine` and `timeLines` show. */
export const TIME_FIELDS = [
  "shown",
  "span",
  "markKind",
  "speed",
  "slipping",
  "isNarratorOff",
] as const;

export class RaftTimeMenu extends Part {
  static override properties = { hasSwitch: { attribute: false } };
  static override readonly draws = TIME_FIELDS;
  /** True if the element has no menu “…”, which would hold the narrator's switch. */
  declare hasSwitch: boolean | undefined;

  static override styles = [
    shared,
    menuStyle,
    timeLinesStyle,
    css`
      :host {
        display: flex;
        align-items: center;
      }
      :host > .switch {
        width: 9.5rem;
        padding-inline: 0.25rem;
        color: var(--_muted);
        font-size: 0.75rem;
        line-height: 1.15;
      }
      :host > .speed {
        flex-wrap: wrap;
        gap: 0 0.25rem;
        justify-content: center;
        width: 7.5rem;
        padding: 0;
        color: var(--_muted);
        font-size: 0.75rem;
        line-height: 1;
      }
      :host > .speed input {
        flex-basis: 100%;
        order: 1;
        min-height: 1.5rem;
        margin: 0;
      }
      :host > .speed span {
        min-width: 0;
      }
      /* Reserve room for more digits, so that the timeline keeps its length. */
      .opener.quiet {
        justify-content: end;
        min-width: 5.75rem;
        padding-inline: 0.25rem 0;
        font-variant-numeric: tabular-nums;
      }
      b {
        color: var(--_ink);
      }
    `,
  ];

  override render() {
    const { controller } = this;
    const time = seconds(clockFrame(controller.state)?.nowUs ?? 0);
    const face = html`<b>${time}</b>${downIcon}`;
    const waits = this.hasSwitch ? narratorSwitch(controller) : nothing;
    const isInMenu = controller.hasPanelBeside;
    const lines = html`${timeLines(controller)}${isInMenu ? waits : nothing}`;
    return html`${isInMenu ? nothing : waits}${speedLine(controller)}${menu(say(words.time_now, { time }), lines, face)}`;
  }
}

/** Renders the switch “Narrate, and slow down”, if the element has a line for the sentences. */
export function narratorSwitch(controller: Controller) {
  const isSlow = isSlowMotion(controller.speed);
  const choose = ({ target }: Event) => {
    chooseNarrator((target as HTMLInputElement).checked);
    controller.narrator.switched();
  };
  return controller.narrator.room?.line === "reserved"
    ? html`<label class="switch" title=${isSlow ? nothing : narratorWords.setting_too_fast}>
        <input class="line" type="checkbox" .checked=${live(controller.narrator.isOn)} ?disabled=${!isSlow} @change=${choose} />${narratorWords.setting}
      </label>`
    : nothing;
}

/** The value is no `<output>`, which a screen reader would also speak when the reader has changed nothing. */
export function speedLine(controller: Controller) {
  const { slipping, speed } = controller.state;
  const slide = ({ target }: Event) => {
    controller.pace.speed = STOPS[Number((target as HTMLInputElement).value)] ?? speed;
  };
  return html`<label class="speed">
    ${controls.speed}
    <input
      type="range"
      min="0"
      max=${STOPS.length - 1}
      .value=${String(stopOf(speed))}
      aria-valuetext=${say(controls.of_real_time, { speed: speedText(speed) })}
      @input=${slide}
    />
    <span title=${slipping ? controls.no_faster : nothing}>
      ${slipping ? say(controls.up_to, { speed: speedText(speed) }) : speedText(speed)}
    </span>
  </label>`;
}

export function timeLines(controller: Controller) {
  const line = (command: Command) => commandLine(command, controller, { repeats: true });
  const step = (command: Command) =>
    commandLine(command, controller, { repeats: true, writesStatus: true });
  const events = count(clockFrame(controller.state)?.view.events ?? 0);
  const marks = (Object.keys(markNames()) as MarkKind[]).map((kind) => markLine(controller, kind));
  return html`${submenu(words.jump, marks)}
    ${[COMMANDS.stepOverTicks, COMMANDS.step].map(step)}
    <hr />
    ${[COMMANDS.zoomIn, COMMANDS.zoomOut, COMMANDS.zoomOff].map(line)}
    <hr />
    <p class="muted">${say(words.events_so_far, { events })}</p>`;
}

/**
 * Renders the buttons that jump to the previous and the next event of a kind. The keys `[` and
 * `]` repeat the jump that was chosen last.
 */
function markLine(controller: Controller, kind: MarkKind) {
  const button = (command: Command, icon: unknown) => {
    const name = command.label({ ...controller.state, markKind: kind });
    const jump = () => {
      controller.time.markKind = kind;
      void command.run(controller);
    };
    return html`<button class="plain" aria-label=${name} title=${name} @click=${jump}>${icon}</button>`;
  };
  return html`<div class="mark">
    <span class=${kind === controller.state.markKind ? "chosen" : ""}>${sentenceCase(markNames()[kind])}</span>
    ${button(COMMANDS.previousMark, previousMarkIcon)} ${button(COMMANDS.nextMark, nextMarkIcon)}
  </div>`;
}
