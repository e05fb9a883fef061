/** The menu “Tools”: partitions, the searches, and the panels. */
import { html, nothing } from "lit";
import lab from "../../../../src/text/en/instruments.json" with { type: "json" };
import words from "../../../../src/text/en/menus.json" with { type: "json" };
import panels from "../../../../src/text/en/panels.json" with { type: "json" };
import { COMMANDS } from "../../model/core/commands.js";
import type { Controller, Instruments } from "../../model/core/controller.js";
import { isInstrument, type Tab } from "../../model/core/state.js";
import { commandLine, menu, menuLine } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";

/** The parts of the element on which lines of its menus depend. */
export interface Equipment {
  /** True if the element has a stage and all controls. */
  readonly full: boolean;
  /** True if the element has the side panel with tabs. */
  readonly tabbed: boolean;
}

export class RaftToolsMenu extends Part {
  static override properties = { has: { attribute: false } };
  static override styles = [shared, menuStyle];
  declare has: Equipment;

  override render() {
    return menu(words.tools, toolLines(this.controller, this.has), words.tools);
  }
}

export function toolLines(controller: Controller, { full, tabbed }: Equipment) {
  return html`${full ? partitionLines(controller) : nothing}
    ${tabbed ? panelLines(controller) : nothing}
    ${commandLine(COMMANDS.help, controller)}`;
}

function partitionLines(controller: Controller) {
  const split = () => {
    const { sight } = controller.state;
    // These views have no replicas to click.
    if (sight === "spacetime" || isInstrument(sight)) {
      controller.showAs("ring");
    }
    controller.split(true);
  };
  return html`${menuLine(words.split, split, { about: words.split_about })}
    ${commandLine(COMMANDS.healAll, controller)}
    <hr />`;
}

function panelLines(controller: Controller) {
  const { instruments } = controller;
  const panel = (name: string, tab: Tab, about?: string) =>
    menuLine(name, () => controller.showTab(tab), { about });
  return html`${
    instruments
      ? html`${searches(instruments)}
          <hr />
          ${panel(lab.properties, "rules", words.properties_about)}
          ${panel(lab.flaws, "flaws", words.flaws_about)}
          <hr />`
      : nothing
  }
    ${panel(panels.settings, "settings")} ${panel(panels.table, "table")}
    ${panel(panels.legend, "legend")}
    ${menuLine(words.explain, () => controller.askWhyNow())}`;
}

function searches({ search }: Instruments) {
  return [
    menuLine(lab.break_it, () => search("break"), { about: lab.break_it_about }),
    menuLine(words.can_this_happen, () => search("goal"), { about: words.can_this_happen_about }),
    menuLine(lab.since_when, () => search("certainty"), { about: words.since_when_about }),
  ];
}
