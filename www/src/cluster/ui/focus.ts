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
    const around = event.composedPath().slice(1);
    // The browser takes the focus from a hidden control at the end of the next frame.
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    const region = around.find(
      (node) => node instanceof HTMLElement && node.checkVisibility({ visibilityProperty: true }),
    );
    if (region && document.activeElement === document.body && document.hasFocus()) {
      focusRegion(region as HTMLElement);
    }
  };
  document.addEventListener("click", check, { capture: true });
}
