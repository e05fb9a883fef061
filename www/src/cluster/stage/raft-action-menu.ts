/** The menu of actions for a subject on the stage. It opens next to the subject, and a dotted line ties the two. */
import { html, LitElement, nothing } from "lit";
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import menuWords from "../../../../src/text/en/stage-menus.json" with { type: "json" };
import { replicaName } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import type { Variable } from "../../base/text/variables.js";
import { tagOf } from "../../base/wasm/match.js";
import type { Rect } from "../../picture/paint/layout.js";
import { clusterRoot } from "../ui/cluster-root.js";
import { closeButton } from "../ui/dialog.js";
import { itemAfter } from "../ui/keys.js";
import { pagesOf } from "../ui/menu.js";
import { shared } from "../ui/styles/shared.css.js";
import { actionMenuStyle } from "./menu/action-menu.css.js";
import { placeMenu, type Surroundings, tetherOf } from "./menu/placing.js";
import { variableList } from "./menu/variable-list.js";
import type { Menu, MenuItem } from "./menu-items.js";

/** A line that opens more about the subject, and does not change the world. */
export interface Opener {
  readonly label: string;
  readonly open: () => void;
}

/** The height down to which the long list under “More” shrinks and scrolls, in pixels. */
const LEAST_HEIGHT = 220;

/** The number of the page that lists the variables. */
const VARIABLES = -1;

export class RaftActionMenu extends LitElement {
  static override properties = {
    menu: { attribute: false },
    variables: { attribute: false },
    opensAtVariables: { attribute: false },
    openers: { attribute: false },
    around: { attribute: false },
    peers: { attribute: false },
    choose: { attribute: false },
    dismiss: { attribute: false },
    moved: { attribute: false },
    explained: { state: true },
    page: { state: true },
    towards: { state: true },
  };
  static override styles = [shared, actionMenuStyle];
  declare menu: Menu;
  declare variables: readonly Variable[];
  declare opensAtVariables: boolean | undefined;
  declare openers: readonly Opener[];
  declare around: Surroundings;
  declare peers: Surroundings["peers"];
  declare choose: (item: MenuItem) => void;
  declare dismiss: () => void;
  /** Called when `variablesArea` has changed. */
  declare moved: () => void;
  /** The label of the item whose explanation is shown. The items themselves are rebuilt in each frame. */
  declare private explained: string | undefined;
  /** The page that is shown: 0 for the main verbs, from 1 for the items under “More”, or `VARIABLES`. */
  declare private page: number;
  /** The receiving end of the chosen direction of a link, or `undefined` for both directions. */
  declare private towards: number | undefined;

  /** The part of the stage that the variables cover, while they are shown. */
  variablesArea: Rect | undefined;
  /** The content and the surroundings for which the menu was last placed. */
  #placedFor = "";
  #hadFocus = true;
  /** The greatest height of the variables since their page was opened. */
  #tallest = 0;

  constructor() {
    super();
    this.page = 0;
  }

  get showsVariables(): boolean {
    return this.page === VARIABLES;
  }

  override willUpdate(): void {
    this.#hadFocus = !this.hasUpdated || this.matches(":focus-within");
    if (!this.hasUpdated && this.opensAtVariables) {
      this.page = VARIABLES;
    }
  }

  override updated(changed: Map<string, unknown>): void {
    this.#place();
    if (changed.has("page") || (this.#hadFocus && !this.matches(":focus-within"))) {
      this.renderRoot.querySelector<HTMLElement>(".variables, [role=menuitem]")?.focus();
    }
  }

  override render() {
    const { menu } = this;
    const items = menu.items.filter((item) => !("action" in item) || item.towards === this.towards);
    // A variant of a verb, such as a crash during a write, stays under “More”.
    const verbs = menu.first.flatMap((name) => items.find((item) => nameOf(item) === name) ?? []);
    const rest = items.filter((item) => !verbs.includes(item));
    const pages = rest.length > 0 ? pagesOf(rest) : [];
    // The items change with the world, so the chosen page may be gone.
    const page = Math.min(this.page, pages.length);
    const expanded = page > 0;
    const more = { label: menuWords.more, open: () => this.#turnTo(page + 1) };
    const back = { label: menuWords.back, open: () => this.#turnTo(Math.max(0, page - 1)) };
    const variables = { label: menuWords.variables, open: () => this.#turnTo(VARIABLES) };
    const first = this.variables.length > 0 ? [variables, ...this.openers] : this.openers;
    const hasMore = page !== VARIABLES && page < pages.length;
    const openers = [...(page === 0 ? first : [back]), ...(hasMore ? [more] : [])];
    return html`
      <svg class="tether" aria-hidden="true"><path /><path class="end" /></svg>
      <header>
        <b id="title">${menu.title}</b>
        ${closeButton(words.close_the_menu, this.dismiss)}
        ${menu.note ? html`<small>${menu.note}</small>` : nothing}
      </header>
      ${
        page === VARIABLES
          ? html`<div class="variables" role="group" tabindex="0" aria-label=${menuWords.variables} @keydown=${this.#keydown}>${variableList(this.variables)}</div>`
          : nothing
      }
      <div role="menu" aria-labelledby="title" @keydown=${this.#keydown}>
        ${page !== 0 ? this.#groups(pages[page - 1] ?? []) : html`${this.#ways()}<div class="verbs" role="none">${verbs.map((item, at) => this.#item(item, at === 0))}</div>`}
        <div class="quiet" role="none">
          ${openers.map(({ label, open }) => html`<button role="menuitem" tabindex="-1" @click=${open}>${label}</button>`)}
        </div>
      </div>
      ${expanded || this.explained ? html`<p class="what">${this.#explanation()}</p>` : nothing}
    `;
  }

  #turnTo(page: number): void {
    this.page = page;
    this.#tallest = 0;
    this.explained = undefined;
  }

  #ways() {
    const { ends } = this.menu;
    const way = (towards: number | undefined) => html`<button
      role="menuitemradio"
      tabindex="-1"
      aria-checked=${towards === this.towards}
      @click=${() => {
        this.towards = towards;
      }}
    >${towards === undefined ? menuWords.both_directions : say(menuWords.towards, { replica: replicaName(towards) })}</button>`;
    return ends
      ? html`<div class="ways" role="group" aria-label=${menuWords.direction}>${[undefined, ...ends].map(way)}</div>`
      : nothing;
  }

  #groups(items: readonly MenuItem[]) {
    return [...new Set(items.map(({ group }) => group))].map(
      (group) => html`<div class="group" role="group" aria-label=${group}>
        <span aria-hidden="true">${group}</span>
        ${items.filter((item) => item.group === group).map((item) => this.#item(item, item === items[0]))}
      </div>`,
    );
  }

  #item(item: MenuItem, isFirst: boolean) {
    const expanded = this.page > 0;
    const explain = () => {
      this.explained = item.label;
    };
    const short = "action" in item ? (item.verb ?? item.short) : undefined;
    // After a click on “More” the first item has the focus, although the user has not chosen it.
    const focused = ({ target }: Event) =>
      expanded && (target as Element).matches(":focus-visible") && explain();
    return html`<button
      role="menuitem"
      tabindex=${isFirst ? 0 : -1}
      title=${expanded ? nothing : whatOf(item)}
      aria-label=${short === undefined ? nothing : item.label}
      aria-description=${whatOf(item)}
      aria-disabled=${item.refused === undefined ? nothing : "true"}
      @click=${() => (item.refused === undefined ? this.choose(item) : explain())}
      @focus=${focused}
      @pointerenter=${({ pointerType }: PointerEvent) => expanded && pointerType === "mouse" && explain()}
    >${short ?? item.label}</button>`;
  }

  #explanation() {
    const item = this.menu.items.find(({ label }) => label === this.explained);
    return item ? whatOf(item) : html`<span class="hint">${words.point_at_a_line}</span>`;
  }

  #keydown(event: KeyboardEvent) {
    if (event.key === "Escape" && this.page !== 0) {
      event.preventDefault();
      event.stopPropagation();
      this.#turnTo(Math.max(0, this.page - 1));
      return;
    }
    const items = [...this.renderRoot.querySelectorAll<HTMLElement>("[role=menu] button")];
    const way = /Left|Right/.test(event.key) ? "row" : "column";
    const next = itemAfter(event.key, items, items.indexOf(event.target as HTMLElement), way);
    if (next) {
      next.focus();
      event.preventDefault();
      event.stopPropagation();
    }
  }

  /** Measures and moves the menu. That forces layouts, so frames that change nothing are skipped. */
  #place(): void {
    const { around, style, page } = this;
    const lines = this.renderRoot.querySelector(".variables, [role=menu]")?.textContent;
    const placedFor = JSON.stringify([
      around,
      this.peers,
      this.menu.title,
      lines,
      page || this.explained,
    ]);
    if (placedFor === this.#placedFor) {
      return;
    }
    this.#placedFor = placedFor;
    style.maxHeight = "";
    style.minHeight = "";
    // The variables keep the room that their marks have needed, so that the menu does not move at each step.
    this.#tallest = page === VARIABLES ? Math.max(this.#tallest, this.offsetHeight) : 0;
    // `offsetHeight` is rounded, and a missing fraction would bring a scroll bar.
    const h = (this.#tallest || this.offsetHeight) + 1;
    const leastH = page > 0 ? LEAST_HEIGHT : h;
    // Only the variables are read beside the logs and the messages. They would rather cover a crashed replica.
    const logs = page === VARIABLES ? around.logs : undefined;
    const peers = page === VARIABLES ? this.peers : undefined;
    const replicas = peers ? [around.subject, ...peers] : around.replicas;
    const place = placeMenu(
      { w: this.offsetWidth, h, leastH },
      { ...around, logs, peers, replicas, visible: this.#visible() },
    );
    style.left = `${place.x}px`;
    style.top = `${place.y}px`;
    style.maxHeight = page > 0 ? `${place.h}px` : "";
    style.minHeight = `${this.#tallest}px`;
    const area = page === VARIABLES ? place : undefined;
    if (JSON.stringify(area) !== JSON.stringify(this.variablesArea)) {
      this.variablesArea = area;
      this.moved();
    }

    const dots = tetherOf(place, around).map(({ x, y }) => `M${x - place.x} ${y - place.y}h0`);
    const [line, end] = this.renderRoot.querySelectorAll(".tether path");
    line?.setAttribute("d", dots.join(""));
    end?.setAttribute("d", dots.at(-1) ?? "");
  }

  /**
   * Returns the area that is within both the element and the window, relative to the stage. For the variables it ends
   * with the stage, because the step buttons and the step's sentence are below.
   */
  #visible() {
    const stage = (this.offsetParent ?? this).getBoundingClientRect();
    const whole = clusterRoot(this)?.host.getBoundingClientRect() ?? stage;
    const { bottom } = this.showsVariables ? stage : whole;
    // A slide may scale the element.
    const scale = stage.height / this.around.height;
    const h = Math.min(bottom, innerHeight) / scale;
    return { x: 0, y: -stage.top / scale, w: this.around.width, h };
  }
}

function nameOf(item: MenuItem): string {
  return "action" in item ? tagOf(item.action) : (item.name ?? "");
}

/** Returns the description of an item's effect, or the reason why it is unavailable. */
function whatOf({ refused, what }: MenuItem): string {
  return refused === undefined ? what : say(words.not_now, { reason: refused });
}
