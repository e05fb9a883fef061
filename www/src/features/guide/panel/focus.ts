/** Decides when the guide may move the keyboard's focus. An embedded element never takes it from its host. */
import type { LitElement } from "lit";
import { hasModifier } from "../../../cluster/ui/keys.js";

/** The buttons that the arrow keys press. */
const ARROWS: Record<string, string> = {
  ArrowRight: ".big.forward, .big.down",
  ArrowLeft: ".back",
};

/** Returns the `<raft-cluster>` that a part belongs to. */
function clusterOf(part: Element): LitElement | undefined {
  return (part.getRootNode() as Partial<ShadowRoot>).host as LitElement | undefined;
}

/** True if the focus is inside the `<raft-cluster>` that a part belongs to. */
export function isFocusInCluster(part: Element): boolean {
  return clusterOf(part)?.matches(":focus-within") ?? false;
}

/**
 * True if the guide may take the focus, because the focus is only on the page's body, its `<main>`
 * or the link “Learn”. Always false in a frame.
 */
export function isFocusFree(): boolean {
  const { activeElement } = document;
  return window.top === window && (activeElement?.matches('body, main, a[href="#learn"]') ?? true);
}

/**
 * Focuses the choices of an open question, or else the big button, once the part is visible. A live region is silent
 * while it appears, so with `describes` the control has the heading and the text as its description.
 */
export async function focusMainControl(part: LitElement, describes: boolean): Promise<void> {
  await clusterOf(part)?.updateComplete;
  const control = part.renderRoot.querySelector<HTMLElement>(".answers:has(:enabled), .big");
  if (control && describes) {
    const texts = [...part.renderRoot.querySelectorAll(".words > :is(h2, p):not(#how)")];
    control.ariaDescription = texts.map(({ textContent }) => textContent.trim()).join("\n");
    control.addEventListener("blur", () => dropDescription(part), { once: true });
  }
  // On a touch screen, a focus ring on arrival is only noise.
  const quietly = matchMedia("(pointer: coarse)").matches && !isFocusInCluster(part);
  control?.focus({ preventScroll: true, ...(quietly ? { focusVisible: false } : {}) });
}

/** Removes the description that `focusMainControl` has given. */
export function dropDescription(part: LitElement): void {
  for (const control of part.renderRoot.querySelectorAll(".answers, .big")) {
    control.ariaDescription = null;
  }
}

/** Goes forward or back at an arrow key, if the focus is on the big button or one beside it. */
export function pressArrow({ shadowRoot }: LitElement, event: KeyboardEvent): void {
  const selector = ARROWS[event.key];
  if (selector && shadowRoot?.activeElement?.matches(".act button") && !hasModifier(event)) {
    event.preventDefault();
    shadowRoot.querySelector<HTMLElement>(selector)?.click();
  }
}
