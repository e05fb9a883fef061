/** The menu “…”, which has a submenu for each menu that has no room for a button. */
import { css, html, nothing } from "lit";
import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/menus.json" with { type: "json" };
import panels from "../../../../src/text/en/panels.json" with { type: "json" };
import timeline from "../../../../src/text/en/timeline.json" with { type: "json" };
import { seconds } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { COMMANDS, type Command } from "../../model/commands.js";
import { clockFrame } from "../../model/run/shown.js";
import type { State } from "../../model/state/state.js";
import { shareLines } from "../controls/share.js";
import { hasBranches } from "../timeline/raft-branches.js";
import { clusterRoot, focusPanel } from "../ui/cluster-root.js";
import { ellipsisIcon } from "../ui/icons.js";
import { commandLine, isMenuOpen, menu, menuLine, submenu } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { scenarioTitle } from "./raft-scenario-picker.js";
import {
  narratorSwitch,
  speedLine,
  TIME_FIELDS,
  timeLines,
  timeLinesStyle,
} from "./raft-time-menu.js";
import { viewLines } from "./raft-view-menu.js";
import { type Equipment, toolLines } from "./tools-menu.js";

export class RaftMoreMenu extends Part {
  static override properties = {
    has: { attribute: false },
    alone: { attribute: false },
    restart: { attribute: false },
  };
  static override readonly draws = [
    "run",
    "stageMode",
    "logs",
    "speed",
    "isNarratorOff",
    "hasUnseenStart",
    "sharedRun",
  ] as const;
  declare has: Equipment;
  /** True if this is the only menu, which then also stands for “Scenario”, “Explain” and the time. */
  declare alone: boolean;
  /** The command behind “Start again”. */
  declare restart: Command;

  static override styles = [
    shared,
    menuStyle,
    timeLinesStyle,
    css`
      .opener.quiet {
        padding: 0;
      }
    `,
  ];

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    if (
      this.alone &&
      [...TIME_FIELDS, "branches" as const].some((name) => before[name] !== after[name])
    ) {
      this.requestUpdate();
    }
  }

  override render() {
    const { controller, has, alone } = this;
    const { hasUnseenStart, sharedRun } = controller.state;
    const time = say(words.time_now, { time: seconds(clockFrame(controller.state)?.nowUs ?? 0) });
    const hasTools = has.full || has.tabbed;
    const share = shareLines(controller);
    const waits = narratorSwitch(controller);
    const lines = html`
      ${alone && has.full ? this.#scenarios() : nothing}
      ${has.full && controller.state.fillsWindow ? commandLine(COMMANDS.undo, controller) : nothing}
      ${commandLine(this.restart, controller)}
      ${hasUnseenStart || sharedRun ? commandLine(COMMANDS.watchFromStart, controller) : nothing}
      ${alone ? speedLine(controller) : nothing} ${waits}
      ${alone ? submenu(time, timeLines(controller)) : nothing}
      <hr />
      ${alone && has.full && has.tabbed ? this.#panels() : nothing}
      ${has.full ? submenu(words.view_short, viewLines(this, has.tabbed)) : nothing}
      ${hasTools ? submenu(words.tools, toolLines(this, has)) : nothing}
      ${hasTools ? submenu(controls.share, share) : share}
      <hr />
      ${menuLine(COMMANDS.help.label(), () => controller.showHelp("how"))}`;
    return html`${menu(words.more, lines, ellipsisIcon)}
      <raft-link-field .controller=${controller}></raft-link-field>`;
  }

  #scenarios() {
    const { controller } = this;
    return submenu(
      say(words.scenario_now, { title: scenarioTitle(controller.state) }),
      html`<raft-scenarios .controller=${controller} .isOpen=${isMenuOpen(this)} .isNested=${true}></raft-scenarios>`,
      "scenario",
    );
  }

  #panels() {
    const showBranches = () =>
      clusterRoot(this)?.querySelector<HTMLElement>("raft-branches")?.focus();
    return [
      menuLine(panels.explain, () => focusPanel(this)),
      hasBranches(this.controller.state) ? menuLine(timeline.branches, showBranches) : nothing,
    ];
  }
}
