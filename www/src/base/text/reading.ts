/** The time that a reader needs for a text. Captions, hops and the consequences of faults all wait by this rule. */

/** This is 240 words a minute. */
const WORD_MS = 250;
/** Chinese has no spaces, and needs about three characters for two English words. */
const CHARACTER_MS = 160;
/** Even the shortest sentence must first be noticed. */
const READING_MS_MIN = 1000;

const CHARACTERS = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/gu;
const SENTENCES = /.+?(?:[.?!]\s+|[。？！]|$)/gs;
const CLAUSES = /.+?(?:[,;:]\s+|[，；：]|$)/gs;

export function readingMs(text: string): number {
  const characters = text.match(CHARACTERS)?.length ?? 0;
  const words = text
    .replace(CHARACTERS, " ")
    .split(/\s+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word));
  return Math.max(READING_MS_MIN, words.length * WORD_MS + characters * CHARACTER_MS);
}

/** Divides a text between its sentences, into parts of at most this many words. A longer sentence is divided between its clauses. */
export function partsOf(text: string, wordsMax: number): string[] {
  const parts: string[] = [];
  const fits = (part: string) => readingMs(part) <= wordsMax * WORD_MS;
  const pieces = (text.match(SENTENCES) ?? []).flatMap((sentence) =>
    fits(sentence) ? sentence : (sentence.match(CLAUSES) ?? []),
  );
  for (const piece of pieces) {
    const last = parts.at(-1);
    if (last !== undefined && fits(last + piece)) {
      parts[parts.length - 1] = last + piece;
    } else {
      parts.push(piece);
    }
  }
  return parts.map((part) => part.trim());
}
