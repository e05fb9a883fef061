/** The menu of actions for a subject, shown beside the subject on the stage. */
import { css, html, LitElement, nothing } from "lit";
import words from "../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../text/say.js";
import { closeButton } from "../ui/dialog.js";
import { itemAfter } from "../ui/keys.js";
import { shared } from "../ui/shared.css.js";
import { tagOf } from "../wasm/match.js";
import type { Menu, MenuItem } from "./menu-items.js";

/** The centre and radius of the menu's subject, and the width and height of the stage. */
export interface Anchor {
  x: number;
  y: number;
  r: number;
  width: number;
  height: number;
  /** The left edge of the logs, if the stage shows them. */
  logsLeft?: number | undefined;
}

const GAP = 10;
/**
 * The menu avoids covering the logs if at least this many pixels of width are available to their
 * left.
 */
const WIDTH_MIN = 300;
const WIDTH_MAX = 420;

export class RaftActionMenu extends LitElement {
  static override properties = {
    menu: { attribute: false },
    anchor: { attribute: false },
    choose: { attribute: false },
    dismiss: { attribute: false },
    explainedItem: { state: true },
    expanded: { state: true },
  };
  declare menu: Menu;
  declare anchor: Anchor | undefined;
  declare choose: (item: MenuItem) => void;
  declare dismiss: () => void;
  /**
   * The item whose explanation is shown: the last one that the pointer or the keyboard focus was
   * on. Initially there is none.
   */
  declare private explainedItem: MenuItem | undefined;
  /** True once the user has chosen “More”. */
  declare private expanded: boolean | undefined;

  static override styles = [
    shared,
    css`
      :host {
        position: absolute;
        z-index: 3;
        width: max-content;
        min-width: min(16rem, 100%);
        max-width: min(21rem, 100%);
        max-height: 100%;
        overflow: auto;
        padding: 0.375rem;
        border: 1px solid var(--_edge);
        border-radius: 8px;
        background: var(--_surface);
        box-shadow: 0 6px 24px rgb(0 0 0 / 25%);
      }
      header {
        display: flex;
        align-items: center;
        justify-content: space-between;
        gap: 0.5rem;
        padding-inline-start: 0.5rem;
        font-size: 0.8125rem;
        font-weight: 650;
      }
      [role="group"] {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 0.125rem;
        border-block-start: 1px solid var(--_line);
      }
      [role="group"] > span {
        flex: none;
        width: 4.25rem;
        padding-inline-start: 0.5rem;
        color: var(--_muted);
        font-size: 0.75rem;
      }
      [role="group"] > div {
        display: flex;
        flex: 1;
        flex-wrap: wrap;
      }
      /* On a phone, prefer a wide menu to a tall one, so that the ring above stays visible. */
      @container (max-width: 36rem) {
        :host {
          max-width: calc(100% - 8px);
        }
      }
      [role="menuitem"] {
        justify-content: start;
        padding-inline: 0.375rem;
        border-color: transparent;
        background: none;
        font-size: 0.8125rem;
        text-align: start;
      }
      @media (pointer: fine) {
        :host {
          --_target: 1.625rem;
        }
      }
      .more {
        width: 100%;
        color: var(--_accent);
      }
      [aria-disabled] {
        color: var(--_muted);
        cursor: not-allowed;
      }
      /* Reserve a fixed area for the explanation, so that no item moves away from the pointer. */
      .what {
        box-sizing: border-box;
        width: 0;
        min-width: 100%;
        min-height: calc(3lh + 0.25rem);
        padding: 0.25rem 0.5rem 0;
        border-block-start: 1px solid var(--_line);
        color: var(--_muted);
        font-size: 0.8125rem;
      }
      /* Hide the hint to point at an item on devices that cannot hover. */
      @media (hover: none) {
        .hint {
          visibility: hidden;
        }
      }
    `,
  ];

  override firstUpdated(): void {
    this.#items()[0]?.focus();
  }

  override updated(): void {
    this.#place();
  }

  override render() {
    const { menu } = this;
    return html`
      <header>
        <span id="title">${menu.title}</span>
        ${closeButton(words.close_the_menu, this.dismiss)}
      </header>
      ${
        menu.items.length === 0
          ? nothing
          : html`<div role="menu" aria-labelledby="title" @keydown=${this.#keydown}>
                ${groupsOf(this.#shown).map(
                  ([group, items]) => html`<div role="group" aria-label=${group}>
                    <span aria-hidden="true">${group}</span>
                    <div role="none">${items.map((item) => this.#item(item))}</div>
                  </div>`,
                )}
                ${this.#shown.length < menu.items.length ? html`<button role="menuitem" class="more" tabindex="-1" @click=${this.#expand}>${words.more_actions}</button>` : nothing}
            </div>
              <p class="what" id="what">${this.#explained()}</p>`
      }
    `;
  }

  get #shown(): readonly MenuItem[] {
    const { items, first } = this.menu;
    return this.expanded || !first
      ? items
      : items.filter((item) => "action" in item && first.includes(tagOf(item.action)));
  }

  readonly #expand = () => {
    // The focus must leave this button before it is removed.
    this.#items()[0]?.focus();
    this.expanded = true;
  };

  #item(item: MenuItem) {
    const explain = () => {
      this.explainedItem = item;
    };
    const short = "action" in item ? item.short : undefined;
    return html`<button
      role="menuitem"
      tabindex=${item === this.#shown[0] ? 0 : -1}
      aria-label=${short === undefined ? nothing : item.label}
      aria-description=${whatOf(item)}
      aria-disabled=${item.refused === undefined ? nothing : "true"}
      @click=${() => (item.refused === undefined ? this.choose(item) : explain())}
      @focus=${(event: Event) => {
        // A menu opened by mouse also focuses its first item, which the user has not chosen, so do
        // not explain it.
        if ((event.target as Element).matches(":focus-visible")) {
          explain();
        }
      }}
      @pointerenter=${explain}
    >
      ${short ?? item.label}
    </button>`;
  }

  #explained() {
    const item = this.#itemToExplain();
    if (!item) {
      return html`<span class="hint">${words.point_at_a_line}</span>`;
    }
    const what = whatOf(item);
    return item.refused === undefined
      ? `${item.label}: ${what.charAt(0).toLowerCase()}${what.slice(1)}`
      : what;
  }

  /**
   * Returns the item to explain. It is found by its label, because the menu's items are rebuilt in
   * each frame.
   */
  #itemToExplain(): MenuItem | undefined {
    const { items } = this.menu;
    return items.find(({ label }) => label === this.explainedItem?.label);
  }

  #items(): HTMLElement[] {
    return [...this.renderRoot.querySelectorAll<HTMLElement>("[role=menuitem]")];
  }

  #keydown(event: KeyboardEvent) {
    const items = this.#items();
    const next = itemAfter(event.key, items, items.indexOf(event.target as HTMLElement), "column");
    if (next) {
      next.focus();
      event.preventDefault();
      event.stopPropagation();
    }
  }

  /**
   * Positions the menu beside its subject if there is room, or else above or below. If the subject
   * is left of the logs and at least `WIDTH_MIN` is available there, the menu stays off the logs.
   */
  #place(): void {
    const { anchor } = this;
    if (!anchor) {
      return;
    }
    const { x, y, r, height, logsLeft = 0 } = anchor;
    const width = x < logsLeft && logsLeft >= WIDTH_MIN ? logsLeft : anchor.width;
    this.style.maxWidth = width < anchor.width ? `${Math.min(width - 8, WIDTH_MAX)}px` : "";
    this.style.maxHeight = "";
    const [w, h] = [this.offsetWidth, this.offsetHeight];
    const within = (value: number, max: number) => Math.max(4, Math.min(value, max - 4));
    const middle = within(y - h / 2, height - h);
    const centre = within(x - w / 2, width - w);
    const places = [
      { left: x + r + GAP, top: middle },
      { left: x - r - GAP - w, top: middle },
      { left: centre, top: y + r + GAP },
      { left: centre, top: y - r - GAP - h },
    ];
    const fits = places.find(
      ({ left, top }) => left >= 0 && top >= 0 && left + w <= width && top + h <= height,
    );
    const { left, top } = fits ?? this.#squeezed(centre, h);
    this.style.left = `${left}px`;
    this.style.top = `${top}px`;
  }

  /**
   * Returns the position of a menu that does not fit. It goes above or below the subject, whichever
   * has more room, and scrolls.
   */
  #squeezed(left: number, h: number): { left: number; top: number } {
    const { y = 0, r = 0, height = 0 } = this.anchor ?? {};
    const [above, below] = [y - r - GAP - 4, height - y - r - GAP - 4];
    const room = Math.max(above, below, 96);
    this.style.maxHeight = `${room}px`;
    return { left, top: below >= above ? height - 4 - Math.min(h, room) : 4 };
  }
}

/** Returns the description of an item's effect, or the reason why it is unavailable. */
function whatOf({ refused, what }: MenuItem): string {
  return refused === undefined ? what : say(words.not_now, { reason: refused });
}

/** Groups the menu items, and keeps their order. */
function groupsOf(items: readonly MenuItem[]): [string, MenuItem[]][] {
  const groups = new Map<string, MenuItem[]>();
  for (const item of items) {
    groups.set(item.group, [...(groups.get(item.group) ?? []), item]);
  }
  return [...groups];
}
