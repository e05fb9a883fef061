/** Translates the examples for display. The editor's text, and so each link and draft, keeps the English. */
import { translated } from "../../text/say.js";

/** Translates the title and the captions that a story still has from its example. An author's own lines stay. */
export function translatedExample(text: string, examples: readonly string[]): string {
  const title = text.slice(0, text.indexOf("\n") + 1);
  const shipped = examples.find((example) => title && example.startsWith(title))?.split("\n");
  return text.replaceAll(/^([#>] )(.+)/gm, (line, sign, english) =>
    shipped?.includes(line) ? sign + translated(english) : line,
  );
}
