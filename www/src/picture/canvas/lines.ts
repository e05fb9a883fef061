/** Breaks text into lines, for the canvas and for SVG. */

export const HAN = /\p{sc=Han}/u;
const WIDE = /[\p{sc=Han}\u3001-\u303f\uff01-\uff60]/u;
/** The segmenter takes the affixes of words such as 领导者, 存为 and 已保存 for words of their own. */
const NEVER_FIRST = /^[\p{Pe}\p{Pf}\p{Terminal_Punctuation}…—·%者为 ]/u;
const NEVER_LAST = /[\p{Ps}\p{Pi}已] *$/u;
/** A term or an entry stays with its number. */
const NEVER_APART = /(term|entry|任期|条目)\n\d/;

let segmenter: Intl.Segmenter | undefined;

/** Breaks a text into lines that are no wider than `room`, as far as its words allow. */
export function wrapped(
  brush: { width(text: string): number },
  text: string,
  room: number,
): string[] {
  const lines: string[] = [];
  // A key stays with its value, unless the two are wider than a line.
  const pairs = [...text.matchAll(/\S+ = \S+/g)].filter(([pair]) => brush.width(pair) <= room);
  const breaks = breaksIn(text).filter(
    (at) => !pairs.some(({ 0: pair, index }) => index < at && at < index + pair.length),
  );
  let [start, end] = [0, 0];
  for (const next of [...breaks, text.length]) {
    if (end > start && brush.width(text.slice(start, next)) > room) {
      lines.push(text.slice(start, end));
      start = startAfter(text, end);
    }
    end = next;
  }
  return [...lines, text.slice(start)];
}

/** Breaks a line as near to its middle as its words allow. */
export function halves(line: string): string[] {
  const middle = line.length / 2;
  const [at] = breaksIn(line)
    .filter((end) => !NEVER_APART.test(`${line.slice(0, end)}\n${line.slice(end + 1)}`))
    .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle));
  return at === undefined ? [line] : [line.slice(0, at), line.slice(startAfter(line, at))];
}

/** Estimates a text's width in Latin letters, of which a Chinese character takes two. */
export function lettersIn(text: string): number {
  return text.length + text.split(WIDE).length - 1;
}

/** Returns the position of each word, space and punctuation mark in a Chinese text. */
export function wordStarts(text: string): number[] {
  segmenter ??= new Intl.Segmenter("zh", { granularity: "word" });
  return Array.from(segmenter.segment(text), ({ index }) => index);
}

/** Returns the positions at which a line may end: at a space, and in Chinese also between two words. */
function breaksIn(text: string): number[] {
  const breaks: number[] = [];
  if (!HAN.test(text)) {
    for (let at = text.indexOf(" "); at >= 0; at = text.indexOf(" ", at + 1)) {
      breaks.push(at);
    }
    return breaks;
  }
  for (const index of wordStarts(text)) {
    const pair = text.charAt(index - 1) + text.charAt(index);
    const isGap = index > 0 && pair[0] !== " " && (pair[1] === " " || WIDE.test(pair));
    const before = text.slice(Math.max(0, index - 2), index);
    const after = text.charAt(startAfter(text, index));
    const isBound =
      NEVER_LAST.test(before) || NEVER_FIRST.test(after) || NEVER_APART.test(`${before}\n${after}`);
    if (isGap && !isBound) {
      breaks.push(index);
    }
  }
  return breaks;
}

/** The space at a break belongs to neither line. */
function startAfter(text: string, end: number): number {
  return text[end] === " " ? end + 1 : end;
}
