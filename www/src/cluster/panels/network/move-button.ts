/** A button that makes one move. */
import { html, nothing } from "lit";

export interface Move {
  readonly label: string;
  /** The label for screen readers, which also names the subject. */
  readonly name?: string;
  readonly about?: string;
  /** True if quick presses are meant as several moves. Otherwise a double click makes one. */
  readonly repeats?: boolean;
  /** Makes the move. It is `undefined` while the move is impossible. */
  readonly make: (() => unknown) | undefined;
}

export function moveButton({ label, name, about, repeats, make }: Move, kind = "") {
  const press = ({ detail: clicks }: MouseEvent) => (repeats || clicks !== 2) && make?.();
  // A button with the attribute `disabled` would lose the focus.
  return html`<button class=${kind} title=${about ?? nothing} aria-label=${name ?? nothing} aria-disabled=${make ? nothing : "true"} @click=${press}>${label}</button>`;
}
