/** Defines the instruments' elements. */
import type { LitElement } from "lit";
import { anyDocument } from "../ui/any-document.js";

/**
 * Defines an element unless its name is taken. Like the cluster's other parts, it takes its sizes
 * from the cluster and not from the host's page, and it can be moved to another document.
 */
export function definePart(name: string, part: new () => LitElement): void {
  if (!customElements.get(name)) {
    customElements.define(name, anyDocument(part as typeof LitElement));
  }
}
