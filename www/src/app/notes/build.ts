/** Checks and draws one block in Node, with the core and the translations that lie beside this script. */
import { readFileSync } from "node:fs";
import { runInThisContext } from "node:vm";
import { buildBlock, initSync } from "../../../pkg/raftarium.js";
import { CODES } from "../../base/languages/language-files.js";
import { givenTranslations, matching } from "../../base/languages/translations.js";
import { currentLanguage, ENGLISH, Language, useLanguage } from "../../base/text/language.js";
import { translated, worded } from "../../base/text/say.js";

export interface BuildOptions {
  /** The figures' language, unless a page's front matter or a block names its own. */
  lang?: string;
  /** The address of `raftarium.mjs`. A page fetches it when its reader first needs a cluster. */
  script?: string;
}

const languages = new Map([[ENGLISH.code, ENGLISH]]);
let isLoaded = false;

export function build(tag: string, text: string, { lang = "", script = "" }: BuildOptions) {
  // markdown-it cannot wait, so everything is read synchronously.
  if (!isLoaded) {
    initSync({ module: beside("raftarium_bg.wasm") });
    isLoaded = true;
  }
  useLanguage(ENGLISH);
  choose(lang);
  return buildBlock(tag, text, script, currentLanguage().code, choose, (words) =>
    translated(worded(words)),
  );
}

/** Makes the language for a tag current, and returns its code. */
function choose(tag: string): string | undefined {
  const code = matching(tag, [ENGLISH.code, ...CODES]);
  if (code) {
    const language = languages.get(code) ?? load(code);
    languages.set(code, language);
    useLanguage(language);
  }
  return code;
}

function load(code: string): Language {
  runInThisContext(beside(`raftarium.${code}.js`).toString());
  return new Language(code).add(givenTranslations()[code] ?? { sentences: {}, content: {} });
}

function beside(name: string) {
  return readFileSync(new URL(name, import.meta.url));
}
