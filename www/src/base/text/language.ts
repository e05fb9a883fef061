/**
 * The language in which sentences are made.
 *
 * Scripts import the English files of the catalogue, and read `words.key` when they need a sentence. Once a translation
 * is in use, such a property gives the sentence in the current language. So no module may read one while it loads.
 */

/** A sentence whose form depends on a number, keyed by Unicode's plural categories. */
export type Forms = { readonly other: string } & {
  readonly [Form in Intl.LDMLPluralRule]?: string;
};

/** The translations of one language, or some of them, as `packaging/languages/catalogue.mjs` compiles them. */
export interface Translations {
  /** The sentences of the catalogue by key, such as `harm.titles.two_votes`. */
  readonly sentences: Readonly<Record<string, string | Forms>>;
  /** The texts of lessons and built-in scenarios, by their English. */
  readonly content: Readonly<Record<string, string>>;
}

/** A text that is kept for a while. As a function, it follows a change of language. */
export type Wording = string | (() => string);

export function spelled(text: Wording = ""): string {
  return typeof text === "string" ? text : text();
}

export class Language {
  /** The tag for `lang` and `Intl`, such as `zh-Hans`. */
  readonly code: string;
  readonly sentences = new Map<string, string | Forms>();
  readonly content = new Map<string, string>();
  readonly #locale: string;
  #formats: ReturnType<typeof formatsFor> | undefined;

  constructor(code: string, locale = code) {
    this.code = code;
    this.#locale = locale;
  }

  /** Made on first use, because this file must also load in a browser that is too old to have them. */
  get formats() {
    this.#formats ??= formatsFor(this.#locale);
    return this.#formats;
  }

  add({ sentences, content }: Translations): this {
    for (const [key, sentence] of Object.entries(sentences)) {
      this.sentences.set(key, sentence);
      if (typeof sentence !== "string") {
        languageOfForms.set(sentence, this);
      }
    }
    for (const [english, text] of Object.entries(content)) {
      this.content.set(english, text);
    }
    return this;
  }
}

/** British lists have no comma before “and”, like those of the core. */
export const ENGLISH = new Language("en", "en-GB");

let current = ENGLISH;
const languageOfForms = new WeakMap<Forms, Language>();
/** The imported files that are still plain objects, which they remain on an English page. */
const plainSubjects = new Map<object, string>();

export function currentLanguage(): Language {
  return current;
}

/** Makes all further sentences in this language. */
export function useLanguage(language: Language): void {
  current = language;
  if (language !== ENGLISH) {
    plainSubjects.forEach(addGetters);
    plainSubjects.clear();
  }
}

/** Makes a call in a language, and then returns to the current one. */
export function withLanguage<T>(language: Language, call: () => T): T {
  const before = current;
  useLanguage(language);
  try {
    return call();
  } finally {
    useLanguage(before);
  }
}

/** Makes a text for a program, such as an event's message, which is English for every reader. */
export function inEnglish<T>(make: () => T): T {
  return withLanguage(ENGLISH, make);
}

/** Makes a file of the catalogue follow the current language. `packaging/words.mjs` calls this for each import. */
export function translatable<Words extends object>(subject: string, words: Words): Words {
  plainSubjects.set(words, subject);
  useLanguage(current);
  return words;
}

/** Returns the form for a number. An untranslated sentence keeps the plural rules of English. */
export function formFor(forms: Forms, count: number): string {
  return (
    forms[(languageOfForms.get(forms) ?? ENGLISH).formats.plurals.select(count)] ?? forms.other
  );
}

function addGetters(prefix: string, group: object): void {
  for (const [name, english] of Object.entries(group)) {
    const key = `${prefix}.${name}`;
    if (typeof english === "string" || ("one" in english && "other" in english)) {
      Object.defineProperty(group, name, { get: () => current.sentences.get(key) ?? english });
    } else {
      addGetters(key, english);
    }
  }
}

function formatsFor(locale: string) {
  return {
    numbers: new Intl.NumberFormat(locale),
    plurals: new Intl.PluralRules(locale),
    and: new Intl.ListFormat(locale),
    or: new Intl.ListFormat(locale, { type: "disjunction" }),
  };
}
