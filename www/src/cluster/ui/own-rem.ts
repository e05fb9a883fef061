/**
 * Gives the element its own `rem` unit. Its style sheets are written in `rem`, but a host's root
 * may have any font size, such as 62.5 %. So `rem` is rewritten to a custom property that the
 * outermost element derives from its own font size. In the condition of a container query it is
 * rewritten to `em`, the container's font size.
 */
import { type CSSResultOrNative, unsafeCSS } from "lit";
import { OWN_REM } from "../../picture/canvas/pixels.js";

const rewritten = new WeakMap<CSSResultOrNative, CSSResultOrNative>();

/**
 * Rewrites a style sheet to use the element's own `rem`. Results are cached, so that the parts
 * still share one sheet.
 */
export function inOwnRem(style: CSSResultOrNative): CSSResultOrNative {
  if (!("cssText" in style)) {
    return style;
  }
  const known = rewritten.get(style);
  if (known) {
    return known;
  }
  const text = style.cssText
    .replace(/@container[^{]*\{/g, (condition) => condition.replace(/([\d.]+)rem\b/g, "$1em"))
    .replace(/(-?[\d.]+)rem\b/g, `calc($1 * var(${OWN_REM}))`);
  const sheet = unsafeCSS(text);
  rewritten.set(style, sheet);
  return sheet;
}

/**
 * Registers the custom property as a length in a window. Only then do all parts inherit the
 * outermost element's computed `em`.
 */
export function defineOwnRem(view: (Window & typeof globalThis) | null): void {
  try {
    view?.CSS.registerProperty({
      name: OWN_REM,
      syntax: "<length>",
      inherits: true,
      initialValue: "16px",
    });
  } catch {
    // The property is already registered.
  }
}
