/**
 * Whether a page is light or dark where an element stands, whatever the system has: many pages are
 * always white, and others have a switch of their own.
 */
import { luminance } from "../canvas/colour.js";

/** Above this the colour behind the element counts as light; it is that of middle grey. */
const LIGHT_FROM = 0.18;
/** A colour that lets more through than this does not hide what is behind it. */
const HIDES_FROM = 0.5;

export type Scheme = "light" | "dark";

/** Tells an element the scheme of its page, at once and whenever that changes. */
export class PageScheme {
  readonly #element: Element;
  readonly #changed: (scheme: Scheme) => void;
  readonly #system = matchMedia("(prefers-color-scheme: dark)");
  readonly #look = () => {
    const scheme = schemeBehind(this.#element);
    if (scheme !== this.#last) {
      this.#last = scheme;
      this.#changed(scheme);
    }
  };
  /** A page's own switch sets a class or an attribute at its root or body. */
  readonly #switched = new MutationObserver(this.#look);
  #last: Scheme | undefined;

  constructor(element: Element, changed: (scheme: Scheme) => void) {
    this.#element = element;
    this.#changed = changed;
  }

  follow(): void {
    const { ownerDocument: page } = this.#element;
    this.#switched.observe(page.documentElement, { attributes: true });
    if (page.body) {
      this.#switched.observe(page.body, { attributes: true });
    }
    this.#system.addEventListener("change", this.#look);
    // Style sheets may come late, and colours may fade from one scheme to the other.
    page.defaultView?.addEventListener("load", this.#look);
    page.addEventListener("transitionend", this.#look);
    this.#look();
  }

  leave(): void {
    const { ownerDocument: page } = this.#element;
    this.#switched.disconnect();
    this.#system.removeEventListener("change", this.#look);
    page.defaultView?.removeEventListener("load", this.#look);
    page.removeEventListener("transitionend", this.#look);
  }
}

/** By the first colour behind the element; where there is none, by the `color-scheme` of the page. */
function schemeBehind(element: Element): Scheme {
  for (let around = parentOf(element); around; around = parentOf(around)) {
    const brightness = luminanceOf(getComputedStyle(around).backgroundColor);
    if (brightness !== undefined) {
      return brightness < LIGHT_FROM ? "dark" : "light";
    }
  }
  const { colorScheme } = getComputedStyle(element.ownerDocument.documentElement);
  const [light, dark] = ["light", "dark"].map((name) => colorScheme.split(" ").includes(name));
  const system = matchMedia("(prefers-color-scheme: dark)").matches;
  return dark && (system || !light) ? "dark" : "light";
}

/** The element around another as it is drawn, also across the borders of shadow trees. */
function parentOf(element: Element): Element | null {
  const { assignedSlot, parentNode } = element;
  return (
    assignedSlot ?? (parentNode instanceof ShadowRoot ? parentNode.host : element.parentElement)
  );
}

let reader: OffscreenCanvasRenderingContext2D | null | undefined;

/** `undefined` for a colour that one can see through. */
function luminanceOf(css: string): number | undefined {
  // Drawn on a canvas, a colour in any notation becomes numbers.
  reader ??= new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  if (!reader) {
    return undefined;
  }
  reader.clearRect(0, 0, 1, 1);
  reader.fillStyle = css;
  reader.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0, alpha = 0] = reader.getImageData(0, 0, 1, 1).data;
  return alpha / 255 < HIDES_FROM ? undefined : luminance([red, green, blue]);
}
