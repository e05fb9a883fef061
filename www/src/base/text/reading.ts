/** The time that a reader needs for a text. Captions, hops and the consequences of faults all wait by this rule. */

/** This is 240 words a minute. */
const WORD_MS = 250;
/** Chinese has no spaces, and needs about three characters for two English words. */
const CHARACTER_MS = 160;
/** Even the shortest sentence must first be noticed. */
const READING_MS_MIN = 1000;

const CHARACTERS = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/gu;
const SENTENCES = /.+?(?:[.?!]\s+|[。？！]|$)/gs;

export function readingMs(text: string): number {
  const characters = text.match(CHARACTERS)?.length ?? 0;
  const words = text
    .replace(CHARACTERS, " ")
    .split(/\s+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word));
  return Math.max(READING_MS_MIN, words.length * WORD_MS + characters * CHARACTER_MS);
}

/** Divides a text between its sentences, into parts of at most this many words. A longer sentence stays complete. */
export function partsOf(text: string, wordsMax: number): string[] {
  const parts: string[] = [];
  for (const sentence of text.match(SENTENCES) ?? []) {
    const last = parts.at(-1);
    if (last !== undefined && readingMs(last + sentence) <= wordsMax * WORD_MS) {
      parts[parts.length - 1] = last + sentence;
    } else {
      parts.push(sentence);
    }
  }
  return parts.map((part) => part.trim());
}
