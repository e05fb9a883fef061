/** Translates the examples for display. Until it is edited, an example has the same link in every language. */
import { translated } from "../../../../base/text/say.js";
import { PROSE } from "../lines.js";

/** Translates the title, the captions, the marks and the questions of an example. An author's own text stays. */
export function translatedExample(text: string, examples: readonly string[]): string {
  // Saved links may hold an example without its marks.
  return examples.some(
    (example) => text === example || text === example.replaceAll(/^mark .*\n/gm, ""),
  )
    ? text.replaceAll(PROSE, (_, sign, english) => sign + translated(english))
    : text;
}
