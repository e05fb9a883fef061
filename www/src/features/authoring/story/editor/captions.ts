/** Translates the examples for display. Until it is edited, an example has the same link in every language. */
import { translated } from "../../../../base/text/say.js";

/** Translates the title and the captions of an example. An author's own text stays. */
export function translatedExample(text: string, examples: readonly string[]): string {
  return examples.includes(text)
    ? text.replaceAll(/^([#>] )(.+)/gm, (_, sign, english) => sign + translated(english))
    : text;
}
