/** The menu “Tools”: partitions, the instruments and the settings. */
import { html, nothing } from "lit";
import lab from "../../../../src/text/en/instruments.json" with { type: "json" };
import words from "../../../../src/text/en/menus.json" with { type: "json" };
import panels from "../../../../src/text/en/panels.json" with { type: "json" };
import { COMMANDS } from "../../model/commands.js";
import type { Controller } from "../../model/controller.js";
import { isInstrument, type Tab } from "../../model/state/state.js";
import { focusPanel } from "../ui/cluster-root.js";
import { commandLine, menu, menuLine } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { tableLine } from "./raft-view-menu.js";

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
    return menu(words.tools, toolLines(this, this.has), words.tools);
  }
}

export function toolLines(part: Part, { full, tabbed }: Equipment) {
  // An element without a stage has no menu “View”, so its table is here.
  const { controller } = part;
  if (full && controller.run?.offers.links === false) {
    return tabbed ? panelLines(part) : nothing;
  }
  return html`${full ? partitionLines(controller) : tableLine(controller)}
    ${tabbed ? html`<hr />${panelLines(part)}` : nothing}`;
}

function partitionLines(controller: Controller) {
  const split = () => {
    const { stageMode } = controller.state;
    // These views have no replicas to click.
    if (stageMode === "spacetime" || isInstrument(stageMode)) {
      controller.showAs("ring");
    }
    controller.selection.split(true);
  };
  return html`${menuLine(words.split, split, { about: words.split_about })}
    ${commandLine(COMMANDS.healAll, controller)}`;
}

function panelLines(part: Part) {
  const { controller } = part;
  const line = (name: string, tab: Tab, about?: string) => {
    const show = () => {
      controller.selection.showTab(tab);
      focusPanel(part);
    };
    return controller.offers(tab) ? menuLine(name, show, { about }) : nothing;
  };
  return [
    line(lab.search, "search", words.search_about),
    line(lab.properties, "rules", words.properties_about),
    line(panels.settings, "settings", words.settings_about),
  ];
}
