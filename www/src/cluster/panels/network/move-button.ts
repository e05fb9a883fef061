/** A button that makes one move. */
import { html, nothing } from "lit";

export interface Move {
  readonly label: string;
  /** The label for screen readers, which also names the subject. */
  readonly name?: string;
  readonly about: string;
  /** Makes the move. It is `undefined` while the move is impossible. */
  readonly make: (() => unknown) | undefined;
}

export function moveButton({ label, name, about, make }: Move, kind = "") {
  // A button with the attribute `disabled` would lose the focus.
  return html`<button class=${kind} title=${about} aria-label=${name ?? nothing} aria-disabled=${make ? nothing : "true"} @click=${() => make?.()}>${label}</button>`;
}
