/** Keeps the keyboard's place when a control disappears. */

/**
 * Focuses an element that is not a control. It has `tabindex="-1"` only until the focus leaves it,
 * because Tab skips the whole shadow tree of such an element.
 */
export function focusRegion(region: HTMLElement): void {
  const isFocusable = region.hasAttribute("tabindex");
  if (!isFocusable) {
    region.tabIndex = -1;
  }
  region.focus({ preventScroll: true });
  if (!isFocusable) {
    dropTabStop(region);
  }
}

/** Takes an element out of the tab order, but neither its content nor its focus. */
export function dropTabStop(region: HTMLElement): void {
  // An element also gets `blur` when the user changes to another window.
  if ((region.getRootNode() as ShadowRoot).activeElement === region) {
    region.tabIndex = -1;
    region.addEventListener("blur", () => region.tabIndex < 0 && dropTabStop(region), {
      once: true,
    });
  } else {
    region.removeAttribute("tabindex");
  }
}

/**
 * If a control disappears when a key presses it, and its own code does not move the focus, focuses
 * the nearest region that remains. Only our own documents do this, since a host manages its own focus.
 */
export function catchLostFocus(): void {
  const check = async (event: MouseEvent) => {
    if (event.detail > 0 || !event.isTrusted) {
      return;
    }
    const path = event.composedPath();
    // The browser takes the focus from a hidden control at the end of the next frame.
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    restoreFocus(path);
  };
  document.addEventListener("click", check, { capture: true });
}

/** The elements under the latest press of a pointer, unless a key has been pressed since. */
let pressed: WeakSet<EventTarget> | undefined;

/** True if the latest input came from a pointer. A focus that a script has set may match `:focus-visible` even then. */
export function usesPointer(): boolean {
  return pressed !== undefined;
}

function notePress(event: Event): void {
  pressed = event.type === "pointerdown" ? new WeakSet(event.composedPath()) : undefined;
}

/** Keeps the focus inside an element, if a control loses it by disappearing while `isWanted` holds. */
export function keepFocusIn(host: HTMLElement, isWanted: () => boolean): void {
  for (const type of ["pointerdown", "keydown"]) {
    host.ownerDocument.addEventListener(type, notePress, { capture: true });
  }
  host.addEventListener("focusout", (event) => isWanted() && followFocusOut(event, host));
}

async function followFocusOut(event: Event, host: HTMLElement): Promise<void> {
  const whole = event.composedPath();
  const path = whole.slice(0, whole.indexOf(host));
  // The event comes just before a control is removed. One that is still there has been left by the user.
  await Promise.resolve();
  // A press on the page around the element closes a menu, and the focus then belongs to that page.
  if (!isShown(path[0]) && (pressed?.has(host) ?? true)) {
    // The control's own code may know a better place.
    await new Promise(requestAnimationFrame);
    restoreFocus(path);
  }
}

/** Returns the focused control inside an element, and then the regions around that control. */
export function focusPath(host: Element): Element[] {
  const focused = host.shadowRoot?.activeElement;
  const path = focused ? focusPath(focused) : [];
  for (let around = focused; around; around = around.parentElement) {
    path.push(around);
  }
  return path;
}

/** If the focus has fallen to the body, focuses the nearest remaining region around the path's first node. */
export function restoreFocus(path: readonly EventTarget[]): void {
  if (document.activeElement === document.body && document.hasFocus()) {
    const region = path.slice(1).find(isShown);
    if (region) {
      focusRegion(region);
    }
  }
}

function isShown(node: EventTarget | undefined): node is HTMLElement {
  return node instanceof HTMLElement && node.checkVisibility({ visibilityProperty: true });
}
