/** Recognises kinds of lines where the core is not asked. */

/** The start of a question, which may be an item of a list. */
export const QUESTION = /^[ \t]*(?:(?:[-*+•–]|\(?(?:[\d.]+|\w)[.)、])[ \t]*)?[?？]/m;

/** A title, a caption or a question's wording. The groups are the start of the line, and the author's words. */
export const PROSE = /^([#>] |\? [^>\n]*> )(.+)/gm;
