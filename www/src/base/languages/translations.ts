/** Finds and fetches translations. The site's early script uses this file too. */
import { fetchFile } from "../loading/address.js";
import type { Translations } from "../text/language.js";

/** A language file, such as `raftarium.zh-Hans.js`, adds itself to this global object, and sends an event of this name. */
export const LANGUAGE_FILES = "raftariumLanguages";

/** Returns the contents of the language files that have run, by code. */
export function givenTranslations(): Record<string, Translations> {
  return Reflect.get(globalThis, LANGUAGE_FILES) ?? {};
}

/** Returns the code with a tag's language and script. So `zh-CN` finds `zh-Hans`, and `zh-TW` does not. */
export function matching(tag: string, codes: readonly string[]): string | undefined {
  const written = (name: string) => {
    // `Intl` refuses an extended language such as `zh-cmn`, which means `cmn` (RFC 5646 §2.2.2).
    const plain = name.replace(/_/g, "-").replace(/^\w+-(?=[a-z]{3}\b)/i, "");
    const { language, script } = new Intl.Locale(plain).maximize();
    return `${language}-${script}`;
  };
  try {
    return codes.includes(tag) ? tag : codes.find((code) => written(code) === written(tag));
  } catch {
    // The tag is malformed.
    return undefined;
  }
}

/** Resolves to nothing if the download fails, because English will do. */
export function fetchTranslations(address: string): Promise<Translations | undefined> {
  return fetchFile(address)
    .then((response) => (response.ok ? response.json() : undefined))
    .catch(() => undefined);
}

/** Runs the language file that lies beside the page. Unlike `fetch`, this works from a disk. */
export function runLanguageFile(code: string): Promise<Translations | undefined> {
  return new Promise((resolve) => {
    const script = document.createElement("script");
    script.src = `raftarium.${code}.js`;
    script.onload = script.onerror = () => resolve(givenTranslations()[code]);
    document.head.append(script);
  });
}
