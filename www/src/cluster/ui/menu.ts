/**
 * A button that opens a list of further controls over the page. The list is a native popover, so the
 * browser closes it at Escape and at a click elsewhere.
 */
import { html, type LitElement, nothing } from "lit";
import { type Command, keyName } from "../../model/commands.js";
import type { Controller } from "../../model/controller.js";
import { clusterRoot } from "./cluster-root.js";
import { downIcon } from "./icons.js";
import { itemAfter } from "./keys.js";

/** The distance between the button and its list, in pixels. */
const GAP = 4;
/** The most lines that a page of a long list has. With the lines that lead back and out, a menu then shows twelve. */
const PAGE_MAX = 10;

/**
 * Renders a menu's button and its list. There can be only one menu per shadow root, because the
 * list has a fixed ID. The root must include `menuStyle`. With a `face`, the button is quiet and
 * shows that instead of the label.
 */
export function menu(label: string, lines: unknown, face?: unknown) {
  return html`<button class=${face ? "opener quiet" : "opener"} popovertarget="menu" aria-label=${face ? label : nothing} @keydown=${keydown}>
      ${face ?? html`<span>${label}</span>${downIcon}`}
    </button>
    <div id="menu" class="menu" popover role="group" aria-label=${label}
      @beforetoggle=${toggling}
      @keydown=${keydown}
    >
      ${lines}
    </div>`;
}

/** True if the menu of a part is open. The part renders again whenever that changes. */
export function isMenuOpen({ renderRoot }: LitElement): boolean {
  return renderRoot.querySelector(".menu[data-open]") !== null;
}

/** Renders a line that replaces the menu's other lines with `lines`, and then leads back. */
export function submenu(name: string, lines: unknown, part?: string) {
  const toggle = ({ currentTarget }: Event) => {
    const line = currentTarget as HTMLElement;
    const opens = line.getAttribute("aria-expanded") === "false";
    line.setAttribute("aria-expanded", String(opens));
    // A search field would bring up a phone's keyboard.
    const first = linesIn(line.nextElementSibling as Element).find((it) => it.matches("button"));
    (first ?? line).focus();
  };
  return html`<div class="submenu" part=${part ?? nothing}>
    <button class="entry" aria-label=${name} aria-expanded="false" @click=${toggle}><span>${name}</span>${downIcon}</button>
    <div role="group" aria-label=${name}>${lines}</div>
  </div>`;
}

/** Divides a long list into pages. Each page but the last leaves room for a line that leads on. */
export function pagesOf<T>(lines: readonly T[]): (readonly T[])[] {
  return lines.length <= PAGE_MAX
    ? [lines]
    : [lines.slice(0, PAGE_MAX - 1), ...pagesOf(lines.slice(PAGE_MAX - 1))];
}

export interface LineOptions {
  /** A short explanation under the name. */
  readonly about?: string | undefined;
  /** The keyboard shortcut, as in `KeyboardEvent.key`. */
  readonly key?: string | undefined;
  /**
   * For a line that is one of several alternatives, true if it is the selected one. Omitted for
   * other lines.
   */
  readonly chosen?: boolean;
  readonly disabled?: boolean;
  /** True if the menu stays open, because the line is often used several times in a row. */
  readonly repeats?: boolean;
  /** True if the result appears in the status line. A menu that covers that line then closes, despite `repeats`. */
  readonly writesStatus?: boolean;
}

/** Returns a line of a menu. */
export function menuLine(name: string, run: () => void, options: LineOptions = {}) {
  const { about, key, chosen, disabled = false, repeats = false, writesStatus = false } = options;
  const click = ({ currentTarget }: Event) => {
    if (!repeats || (writesStatus && coversStatus(currentTarget as Element))) {
      closeMenuAround(currentTarget as Element);
    }
    if (!disabled) {
      run();
    }
  };
  // Use `aria-disabled` rather than `disabled`, so that a focused line keeps the focus when it
  // becomes disabled.
  return html`<button
    class="entry"
    aria-label=${name}
    aria-description=${about ?? nothing}
    aria-pressed=${chosen ?? nothing}
    aria-disabled=${disabled ? "true" : nothing}
    @click=${click}
  >
    <span>${name}${about === undefined ? nothing : html`<small>${about}</small>`}</span>
    ${key === undefined ? nothing : html`<kbd>${keyName(key)}</kbd>`}
  </button>`;
}

/** Closes the menu of which the element is a line, if there is one. */
export function closeMenuAround(line: Element): void {
  const { host } = line.getRootNode() as Partial<ShadowRoot>;
  const selector = ".menu[popover]";
  (line.closest<HTMLElement>(selector) ?? host?.closest<HTMLElement>(selector))?.togglePopover(
    false,
  );
}

/** True if the menu of which the element is a line lies over the cluster's status line. */
function coversStatus(line: Element): boolean {
  const list = line.closest(".menu")?.getBoundingClientRect();
  const row = clusterRoot(line)?.querySelector(".line")?.getBoundingClientRect();
  return Boolean(list && row && list.top < row.bottom && row.top < list.bottom);
}

/**
 * Returns the line for a command, with the command's name. Only our own site also shows the shortcut, because an
 * embedded cluster takes no keys while a menu has the focus.
 */
export function commandLine(command: Command, controller: Controller, options: LineOptions = {}) {
  const { state } = controller;
  return menuLine(command.label(state), () => void command.run(controller), {
    key: controller.state.fillsWindow ? command.keys[0] : undefined,
    disabled: command.enabled?.(state) === false,
    ...options,
  });
}

/**
 * Moves the focus back to a popover's button if the popover is closing with the focus inside it.
 * Chromium does not do that by itself inside a shadow root.
 */
export function returnFocus({ currentTarget }: Event): void {
  const popover = currentTarget as HTMLElement;
  if (popover.matches(":focus-within")) {
    (popover.previousElementSibling as HTMLElement).focus();
  }
}

/**
 * Hides the menu around a dialog while the dialog is open, so that no click or key reaches a line behind it. The menu
 * can't close, because it contains the dialog.
 */
export function coverMenu({ currentTarget, newState }: ToggleEvent): void {
  let part = currentTarget as Element | undefined;
  while (part && !part.closest(".menu")) {
    part = (part.getRootNode() as Partial<ShadowRoot>).host;
  }
  part?.closest(".menu")?.toggleAttribute("data-covered", newState === "open");
}

/** Opens the menu and the submenu that hold a line. A dialog in a closed menu would be hidden. */
export function openMenuAround(line: Element): void {
  line.closest<HTMLElement>(".menu")?.togglePopover(true);
  line.closest(".submenu")?.querySelector("button")?.setAttribute("aria-expanded", "true");
}

function toggling(event: ToggleEvent): void {
  const list = event.currentTarget as HTMLElement;
  // A dialog that is removed while it is open sends no event.
  list.removeAttribute("data-covered");
  if (list.toggleAttribute("data-open", event.newState === "open")) {
    for (const line of list.querySelectorAll("[aria-expanded]")) {
      line.setAttribute("aria-expanded", "false");
    }
    place(list);
  } else {
    returnFocus(event);
  }
  ((list.getRootNode() as ShadowRoot).host as LitElement).requestUpdate();
}

/** Puts the list below its button, or above it if there is much more room, and within the cluster's width. */
function place(list: HTMLElement): void {
  const button = list.previousElementSibling?.getBoundingClientRect();
  const view = list.ownerDocument.defaultView;
  if (!button || !view) {
    return;
  }
  const cluster = clusterRoot(list)?.host.getBoundingClientRect() ?? button;
  const below = view.innerHeight - button.bottom;
  const upwards = button.top > 1.5 * below;
  list.toggleAttribute("data-upwards", upwards);
  // A popover is positioned relative to the page, not to its parent.
  const pixels = {
    "--_top": view.scrollY + (upwards ? button.top - GAP : button.bottom + GAP),
    "--_left": view.scrollX + button.left,
    "--_right": view.scrollX + Math.min(cluster.right, view.innerWidth) - 2 * GAP,
    "--_room": (upwards ? button.top : below) - 3 * GAP,
  };
  for (const [property, value] of Object.entries(pixels)) {
    list.style.setProperty(property, `${value}px`);
  }
}

/**
 * Moves the focus through an open menu with the arrow keys, and into and out of submenus. Stops
 * those keys and Escape from propagating to the page.
 */
function keydown(event: KeyboardEvent): void {
  const root = (event.currentTarget as Element).getRootNode() as ShadowRoot;
  const list = root.querySelector<HTMLElement>(".menu:popover-open");
  const path = event.composedPath();
  // A line may have opened a dialog, which has its own keys.
  const isInDialog = path
    .slice(0, path.indexOf(root))
    .some((node) => (node as Element).role === "dialog");
  if (!list || isInDialog) {
    return;
  }
  // A slider or a field needs the horizontal keys for itself.
  if ((path[0] as Element).localName === "input" && /Left|Right|Home|End/.test(event.key)) {
    return;
  }
  const lines = linesIn(list);
  const here = lines.indexOf(path[0] as HTMLElement);
  const toggle = submenuLineFor(event.key, lines, lines[here]);
  if (toggle) {
    event.preventDefault();
    event.stopPropagation();
    toggle.click();
    return;
  }
  const way = /Left|Right/.test(event.key) ? "row" : "column";
  // From the menu's button, the up arrow leads to the last line.
  const next = itemAfter(event.key, lines, here < 0 && event.key === "ArrowUp" ? 0 : here, way);
  if (next) {
    event.preventDefault();
    next.focus();
  }
  if (next || event.key === "Escape") {
    event.stopPropagation();
  }
}

/** Returns the line by which a key enters or leaves a submenu, if it does. */
function submenuLineFor(key: string, lines: HTMLElement[], focused: HTMLElement | undefined) {
  if (key === "ArrowRight") {
    return focused?.matches("[aria-expanded=false]") ? focused : undefined;
  }
  // Between two buttons in one row, the left arrow only moves the focus.
  const leaves = key === "Escape" || (key === "ArrowLeft" && !focused?.matches(".plain + .plain"));
  return leaves ? lines.find((line) => line.matches("[aria-expanded=true]")) : undefined;
}

/** Returns the visible controls among which the arrow keys move, including those of nested parts. */
function linesIn(list: ParentNode): HTMLElement[] {
  return [...list.querySelectorAll<HTMLElement>("*")].flatMap((element) => {
    if (element.shadowRoot) {
      return linesIn(element.shadowRoot);
    }
    const isLine = element.matches("a, button, input[type=range], input.line:enabled");
    return isLine && element.getClientRects().length > 0 ? [element] : [];
  });
}
