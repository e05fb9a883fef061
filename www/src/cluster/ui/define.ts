/** Registers the parts of a cluster under their tag names. */
import type { LitElement } from "lit";
import { anyDocument } from "./any-document.js";

type Parts = Record<string, new () => LitElement>;
export type Elements<Group extends Parts> = { [Name in keyof Group]: InstanceType<Group[Name]> };

export function defineParts(parts: Parts): void {
  for (const [name, part] of Object.entries(parts)) {
    definePart(name, part);
  }
}

/**
 * Defines an element unless its name is taken. The element takes its sizes
 * from the cluster and not from the host's page, and it can be moved to another document.
 */
export function definePart(name: string, part: new () => LitElement): void {
  if (!customElements.get(name)) {
    customElements.define(name, anyDocument(part as typeof LitElement));
  }
}

/** Focuses a control. A part that is still on its way gets the focus when it has rendered. */
export async function focusWhenDefined(control: HTMLElement | null): Promise<void> {
  if (control?.matches(":not(:defined)")) {
    await customElements.whenDefined(control.localName);
    await (control as LitElement).updateComplete;
  }
  control?.focus();
}
