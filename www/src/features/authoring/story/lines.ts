/** Recognises kinds of lines where the core is not asked. */

/** The start of a question, which may be an item of a list. */
export const QUESTION = /^[ \t]*(?:(?:[-*+•–]|\(?(?:[\d.]+|\w)[.)、])[ \t]*)?[?？]/m;

/** A mark, or the end of a set-up. */
export const DIRECTION = /^\s*(?:mark\s|(?:begin|start)\s+here\b)/i;

/** A title, a caption, or the words of a question or a mark. The groups are the start of the line, and the author's words. */
export const PROSE = /^([#>] |(?:\?|mark) [^>\n]*> )(.+)/gm;
