/** Prepares a text for an author's readers, and wraps it so that it arrives unchanged whatever it contains. */
import { attributesIn } from "../../first-line.js";

/** True if the text's options show its answers without asking. */
export function showsAnswers(text: string): boolean {
  const options = attributesIn(text);
  return options.has("answers") && !options.has("quiz");
}

/** Returns the text with options that show its answers, or that do not. Its other options stay. */
export function withAnswers(text: string, isShown: boolean): string {
  const options = attributesIn(text);
  if (isShown ? showsAnswers(text) : !options.has("answers")) {
    return text;
  }
  const rest = options.size > 0 ? text.trimStart().replace(/[^\n]*\n?/, "") : text;
  if (isShown) {
    options.set("answers", "").delete("quiz");
  } else {
    options.delete("answers");
  }
  const words = [...options].map(([name, value]) => (value ? `${name}=${value}` : name));
  // Without a line of options, the next comment becomes the first line.
  return words.length > 0 ? `# ${words.join(" ")}\n${rest}` : withAnswers(rest, false);
}

/** Returns a block of Markdown. Its fence is longer than any run of backticks inside. */
export function fencedBlock(language: string, text: string): string {
  const runs = text.match(/`{3,}/g) ?? [];
  const fence = "`".repeat(runs.reduce((most, { length }) => Math.max(most, length + 1), 3));
  return `${fence}${language}\n${text.trimEnd()}\n${fence}`;
}

/**
 * Returns the HTML for a story. Markdown, MDX and templates leave character references alone, so these
 * replace their special characters, and each empty line, which would end the tag in Markdown.
 * The `<pre>` keeps Vue and formatters from joining the lines. CommonMark needs the opening tag alone on its line.
 */
export function storyTag(text: string): string {
  const escaped = `\n${text.trimEnd()}`.replaceAll(
    /[&<>{}*`\\_[$]|(?<=\n[ \t]*)\n/g,
    (sign) => `&#${sign.codePointAt(0)};`,
  );
  return `<raft-story>\n<pre>${escaped}\n</pre>\n</raft-story>`;
}
