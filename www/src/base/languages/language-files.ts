/** The translations that a build knows. `packaging/languages/plugin.mjs` replaces this file with the real values. */

/** The site's header and first picture, a table of logs, or everything. */
export type LanguagePart = "page" | "table" | "all";

export const CODES: readonly string[] = [];
/** The addresses of each language's parts. The single files have none, because they download nothing. */
export const FILES: Readonly<Record<string, Record<LanguagePart, string>>> = {};
/** The language that `--language` has named, if any. */
export const DEFAULT_CODE: string = "";
