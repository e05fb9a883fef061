/** The panels beside the stage, one at a time. */
import { css, html, nothing } from "lit";
import lab from "../../../../src/text/en/instruments.json" with { type: "json" };
import words from "../../../../src/text/en/panels.json" with { type: "json" };
import { COMMANDS } from "../../model/commands.js";
import type { State, Tab } from "../../model/state/state.js";
import { clusterRoot } from "../ui/cluster-root.js";
import { closeButton } from "../ui/dialog.js";
import { itemAfter } from "../ui/keys.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";

const tabNames = (): Partial<Record<Tab, string>> => ({
  story: words.narration,
  inspect: words.why,
  events: words.events,
  search: lab.search,
  rules: lab.properties,
  table: words.table,
  settings: words.settings,
  legend: COMMANDS.help.label(),
});

export class RaftSidePanel extends Part {
  static override properties = { hasEvents: { attribute: false }, closable: { attribute: false } };
  static override readonly draws = ["tab", "panel"] as const;
  /** True if the list of events is this element's child. */
  declare hasEvents: boolean | undefined;
  /** True if the element has a control that opens the panel again. */
  declare closable: boolean | undefined;

  /** The panel that was last opened from the menu. It keeps its tab until another one is opened. */
  #tool: Tab | undefined;

  static override styles = [
    shared,
    css`
      :host {
        display: flex;
        flex-direction: column;
        min-height: 0;
      }
      header {
        display: flex;
        align-items: center;
        justify-content: space-between;
        padding-inline: 0.25rem;
        border-bottom: 1px solid var(--_line);
      }
      [role="tablist"] {
        display: flex;
        flex-wrap: wrap;
      }
      [role="tab"] {
        min-height: max(2.5rem, var(--_target));
        padding-inline: clamp(0.25rem, 0.55cqi, 0.5rem);
        font-size: 0.8125rem;
        border: 0;
        border-radius: 0;
        background: none;
        color: var(--_muted);
      }
      [role="tab"][aria-selected="true"] {
        color: var(--_ink);
        font-weight: 650;
        box-shadow: inset 0 -3px var(--_accent);
      }
      /* Shadows are not drawn in forced-colours mode, so use a border. */
      @media (forced-colors: active) {
        [role="tab"][aria-selected="true"] {
          border-block-end: 4px solid Highlight;
        }
      }
      :focus-visible {
        outline-offset: -2px;
      }
      [role="tabpanel"] {
        flex: 1 1 auto;
        min-height: 0;
        overflow: auto;
        scrollbar-width: thin;
      }
      /* On paper only the events are shown. */
      @media print {
        header,
        [role="tabpanel"] > :not(slot) {
          display: none;
        }
      }
    `,
  ];

  /**
   * Scrolls the panel to its top when the tab changes. In the tab “Why?”, also does so when the
   * inspected object or the requested question changes.
   */
  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    const asks = before.inspected !== after.inspected || before.whyTopic !== after.whyTopic;
    if (before.tab !== after.tab || (asks && after.tab === "inspect")) {
      this.renderRoot.querySelector("[role=tabpanel]")?.scrollTo(0, 0);
    }
    // On a phone the panel is below the controls. A click on the stage also changes the tab, but
    // must not scroll the stage away.
    const isTool = before.tab !== after.tab && after.tab !== "inspect" && after.tab !== "story";
    const isQuestion = before.whyTopic !== after.whyTopic && after.whyTopic !== undefined;
    const isOpening = before.panel === "closed" && after.panel === "opened";
    // A host or a link that chooses a tab must not scroll the page.
    const byUser =
      after.panel === "opened" || (after.panel === "docked" && clusterRoot(this)?.activeElement);
    if (isOpening || (byUser && (isTool || isQuestion))) {
      requestAnimationFrame(() => this.scrollIntoView({ block: "nearest" }));
    }
  }

  /** Opens the panel, and focuses its selected tab. */
  override focus(): void {
    this.controller.selection.showPanel();
    void this.updateComplete.then(() => {
      this.renderRoot.querySelector<HTMLElement>("[aria-selected=true]")?.focus();
    });
  }

  #close(): void {
    this.controller.selection.closePanel();
    const root = this.getRootNode() as ShadowRoot;
    const opener = root.querySelector<HTMLElement>(".explain");
    (opener ?? root.querySelector("raft-stage"))?.focus();
  }

  get #order(): Tab[] {
    const order = ["story", "inspect", this.hasEvents ? "events" : undefined, this.#tool] as const;
    return order.filter((tab): tab is Tab => tab !== undefined && this.controller.offers(tab));
  }

  /**
   * The panel that is shown. Falls back to the narration if the state selects the events but this
   * element has no event list.
   */
  get #shown(): Tab {
    const { tab } = this.controller.state;
    return tab === "events" && !this.hasEvents ? "story" : tab;
  }

  get #selected(): Tab {
    return this.#shown === "flaws" ? "rules" : this.#shown;
  }

  override willUpdate(): void {
    if (!this.#order.includes(this.#selected)) {
      this.#tool = this.#selected;
    }
  }

  override render() {
    const shown = this.#selected;
    // The list of events is always in the page, because it also announces them to screen readers.
    if (this.closable && this.controller.state.panel === "closed") {
      return html`<slot></slot>`;
    }
    return html`
      <header>
        <div role="tablist" aria-label=${words.a_closer_look} @keydown=${this.#keydown}>
          ${this.#order.map(
            (tab) => html`<button
              role="tab"
              id=${`tab-${tab}`}
              aria-selected=${tab === shown}
              aria-controls="panel"
              tabindex=${tab === shown ? 0 : -1}
              @click=${() => this.#show(tab)}
            >
              ${tabNames()[tab]}
            </button>`,
          )}
        </div>
        ${this.closable ? closeButton(words.close_the_panel, () => this.#close()) : nothing}
      </header>
      <div role="tabpanel" id="panel" tabindex="0" aria-labelledby=${`tab-${shown}`}>
        ${this.#panel(this.#shown)}
        <slot></slot>
      </div>
    `;
  }

  #panel(tab: Tab) {
    const { controller } = this;
    switch (tab) {
      case "story":
        return html`<raft-narration-panel .controller=${controller}></raft-narration-panel>`;
      case "inspect":
        return html`<raft-inspector .controller=${controller}></raft-inspector>`;
      case "events":
        return nothing;
      case "table":
        return html`<raft-table .controller=${controller}></raft-table>`;
      case "settings": {
        const { workload = true, links = true, slow_disks = true } = controller.run?.offers ?? {};
        return html`<raft-start-panel .controller=${controller}></raft-start-panel>
          <raft-workload-panel .controller=${controller} ?hidden=${!workload}></raft-workload-panel>
          <raft-protocol-panel .controller=${controller}></raft-protocol-panel>
          <raft-membership-panel .controller=${controller}></raft-membership-panel>
          <raft-network-panel .controller=${controller} ?hidden=${!links && !slow_disks}></raft-network-panel>`;
      }
      case "legend":
        // Only links name this tab. A dialog would take the focus from the page around the element.
        return html`<raft-help docked .controller=${controller} .hasList=${this.closable}></raft-help>`;
      default:
        return html`<raft-instrument .controller=${controller} .name=${tab}></raft-instrument>`;
    }
  }

  #show(tab: Tab) {
    this.controller.selection.showTab(tab);
  }

  #keydown(event: KeyboardEvent) {
    const order = this.#order;
    const tab = itemAfter(event.key, order, order.indexOf(this.#selected), "row");
    if (tab) {
      event.preventDefault();
      this.#show(tab);
      this.renderRoot.querySelector<HTMLElement>(`#tab-${tab}`)?.focus();
    }
  }
}
