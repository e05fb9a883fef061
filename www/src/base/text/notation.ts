/** The short notation of commands. A table of logs needs it, and must not download all names and messages with it. */
import words from "../../../../src/text/en/stage.json" with { type: "json" };

const BEFORE_SIGN = /^((?:“[^”]*”|[^“=])*)=/;

/** Translates the core's short notation of entries, whose only word is “no-op”. */
export function notationText(short: string): string {
  return short.replaceAll(/(?<=^|, )no-op(?=$|[, ])/g, words.no_op);
}

/** Returns the short form of a command with room around its sign: “x=7” becomes “x = 7”. Quoted text stays unchanged. */
export function spaced(command: string): string {
  return notationText(command).replace(BEFORE_SIGN, "$1 = ");
}

/** Returns the part of a command before its sign “=”, if it has one. */
export function keyIn(command: string): string | undefined {
  return BEFORE_SIGN.exec(command)?.[1];
}
