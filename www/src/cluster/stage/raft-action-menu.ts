/** The menu of actions for a subject on the stage. It covers no replica, and a dotted line ties it to its subject. */
import { html, LitElement, nothing } from "lit";
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import menuWords from "../../../../src/text/en/stage-menus.json" with { type: "json" };
import { replicaName } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { tagOf } from "../../base/wasm/match.js";
import { clusterRoot } from "../ui/cluster-root.js";
import { closeButton } from "../ui/dialog.js";
import { itemAfter } from "../ui/keys.js";
import { shared } from "../ui/styles/shared.css.js";
import { actionMenuStyle } from "./menu/action-menu.css.js";
import { iconOf } from "./menu/icons.js";
import { placeBar, placeMenu, type Shape, type Surroundings, tetherOf } from "./menu/placing.js";
import type { Variables } from "./menu/variables.js";
import type { Menu, MenuItem } from "./menu-items.js";

/** A line that opens more about the subject, and does not change the world. */
export interface Opener {
  readonly name: string;
  readonly label: string;
  readonly open: () => void;
}

/** The heights down to which the long list under “More” shrinks and scrolls, in pixels. */
const LEAST_HEIGHT: Record<Shape, number> = { column: 280, row: 230 };

export class RaftActionMenu extends LitElement {
  static override properties = {
    menu: { attribute: false },
    variables: { attribute: false },
    openers: { attribute: false },
    around: { attribute: false },
    choose: { attribute: false },
    dismiss: { attribute: false },
    explained: { state: true },
    expanded: { state: true },
    towards: { state: true },
  };
  static override styles = [shared, actionMenuStyle];
  declare menu: Menu;
  declare variables: readonly Variables[];
  declare openers: readonly Opener[];
  declare around: Surroundings;
  declare choose: (item: MenuItem) => void;
  declare dismiss: () => void;
  /** The label of the item whose explanation is shown. The items themselves are rebuilt in each frame. */
  declare private explained: string | undefined;
  /** True while the items under “More” replace the main verbs. */
  declare private expanded: boolean | undefined;
  /** The receiving end of the chosen direction of a link, or `undefined` for both directions. */
  declare private towards: number | undefined;

  /** The content and the surroundings for which the menu was last placed. */
  #placedFor = "";
  #hadFocus = true;

  override willUpdate(): void {
    this.#hadFocus = !this.hasUpdated || this.matches(":focus-within");
  }

  override updated(changed: Map<string, unknown>): void {
    this.#place();
    if (changed.has("expanded") || (this.#hadFocus && !this.matches(":focus-within"))) {
      this.renderRoot.querySelector<HTMLElement>("[role=menuitem]")?.focus();
    }
  }

  override render() {
    const { menu, expanded } = this;
    const items = menu.items.filter((item) => !("action" in item) || item.towards === this.towards);
    // A variant of a verb, such as a crash during a write, stays under “More”.
    const verbs = menu.first.flatMap((name) => items.find((item) => nameOf(item) === name) ?? []);
    const rest = items.filter((item) => !verbs.includes(item));
    const toggle = () => {
      this.expanded = !expanded;
      this.explained = undefined;
    };
    const more = { name: "more", label: menuWords.more, open: toggle };
    const back = { name: "back", label: menuWords.back, open: toggle };
    const openers = expanded ? [back] : [...this.openers, ...(rest.length > 0 ? [more] : [])];
    return html`
      <svg class="tether" aria-hidden="true"><path /><path class="end" /></svg>
      <header>
        <b id="title">${menu.title}</b>
        ${closeButton(words.close_the_menu, this.dismiss)}
        ${menu.note ? html`<small>${menu.note}</small>` : nothing}
      </header>
      <div role="menu" aria-labelledby="title" @keydown=${this.#keydown}>
        ${expanded ? this.#groups(rest) : html`${this.#ways()}<div class="verbs" role="none">${verbs.map((item, at) => this.#item(item, at === 0))}</div>`}
        <div class="quiet" role="none">
          ${openers.map(({ name, label, open }) => html`<button role="menuitem" tabindex="-1" @click=${open}>${iconOf(name)}${label}</button>`)}
        </div>
      </div>
      ${expanded ? nothing : this.variables.map(variableList)}
      ${expanded || this.explained ? html`<p class="what">${this.#explanation()}</p>` : nothing}
    `;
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
    const { expanded } = this;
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
    >${expanded ? nothing : iconOf(nameOf(item))}${short ?? item.label}</button>`;
  }

  #explanation() {
    const item = this.menu.items.find(({ label }) => label === this.explained);
    return item ? whatOf(item) : html`<span class="hint">${words.point_at_a_line}</span>`;
  }

  #keydown(event: KeyboardEvent) {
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
    const { around, style, expanded } = this;
    const lines = this.renderRoot.querySelector("[role=menu]")?.textContent;
    // Longer values may need another line.
    const letters = JSON.stringify(this.variables).length;
    const placedFor = JSON.stringify([
      around,
      this.menu.title,
      lines,
      expanded || this.explained || letters,
    ]);
    if (placedFor === this.#placedFor) {
      return;
    }
    this.#placedFor = placedFor;
    style.maxHeight = "";
    style.setProperty("--_gutter", around.gutter ? `${Math.floor(around.gutter.w)}px` : null);
    const measure = (shape: Shape) => {
      this.setAttribute("shape", shape);
      // `offsetHeight` is rounded, and a missing fraction would bring a scroll bar.
      const h = this.offsetHeight + 1;
      return { w: this.offsetWidth, h, leastH: expanded ? LEAST_HEIGHT[shape] : h };
    };
    const beside = placeMenu({ column: measure("column"), row: measure("row") }, around);
    const isInGutter = around.gutter && beside.x + beside.w <= around.gutter.x + around.gutter.w;
    const bar = around.sparesLogs && !expanded && !isInGutter ? this.#placeAsBar() : undefined;
    const place = bar ?? beside;
    this.setAttribute("shape", bar ? "bar" : beside.shape);
    style.left = `${place.x}px`;
    style.top = `${place.y}px`;
    style.maxHeight = `${place.h}px`;

    const dots = tetherOf(place, around).map(({ x, y }) => `M${x - place.x} ${y - place.y}h0`);
    const [line, end] = this.renderRoot.querySelectorAll(".tether path");
    line?.setAttribute("d", dots.join(""));
    end?.setAttribute("d", dots.at(-1) ?? "");
  }

  /** Measures the bar, and the room below the stage that is within both the element and the window. */
  #placeAsBar() {
    this.setAttribute("shape", "bar");
    const stage = (this.getRootNode() as ShadowRoot).host.getBoundingClientRect();
    const { bottom } = clusterRoot(this)?.host.getBoundingClientRect() ?? stage;
    // A slide may scale the element.
    const scale = stage.height / this.around.height;
    const room = (Math.min(bottom, innerHeight) - stage.bottom) / scale;
    return placeBar(this.offsetHeight + 1, room, this.around);
  }
}

function variableList(variables: Variables) {
  return html`<dl>${Object.entries(variables).map(([name, value]) => html`<div><dt>${name}</dt> <dd>${value}</dd></div> `)}</dl>`;
}

function nameOf(item: MenuItem): string {
  return "action" in item ? tagOf(item.action) : (item.name ?? "");
}

/** Returns the description of an item's effect, or the reason why it is unavailable. */
function whatOf({ refused, what }: MenuItem): string {
  return refused === undefined ? what : say(words.not_now, { reason: refused });
}
