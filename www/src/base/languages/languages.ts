/** Gives each element the language of the nearest `lang`, once that language has arrived. */

import { refreshEntry } from "../loading/entry.js";
import { ENGLISH, Language, type Translations, withLanguage } from "../text/language.js";
import { CODES, DEFAULT_CODE, FILES, type LanguagePart } from "./language-files.js";
import { fetchTranslations, givenTranslations, LANGUAGE_FILES, matching } from "./translations.js";

/** A figure waits this long for its language. It then starts in English, and changes later. */
const WAIT_MS = 4000;

const languages = new Map<string, Language>();
/** Every frame asks for its language, and matching is slow. */
const byTag = new Map<string, Language>();
const complete = new Set<string>();
const downloads = new Map<string, Promise<void>>();
const listeners = new Set<() => void>();
let attributes: MutationObserver | undefined;

export function languageAt(element: Element): Language {
  const tag = languages.size > 0 ? tagAt(element) : "";
  const language =
    byTag.get(tag) ?? languages.get(matching(tag, [...languages.keys()]) ?? "") ?? ENGLISH;
  byTag.set(tag, language);
  return language;
}

/** Makes a call in an element's language. Callbacks need this if they make sentences outside an update or a frame. */
export function inLanguageOf<T>(element: Element, call: () => T): T {
  return withLanguage(languageAt(element), call);
}

/** Downloads an element's language. Returns nothing if there is nothing to wait for, and never rejects. */
export function loadLanguage(element: Element, part: LanguagePart): Promise<void> | undefined {
  const code = matching(tagAt(element), CODES) ?? "";
  const address = FILES[code]?.[part];
  if (!address || complete.has(code)) {
    return undefined;
  }
  if (!downloads.has(address)) {
    const download = fetchTranslations(address).then((found) => {
      if (found) {
        add(code, found, part);
      } else {
        downloads.delete(address);
        void refreshEntry();
      }
    });
    const timeout = new Promise<void>((resolve) => setTimeout(resolve, WAIT_MS));
    downloads.set(address, Promise.race([download, timeout]));
  }
  return downloads.get(address);
}

/** Calls `listener` now, and whenever the element's language may have changed. Returns a function that ends this. */
export function watchLanguage(element: Element, listener: () => void): () => void {
  if (!attributes) {
    attributes = new MutationObserver(notify);
    addEventListener(LANGUAGE_FILES, addGiven);
    addGiven();
  }
  for (let inner: Element | undefined = element; inner; inner = hostOf(inner)) {
    attributes.observe(inner.getRootNode(), { subtree: true, attributeFilter: ["lang"] });
  }
  listeners.add(listener);
  listener();
  return () => listeners.delete(listener);
}

function add(code: string, translations: Translations, part: LanguagePart): void {
  if (!complete.has(code)) {
    languages.set(code, new Language(code).add(translations));
    if (part === "all") {
      complete.add(code);
    }
    byTag.clear();
    notify();
  }
}

function addGiven(): void {
  for (const [code, translations] of Object.entries(givenTranslations())) {
    add(code, translations, "all");
  }
}

function notify(): void {
  for (const listener of [...listeners]) {
    listener();
  }
}

function tagAt(element: Element | undefined): string {
  return element
    ? (element.closest("[lang]")?.getAttribute("lang") ?? tagAt(hostOf(element)))
    : DEFAULT_CODE;
}

function hostOf(element: Element): Element | undefined {
  const root = element.getRootNode();
  // A detached link is a root too, and its `host` is a name.
  return root.nodeType === Node.DOCUMENT_FRAGMENT_NODE ? (root as ShadowRoot).host : undefined;
}
