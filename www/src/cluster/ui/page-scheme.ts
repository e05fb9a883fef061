/**
 * Detects whether the page behind an element is light or dark. The system setting is not enough,
 * because many pages are always white and others have their own switch.
 */
import { luminance } from "../../picture/canvas/colour.js";
import { parentOf } from "./cluster-root.js";

/** The luminance from which a background counts as light. It is the luminance of middle grey. */
const LIGHT_FROM = 0.18;
/** The minimum opacity at which a background colour counts as hiding what is behind it. */
const HIDES_FROM = 0.5;

export type Scheme = "light" | "dark";

/** Reports the page's colour scheme to an element, initially and whenever the scheme changes. */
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
  /**
   * Watches the page's root and body, where a page's own theme switch sets a class or an attribute.
   */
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
    // Check again after the page loads and after each transition, because style sheets may arrive
    // late and colours may fade from one scheme to the other.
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

/**
 * Returns the scheme of the nearest ancestor's background that is at least half opaque. Without
 * such a background, uses the page's `color-scheme`, and the system setting if the page allows both
 * schemes.
 */
function schemeBehind(element: Element): Scheme {
  for (let around = parentOf(element); around; around = parentOf(around)) {
    const brightness = luminanceOf(getComputedStyle(around).backgroundColor);
    if (brightness !== undefined) {
      return brightness < LIGHT_FROM ? "dark" : "light";
    }
  }
  const page = element.ownerDocument;
  const styled = getComputedStyle(page.documentElement).colorScheme;
  // A scheme that a meta tag declares does not appear in the computed style.
  const declared = page.querySelector<HTMLMetaElement>("meta[name=color-scheme]")?.content;
  const colorScheme = styled === "normal" ? (declared ?? styled) : styled;
  const [light, dark] = ["light", "dark"].map((name) => colorScheme.split(" ").includes(name));
  const system = matchMedia("(prefers-color-scheme: dark)").matches;
  return dark && (system || !light) ? "dark" : "light";
}

let reader: OffscreenCanvasRenderingContext2D | null | undefined;

/** Returns the luminance of a CSS colour, or `undefined` if the colour is mostly transparent. */
function luminanceOf(css: string): number | undefined {
  // Drawing the colour on a canvas converts any CSS notation to numbers.
  reader ??= new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  if (!reader) {
    return undefined;
  }
  reader.clearRect(0, 0, 1, 1);
  reader.fillStyle = css;
  reader.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0, alpha = 0] = reader.getImageData(0, 0, 1, 1).data;
  return alpha / 255 < HIDES_FROM ? undefined : luminance({ red, green, blue });
}
