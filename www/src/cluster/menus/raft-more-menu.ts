/**
 * The menu “…”, which holds the lines of all menus that have no room for a button. It has sections
 * instead of submenus, so that each line is two presses away.
 */
import { css, html, nothing } from "lit";
import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/menus.json" with { type: "json" };
import panels from "../../../../src/text/en/panels.json" with { type: "json" };
import timeline from "../../../../src/text/en/timeline.json" with { type: "json" };
import { seconds } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { COMMANDS } from "../../model/core/commands.js";
import type { State, Tab } from "../../model/core/state.js";
import { shareLines } from "../controls/share.js";
import { hasBranches } from "../timeline/raft-branches.js";
import { clusterRoot, focusPanel } from "../ui/cluster-root.js";
import { ellipsisIcon } from "../ui/icons.js";
import { commandLine, menu, menuLine } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { speedLine, TIME_FIELDS, timeLines, timeLinesStyle } from "./raft-time-menu.js";
import { viewLines } from "./raft-view-menu.js";
import { type Equipment, toolLines } from "./tools-menu.js";

export class RaftMoreMenu extends Part {
  static override properties = { has: { attribute: false }, alone: { attribute: false } };
  static override readonly draws = ["run", "sight", "logs"] as const;
  declare has: Equipment;
  /** True if this is the only menu, which then also stands for “Scenario”, “Explain” and the time. */
  declare alone: boolean;

  static override styles = [
    shared,
    menuStyle,
    timeLinesStyle,
    css`
      .opener.quiet {
        padding: 0;
      }
      .menu {
        --_width: min(clamp(18rem, 41cqi, 21rem), 100vw - 24px);
      }
      /* A mouse needs less room than a finger, so that all lines fit into a frame. */
      @media (pointer: fine) {
        .pairs {
          --_target: 1.625rem;
        }
      }
      .pairs {
        display: grid;
        grid-template-columns: repeat(auto-fill, minmax(7.5rem, 1fr));
        font-size: 0.8125rem;
        line-height: 1.15;
      }
      .pairs > * {
        font: inherit;
      }
      .pairs :is(hr, small, kbd) {
        display: none;
      }
      .how {
        color: var(--_accent);
        font-weight: 700;
      }
      .title {
        margin-block-start: 0.25rem;
        padding-block: 0.375rem 0.125rem;
        border-block-start: 1px solid var(--_line);
        color: var(--_accent);
        font-weight: 650;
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
    const time = say(words.time_now, { time: seconds(controller.state.frame?.nowUs ?? 0) });
    const lines = html`
      ${has.full && has.tabbed ? html`<div class="how">${menuLine(controls.how, () => controller.showHelp("how"))}</div>` : nothing}
      ${alone ? speedLine(controller) : nothing}
      ${alone && has.full ? this.#scenario() : nothing}
      ${alone && has.full && has.tabbed ? this.#tabs() : nothing}
      ${has.full ? section(words.view_short, viewLines(controller)) : nothing}
      ${section(words.tools, toolLines(controller, has))}
      ${section(controls.share, shareLines(controller))}
      ${alone ? html`<p class="title">${time}</p>${timeLines(controller)}` : nothing}`;
    return html`${menu(words.more, lines, ellipsisIcon)}
      <raft-link-field .controller=${controller}></raft-link-field>`;
  }

  #scenario() {
    const { controller } = this;
    return section(words.scenario, [
      html`<raft-scenario-picker part="scenario" .controller=${controller} .look=${"listed"}></raft-scenario-picker>`,
      commandLine(COMMANDS.restart, controller),
      menuLine(controls.open_file, () =>
        this.renderRoot.querySelector("raft-scenario-picker")?.pickFile(),
      ),
      commandLine(COMMANDS.newSeed, controller),
    ]);
  }

  #tabs() {
    const show = (tab: Tab) => {
      this.controller.showTab(tab);
      focusPanel(this);
    };
    const showBranches = () =>
      clusterRoot(this)?.querySelector<HTMLElement>("raft-branches")?.focus();
    return section(panels.explain, [
      menuLine(panels.narration, () => show("story")),
      menuLine(panels.why, () => show("inspect")),
      menuLine(panels.events, () => show("events")),
      hasBranches(this.controller.state) ? menuLine(timeline.branches, showBranches) : nothing,
    ]);
  }
}

function section(title: string, lines: unknown) {
  return html`<p class="title" aria-hidden="true">${title}</p>
    <div class="pairs" role="group" aria-label=${title}>${lines}</div>`;
}
