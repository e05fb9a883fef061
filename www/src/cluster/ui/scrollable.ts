/** Lets the keyboard reach a box of text that is too small for its content. */
import { type ElementPart, noChange } from "lit";
import { Directive, directive } from "lit/directive.js";
import { dropTabStop } from "./focus.js";

class Scrollable extends Directive {
  #isWatching = false;

  override render() {
    return noChange;
  }

  override update({ element }: ElementPart) {
    if (!this.#isWatching) {
      this.#isWatching = true;
      void watch(element as HTMLElement);
    }
    return noChange;
  }
}

/**
 * Makes a box a tab stop while its content overflows. The observers are reachable only from the
 * box, so they are garbage-collected with it.
 */
async function watch(box: HTMLElement): Promise<void> {
  // After this `await` the box is rendered, and a custom element has its shadow root.
  await (box.localName.includes("-") && customElements.whenDefined(box.localName));
  const content = box.shadowRoot ?? box;
  const sizes = new ResizeObserver(() => {
    const overflows = box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth;
    if (overflows && getComputedStyle(box).overflowY === "auto") {
      box.tabIndex = 0;
    } else if (box.tabIndex === 0) {
      dropTabStop(box);
    }
  });
  // Observing afresh measures the box after the browser's next layout, without forcing one.
  const observe = () => {
    sizes.disconnect();
    for (const element of [box, ...content.children]) {
      sizes.observe(element);
    }
  };
  const changes = { subtree: true, childList: true, characterData: true };
  new MutationObserver(observe).observe(content, changes);
  observe();
}

/**
 * A directive that makes a box a tab stop while its content overflows, which depends on the font
 * and the text. Use it as `<p ${scrollable()}>…</p>`. A box that always holds a control does not
 * need it.
 */
export const scrollable = directive(Scrollable);
