/**
 * The help dialog. It explains the mouse and the keys, and has the list “How do I…?”, in which each line performs an
 * action and says how to do it by hand. The topic that the user has asked for comes first.
 */
import { css, html, nothing } from "lit";
import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/help.json" with { type: "json" };
import how from "../../../../src/text/en/how.json" with { type: "json" };
import { COMMANDS, keyName, MOVES } from "../../model/core/commands.js";
import { type DeedName, perform } from "../../model/core/deeds.js";
import { clusterRoot } from "../ui/cluster-root.js";
import { dialogHeader } from "../ui/dialog.js";
import { PANELS_KEY } from "../ui/keys.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { WINDOW } from "../ui/styles/widths.css.js";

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
const SHOWN_IN: Partial<Record<DeedName, string>> = {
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
const STEPS: Record<string, number> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

export class RaftHelp extends Part {
  static override readonly draws = ["helpShown"] as const;
  static override properties = { hasList: { attribute: false } };
  /** True if the element has the controls and panels that the list “How do I…?” needs. */
  declare hasList: boolean;
  /** True if the list has paused the cluster. */
  #resumes = false;
  #opener: HTMLElement | undefined;

  static override styles = [
    shared,
    dialog,
    css`
      [popover] {
        width: min(42rem, calc(100vw - 1rem));
        box-shadow: 0 12px 40px rgb(0 0 0 / 30%);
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
      h3 {
        margin-block: 1rem 0.25rem;
        padding-block-start: 0.75rem;
        border-block-start: 1px solid var(--_line);
        color: inherit;
        font-size: 0.9375rem;
      }
      .list {
        columns: 18rem;
        margin: 0.5rem -0.5rem 0;
      }
      .list button {
        display: block;
        width: 100%;
        padding: min(0.5rem, 0.6dvh) 0.5rem;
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
    if (!topic) {
      popover.togglePopover(false);
    } else if (!popover.matches(":popover-open")) {
      this.#opener = focusedIn(this.ownerDocument);
      popover.showPopover();
      // Avoid `autofocus`, because browsers warn about it in a cross-origin frame.
      popover.querySelector<HTMLElement>(topic === "how" ? ".list button" : "button")?.focus();
      popover.scrollTop = 0;
      this.#resumes = topic === "how" && this.controller.playing;
      if (this.#resumes) {
        this.controller.pause();
      }
    }
  }

  override render() {
    const topic = this.controller.state.helpShown;
    const keys = { title: words.what_you_can_do, body: keysHelp() };
    const list = topic && this.hasList && { title: controls.how, body: this.#list() };
    const [first, second] = list && topic === "how" ? [list, keys] : [keys, list];
    return html`<div popover role="dialog" aria-labelledby="title" @beforetoggle=${this.#toggling} @keydown=${this.#keydown}>
      ${dialogHeader(first.title, words.close_the_help, () => this.#popover?.hidePopover())}
      ${first.body}
      ${second ? html`<h3>${second.title}</h3>${second.body}` : nothing}
    </div>`;
  }

  #list() {
    const names = (Object.keys(how.names) as DeedName[]).filter((name) =>
      name === "link" ? this.controller.sharing.base !== undefined : this.controller.offers(name),
    );
    return html`<p class="muted">${how.about}</p>
      <div class="list">
        ${names.map(
          (name) => html`<button class="plain" @click=${() => this.#choose(name)}>
            <b>${how.names[name]}</b> <span class="muted">${how.by_hand[name]}</span>
          </button>`,
        )}
      </div>
      <i class="muted">${how.menus_are_folded}</i>`;
  }

  /** Updates the state when the popover closes, since the browser can also close it by itself. */
  #toggling({ newState }: ToggleEvent): void {
    if (newState === "closed") {
      if (this.#popover?.matches(":focus-within")) {
        this.#opener?.focus();
      }
      this.controller.showHelp(false);
      if (this.#resumes) {
        this.controller.playing = true;
      }
    }
  }

  /** Moves through the list with the arrow keys, and keeps the Tab key within the dialog. */
  #keydown(event: KeyboardEvent): void {
    event.stopPropagation();
    const isTab = event.key === "Tab";
    const buttons = [
      ...this.renderRoot.querySelectorAll<HTMLElement>(isTab ? "button" : ".list button"),
    ];
    const at = buttons.indexOf(event.target as HTMLElement);
    const step = isTab ? (event.shiftKey ? -1 : 1) : STEPS[event.key];
    if (step !== undefined && at >= 0) {
      event.preventDefault();
      buttons.at((at + step) % buttons.length)?.focus();
    }
  }

  /** Performs a line's action, and focuses the part that shows the result once that part is drawn. */
  async #choose(name: DeedName): Promise<void> {
    this.#resumes = false;
    this.controller.pause();
    this.#popover?.hidePopover();
    const root = clusterRoot(this);
    const opener = root?.activeElement;
    // The comparison view does not show actions on the cluster, so switch to the ring.
    if (this.controller.state.sight === "comparison" && name !== "link") {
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
