/** Wraps a text for an author's own notes, so that it arrives unchanged whatever it contains. */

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
