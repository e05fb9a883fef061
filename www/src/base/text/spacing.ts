/**
 * Joins the parts of a sentence. Chinese has a space between its characters and Latin letters or digits, but none
 * between its own characters or beside its punctuation. A translator can't know which of these a placeholder will hold.
 */
import { currentLanguage } from "./language.js";

const NO_SPACE = /\p{sc=Han}{2}|[\u3001-\u303f\uff01-\uff60]/u;
const ONE_SPACE = /\p{sc=Han}[\w§]|[\w%]\p{sc=Han}/u;

/** Changes spaces only where two parts meet, so a user's own text stays as it is. */
export function spaced(parts: readonly unknown[]): string {
  if (!currentLanguage().code.startsWith("zh")) {
    return parts.join("");
  }
  let text = "";
  let last = "";
  let gap = "";
  for (const part of parts) {
    const [, before = "", core = "", after = ""] = /^( ?)(.*?)( ?)$/s.exec(`${part ?? ""}`) ?? [];
    gap += before;
    if (core) {
      const pair = last + core.charAt(0);
      text += (NO_SPACE.test(pair) ? "" : ONE_SPACE.test(pair) ? " " : gap) + core;
      last = core.slice(-1);
      gap = after;
    }
  }
  return text + gap;
}

/** Returns the space after a full stop or a colon, for where markup divides a text. Chinese has none. */
export function space(): string {
  return currentLanguage().code.startsWith("zh") ? "" : " ";
}
