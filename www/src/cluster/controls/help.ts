/**
 * The help. In its first topics, each line performs an action and says how to do it by hand. The others
 * explain the symbols, the mouse and the keys.
 */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/help.json" with { type: "json" };
import how from "../../../../src/text/en/how.json" with { type: "json" };
import { COMMANDS, keyName, MOVES } from "../../model/commands.js";
import { type DemonstrationName, perform, suits } from "../../model/demonstrations.js";
import { clusterRoot } from "../ui/cluster-root.js";
import { dialogHeader } from "../ui/dialog.js";
import { itemAfter, PANELS_KEY } from "../ui/keys.js";
import { siteLink } from "../ui/manual.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { WINDOW } from "../ui/styles/widths.css.js";

const DEMONSTRATIONS = {
  faults: ["crash", "cut", "drop", "network", "two_leaders", "lose", "repair"],
  explore: ["variables", "write", "back", "branch", "why", "diagram", "link"],
  analyse: ["search", "clients", "plots", "rules", "flaws", "comparison"],
} as const satisfies Record<string, readonly DemonstrationName[]>;
type DemonstrationTopic = keyof typeof DEMONSTRATIONS;
type Topic = DemonstrationTopic | "legend" | "keys";

const KEYS: readonly { keys: readonly string[]; help(): string }[] = [
  ...MOVES,
  { keys: [PANELS_KEY], help: () => words.to_the_panels },
  // If a command has several keys, list only the first.
  ...Object.values(COMMANDS)
    .filter(({ keys }) => keys.length > 0)
    .map(({ keys, help }) => ({ keys: keys.slice(0, 1), help })),
];

/**
 * The element that shows each action's result, unless the ring shows it. That element gets the
 * focus.
 */
const SHOWN_IN: Partial<Record<DemonstrationName, string>> = {
  network: "raft-network",
  flaws: "raft-side-panel",
  back: "raft-timeline",
  branch: "raft-branches",
  rules: "raft-side-panel",
  why: "raft-side-panel",
  search: "raft-side-panel",
  diagram: "raft-spacetime",
  clients: "raft-instrument",
  plots: "raft-instrument",
  comparison: "raft-instrument",
};

export class RaftHelp extends Part {
  static override readonly draws = ["helpShown"] as const;
  static override properties = {
    hasList: { attribute: false },
    docked: { type: Boolean },
    chosen: { state: true },
  };
  /** True if the element has the controls and panels that the actions need. */
  declare hasList: boolean;
  /** True if the help is in the side panel, and not a dialog. */
  declare docked: boolean;
  /** The topic to which the reader has turned. */
  declare private chosen: Topic | undefined;
  /** Lets time go on as it did before the help was opened. */
  #release: (() => void) | undefined;
  /** False as soon as the dialog begins to close, when it must not be closed a second time. */
  #isOpen = false;
  #opener: HTMLElement | undefined;

  static override styles = [
    shared,
    dialog,
    css`
      :host([docked]) {
        padding: 0.75rem;
      }
      /* The top is fixed, so that the tabs stay in place when the topic changes. */
      [popover]:popover-open {
        display: flex;
        flex-direction: column;
        width: min(42rem, calc(100vw - 1rem));
        max-height: 84dvh;
        margin-block-start: 8dvh;
        box-shadow: 0 12px 40px rgb(0 0 0 / 30%);
      }
      [role="tablist"] {
        display: flex;
        flex-wrap: wrap;
        gap: 0.25rem;
        padding-block: 0.25rem 0.625rem;
        border-block-end: 1px solid var(--_line);
      }
      button[aria-selected="true"] {
        border-color: var(--_accent);
        background: var(--_tint);
      }
      [role="tabpanel"] {
        margin-inline: -0.5rem;
        padding: 0.75rem 0.5rem 0;
        overflow: auto;
        outline-offset: -2px;
        scrollbar-width: thin;
      }
      a {
        display: block;
        width: fit-content;
        margin-block-start: 0.5rem;
        color: var(--_accent);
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
      .list {
        columns: 18rem;
        margin: 0.5rem -0.5rem 0;
      }
      .list button {
        display: block;
        width: 100%;
        padding: min(0.5rem, 0.6dvh) 0.5rem;
        outline-offset: -2px;
        break-inside: avoid;
        text-align: start;
      }
      b {
        display: block;
        color: var(--_accent);
      }
      span {
        display: block;
        font-size: 0.75rem;
      }
      @container ${WINDOW} {
        i {
          display: none;
        }
      }
    `,
  ];

  get #popover(): HTMLElement | null {
    return this.renderRoot.querySelector("[popover]");
  }

  override updated(): void {
    const topic = this.controller.state.helpShown;
    const popover = this.#popover;
    if (!popover?.isConnected) {
      return;
    }
    if (!topic && this.#isOpen) {
      popover.togglePopover(false);
    } else if (topic && !popover.matches(":popover-open")) {
      this.#opener = focusedIn(this.ownerDocument);
      popover.showPopover();
      // Avoid `autofocus`, because browsers warn about it in a cross-origin frame.
      popover.querySelector<HTMLElement>("[aria-selected=true]")?.focus();
      this.#release = topic === "how" ? this.controller.pace.hold() : undefined;
    }
  }

  override render() {
    if (this.docked) {
      return html`<div @keydown=${this.#keydown}>${this.#topics("legend")}</div>`;
    }
    const { helpShown } = this.controller.state;
    return html`<div popover role="dialog" tabindex="-1" aria-labelledby="title" @beforetoggle=${this.#toggling} @keydown=${this.#keydown}>
      ${dialogHeader(COMMANDS.help.label(), words.close_the_help, () => this.#popover?.hidePopover())}
      ${helpShown ? this.#topics(helpShown === "how" && this.hasList ? "faults" : "keys") : nothing}
    </div>`;
  }

  #topics(first: Topic) {
    const lists = (Object.keys(DEMONSTRATIONS) as DemonstrationTopic[]).filter(
      (topic) => this.hasList && this.#demonstrations(topic).length > 0,
    );
    const shown = this.chosen ?? (first === "faults" ? (lists[0] ?? "keys") : first);
    const tab = (topic: Topic) => html`<button
      class="plain"
      role="tab"
      id=${topic}
      aria-selected=${topic === shown}
      tabindex=${topic === shown ? 0 : -1}
      @click=${() => {
        this.chosen = topic;
      }}
    >${words[`topic_${topic}`]}</button>`;
    return html`<div role="tablist" aria-label=${COMMANDS.help.label()}>${lists.map(tab)}${tab("legend")}${tab("keys")}</div>
      <div role="tabpanel" aria-labelledby=${shown} tabindex=${shown in DEMONSTRATIONS ? nothing : 0}>${this.#content(shown)}</div>
      ${siteLink("examples/store/", words.store_example)}`;
  }

  #demonstrations(topic: DemonstrationTopic): DemonstrationName[] {
    const { controller } = this;
    return DEMONSTRATIONS[topic].filter((name) =>
      name === "link"
        ? controller.state.linkBase !== undefined
        : controller.offers(name) && suits(name, controller.run?.offers),
    );
  }

  #content(topic: Topic) {
    if (topic === "keys") {
      return keysHelp();
    }
    if (topic === "legend") {
      return html`<raft-legend .controller=${this.controller}></raft-legend>`;
    }
    return html`<p class="muted">${how.about}</p>
      <div class="list">
        ${this.#demonstrations(topic).map(
          (name) => html`<button class="plain" @click=${() => this.#choose(name)}>
            <b>${how.names[name]}</b> <span class="muted">${how.by_hand[name]}</span>
          </button>`,
        )}
      </div>
      <i class="muted">${how.menus_are_folded}</i>`;
  }

  /** Updates the state when the popover closes, since the browser can also close it by itself. */
  #toggling({ newState }: ToggleEvent): void {
    this.#isOpen = newState === "open";
    if (!this.#isOpen) {
      if (this.#popover?.matches(":focus-within")) {
        this.#opener?.focus();
      }
      this.chosen = undefined;
      this.controller.showHelp(false);
      this.#release?.();
    }
  }

  /** Moves among the topics or a topic's lines with the arrow keys, and keeps the Tab key within the dialog. */
  #keydown(event: KeyboardEvent): void {
    event.stopPropagation();
    const { key, shiftKey } = event;
    const all = (selector: string) => [...this.renderRoot.querySelectorAll<HTMLElement>(selector)];
    const target = event.target as HTMLElement;
    const isTopic = target.matches("[role=tab]");
    let next: HTMLElement | undefined;
    if (key === "Tab") {
      const stops = all('[popover] :is(a, button:not([role]), [tabindex="0"], raft-legend)');
      next = target === stops.at(shiftKey ? 0 : -1) ? stops.at(shiftKey ? -1 : 0) : undefined;
    } else if (isTopic || target.matches(".list button")) {
      const items = all(isTopic ? "[role=tab]" : ".list button");
      next = itemAfter(
        key,
        items,
        items.indexOf(target),
        /Left|Right/.test(key) ? "row" : "column",
      );
    }
    if (next) {
      event.preventDefault();
      next.focus();
      if (isTopic) {
        next.click();
      }
    }
  }

  /** Performs a line's action, and focuses the part that shows the result once that part is drawn. */
  async #choose(name: DemonstrationName): Promise<void> {
    this.controller.pause();
    this.#popover?.hidePopover();
    const root = clusterRoot(this);
    const opener = root?.activeElement;
    // The comparison view does not show actions on the cluster, so switch to the ring.
    if (this.controller.state.stageMode === "comparison" && name !== "link") {
      this.controller.showAs("ring");
    }
    perform(name, this.controller);
    const part = SHOWN_IN[name];
    if (part) {
      await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
      const shown = root?.querySelector<HTMLElement>(part) ?? null;
      // The part may have taken the focus itself, or the user may have moved it elsewhere.
      if (root?.activeElement === opener) {
        tabStopIn(shown)?.focus();
      }
      shown?.scrollIntoView({ block: "nearest" });
    }
  }
}

/**
 * Returns the first tab stop in a part, such as its selected tab, slider or canvas. Searches nested
 * shadow roots.
 */
function tabStopIn(part: HTMLElement | null): HTMLElement | undefined {
  return part?.matches('[tabindex="0"]')
    ? part
    : [...(part?.shadowRoot?.querySelectorAll<HTMLElement>("*") ?? [])]
        .map(tabStopIn)
        .find(Boolean);
}

/** Returns the focused element, even inside shadow roots. */
function focusedIn({ activeElement }: DocumentOrShadowRoot): HTMLElement | undefined {
  const inner = activeElement?.shadowRoot && focusedIn(activeElement.shadowRoot);
  return inner ?? (activeElement as HTMLElement | null) ?? undefined;
}

function keysHelp() {
  return html`<p>${words.click}</p>
    <p>${words.actions}</p>
    <p>${words.keys}</p>
    <dl>
      ${KEYS.map(
        ({ keys, help }) => html`<dt>${keys.map((key) => html`<kbd>${keyName(key)}</kbd> `)}</dt>
          <dd>${help()}</dd>`,
      )}
    </dl>
    <p class="muted">${words.seed}</p>`;
}
