/**
 * Lets the figures of one page differ in language. An update borrows its element's language, and gives the previous
 * one back. The reader's input changes the language for good, so that it still holds after a handler's `await`.
 */
import type { LitElement } from "lit";
import type { LanguagePart } from "../../base/languages/language-files.js";
import {
  inLanguageOf,
  languageAt,
  loadLanguage,
  watchLanguage,
} from "../../base/languages/languages.js";
import { type Language, useLanguage } from "../../base/text/language.js";

// biome-ignore lint/suspicious/noExplicitAny: what a mixin must take.
type Construct<T> = new (...args: any[]) => T;
export type LitClass = Construct<LitElement> & Pick<typeof LitElement, keyof typeof LitElement>;

/** The members that an element may have. */
interface Translated {
  /** The part of its language that the element downloads, for itself and the elements inside it. */
  readonly languagePart?: LanguagePart;
  /** Replaces the sentences that the element keeps between updates. */
  languageChanged?(): void;
}

const INPUTS = [
  "pointerdown",
  "pointermove",
  "pointerup",
  "click",
  "keydown",
  "focusin",
  "input",
  "drop",
];

/** Returns a subclass whose elements follow the nearest `lang`. */
export function anyLanguage<Base extends LitClass>(Part: Base): Base {
  return class extends Part {
    #language: Language | undefined;
    #leave: (() => void) | undefined;
    readonly #enter = () => useLanguage(languageAt(this));

    override connectedCallback(): void {
      this.#leave = watchLanguage(this, () => this.#follow(this as Translated));
      for (const type of (this as Translated).languagePart ? INPUTS : []) {
        this.addEventListener(type, this.#enter, true);
      }
      inLanguageOf(this, () => super.connectedCallback());
    }

    override disconnectedCallback(): void {
      super.disconnectedCallback();
      this.#leave?.();
    }

    protected override performUpdate(): void {
      inLanguageOf(this, () => super.performUpdate());
      restoreChangedTexts(this.renderRoot);
    }

    #follow(element: Translated): void {
      if (element.languagePart) {
        void loadLanguage(this, element.languagePart);
      }
      const before = this.#language;
      this.#language = languageAt(this);
      if (before !== this.#language) {
        if (element.languagePart) {
          this.#enter();
        }
        if (before) {
          inLanguageOf(this, () => element.languageChanged?.());
          this.requestUpdate();
        }
      }
    }
  };
}

/**
 * Chrome's “Translate” replaces each text node by a `font` element, on which Lit then sets `data` in vain. This puts
 * the new text in that element's place, and the browser translates it afresh.
 */
function restoreChangedTexts(root: ParentNode | undefined): void {
  for (const font of root?.querySelectorAll("font") ?? []) {
    if ("data" in font) {
      font.replaceWith(String(font.data ?? ""));
    }
  }
}
