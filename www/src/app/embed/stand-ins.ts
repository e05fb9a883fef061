/**
 * In a browser that is too old, registers the tags as stand-ins, which show the reason and the author's
 * fallback. Entry points import this file first, because any other file may throw there while it loads.
 */
import words from "../../../../src/text/en/browsers.json" with { type: "json" };
import { isTooOld } from "../../cluster/ui/browser.js";
import type { Failure } from "../../model/state/events.js";

if (typeof customElements !== "undefined" && typeof document !== "undefined" && isTooOld()) {
  for (const tag of ["raft-cluster", "raft-logs", "raft-story"].filter(
    (tag) => !customElements.get(tag),
  )) {
    customElements.define(tag, standIn(tag !== "raft-cluster"));
  }
}

function standIn(holdsText: boolean): CustomElementConstructor {
  return class extends HTMLElement {
    constructor() {
      super();
      const reason = document.createElement("p");
      reason.setAttribute("role", "alert");
      reason.textContent = words.too_old;
      const fallback = document.createElement("slot");
      if (holdsText) {
        fallback.style.cssText = "font-family: monospace; white-space: pre-line";
      }
      const box = document.createElement("div");
      box.setAttribute("part", "absent");
      box.style.cssText = "padding: 0 1em 1em; border: 1px solid gray; border-radius: 8px";
      box.append(reason, fallback);
      this.attachShadow({ mode: "open" }).append(box);
    }

    connectedCallback(): void {
      if (!holdsText) {
        // The host may be waiting for `raft-ready`. The delay lets it add its listeners first.
        const detail: Failure = { message: words.too_old, code: "core" };
        const event = new CustomEvent("raft-error", { detail, bubbles: true, composed: true });
        setTimeout(() => this.dispatchEvent(event));
      }
    }
  };
}
