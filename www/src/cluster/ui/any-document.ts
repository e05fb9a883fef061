/**
 * Lets elements move into another document, such as an iframe's. A shared style sheet belongs to
 * the document that created it and cannot be used in another, so there each element gets a copy of
 * its styles. In every document, sizes use the element's own `rem` (see `own-rem.ts`).
 */

import { adoptStyles, type CSSResultOrNative, type LitElement } from "lit";
import { anyLanguage, type LitClass } from "./any-language.js";
import { defineOwnRem, inOwnRem } from "./own-rem.js";

/** The maximum nesting depth of lists of styles. */
const STYLES_DEPTH = 9;

/** Returns a subclass whose elements work in any document, and in its language. */
export function anyDocument<Base extends LitClass>(Part: Base): Base {
  return class extends anyLanguage(Part) {
    static override styles = ([Part.styles ?? []].flat(STYLES_DEPTH) as CSSResultOrNative[]).map(
      inOwnRem,
    );

    protected override createRenderRoot(): HTMLElement | DocumentFragment {
      if (this.ownerDocument === document) {
        return super.createRenderRoot();
      }
      const { shadowRootOptions } = this.constructor as typeof LitElement;
      const root = this.shadowRoot ?? this.attachShadow(shadowRootOptions);
      dress(root, this.constructor as typeof LitElement);
      return root;
    }

    adoptedCallback(): void {
      if (this.shadowRoot) {
        dress(this.shadowRoot, this.constructor as typeof LitElement);
      }
    }
  };
}

/**
 * Applies the element's styles to a shadow root, as shared sheets or as `<style>` copies, whichever
 * its document allows.
 */
function dress(root: ShadowRoot, { elementStyles }: typeof LitElement): void {
  for (const written of root.querySelectorAll("style[data-written]")) {
    written.remove();
  }
  if (root.ownerDocument === document) {
    adoptStyles(root, elementStyles);
    return;
  }
  defineOwnRem(root.ownerDocument.defaultView);
  for (const style of elementStyles) {
    const written = root.ownerDocument.createElement("style");
    written.dataset.written = "";
    written.textContent = textOf(style);
    root.append(written);
  }
}

function textOf(style: CSSResultOrNative): string {
  return "cssText" in style
    ? style.cssText
    : [...style.cssRules].map(({ cssText }) => cssText).join("\n");
}
