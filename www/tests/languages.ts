/** Gives a translation to tests that run without a browser, where no bundler prepares the catalogue's files. */

import { readdirSync } from "node:fs";
import type { Page } from "@playwright/test";
import { compile, pseudoLanguage } from "../packaging/languages/catalogue.mjs";
import { parts, sectionOf } from "../packaging/languages/parts.mjs";
import { messages } from "../packaging/languages/sources.mjs";
import { ENGLISH, Language, translatable, useLanguage } from "../src/base/text/language.js";

const FOLDER = new URL("../../src/text/en/", import.meta.url);
for (const name of readdirSync(FOLDER)) {
  const file = await import(new URL(name, FOLDER).href, { with: { type: "json" } });
  translatable(name.replace(".json", ""), file.default);
}

export const CHINESE = new Language("zh-Hans").add(compile("zh-Hans"));
/** `Intl` joins its lists in Spanish, so that an “and” can only be stray English. The plural rules are the same. */
export const PSEUDO = new Language("en-XA", "es-MX").add(pseudoLanguage());

/** Runs a test's body in a language. Later tests of the same worker get English again. */
export async function inLanguage<T>(language: Language, body: () => T | Promise<T>): Promise<T> {
  useLanguage(language);
  try {
    return await body();
  } finally {
    useLanguage(ENGLISH);
  }
}

/** Words that need no translation: digests, the paper's identifiers, such as `nextIndex` and `log[]`, and two names. */
const SAME_EVERYWHERE =
  /^([\da-f]{8,}|[a-z]+[A-Z]\w*(\[\])?|\w+\[\]|RequestVote|AppendEntries|InstallSnapshot|Raft|Raftarium)$/;

/** Returns the lines of a text in the pseudo-language that hold a word from outside the catalogue. */
export function strayEnglish(text: string): string[] {
  const isEnglish = (word: string) =>
    /[aeiouy][a-z]|[a-z][aeiouy]/i.test(word) && !SAME_EVERYWHERE.test(word);
  const lines = text.split("\n").filter((line) => line.match(/\w+(\[\])?/g)?.some(isEnglish));
  return [...new Set(lines.map((line) => line.trim()))];
}

/** Answers the downloads of Chinese with the pseudo-language. Open the page with `?lang=zh-Hans` afterwards. */
export async function servePseudo(page: Page): Promise<void> {
  const translated = messages().filter(({ key }) => !sectionOf(key));
  for (const [part, held] of Object.entries(parts(translated))) {
    await page.route(`**/zh-Hans.${part}-*.json`, (route) =>
      route.fulfill({ json: pseudoLanguage(held) }),
    );
  }
}
