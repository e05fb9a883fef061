/** The button with the running scenario's title. Its menu has the scenarios, the seed and the file picker. */
import { css, html } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import menus from "../../../../src/text/en/menus.json" with { type: "json" };
import { say, translated } from "../../base/text/say.js";
import type { State } from "../../model/state/state.js";
import { focusWhenDefined } from "../ui/define.js";
import { downIcon } from "../ui/icons.js";
import { isMenuOpen, menu } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { menuStyle } from "../ui/styles/menu.css.js";
import { shared } from "../ui/styles/shared.css.js";

export class RaftScenarioPicker extends Part {
  static override properties = { look: { attribute: false } };
  static override readonly draws = ["shipped", "source", "run"] as const;
  /** The button shows the scenario's title, or is a quiet “Scenario”. */
  declare look: "titled" | "quiet";

  static override styles = [
    shared,
    menuStyle,
    css`
      .titled .opener {
        display: flex;
        justify-content: space-between;
        width: 100%;
        padding-inline-start: 1rem;
        border-color: var(--_edge);
        border-radius: 8px;
        background: var(--_surface);
        color: inherit;
        font-weight: 650;
      }
      .opener span {
        overflow: hidden;
        text-overflow: ellipsis;
      }
    `,
  ];

  override render() {
    const { controller, look } = this;
    const title = scenarioTitle(controller.state);
    return html`<div class=${look} @toggle=${this.#toggled}>${menu(
      say(menus.scenario_now, { title }),
      html`<raft-scenarios .controller=${controller} .isOpen=${isMenuOpen(this)}></raft-scenarios>`,
      html`<span title=${title}>${look === "quiet" ? menus.scenario : title}</span>${downIcon}`,
    )}</div>`;
  }

  /** Focuses the search field, except on a touch screen, where the keyboard would cover the list. */
  readonly #toggled = {
    capture: true,
    handleEvent: ({ newState }: ToggleEvent) => {
      if (newState === "open" && !matchMedia("(pointer: coarse)").matches) {
        void focusWhenDefined(this.renderRoot.querySelector("raft-scenarios:not(:focus-within)"));
      }
    },
  };
}

/** Returns the running scenario's title, with a warning if it has a flaw. */
export function scenarioTitle({ shipped, source, run }: State): string {
  if (run?.omitsNoOps) {
    return translated(run.scenario.title);
  }
  const scenario = shipped.find(({ name }) => name === source) ?? run?.scenario;
  const title = translated(scenario?.title ?? "") || words.your_own;
  return scenario?.flaw === undefined ? title : say(words.with_a_bug, { title });
}
