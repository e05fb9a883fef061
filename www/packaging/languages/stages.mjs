// Turns the Markdown of a programming stage into HTML.

import { Marked } from "marked";

/** The Markdown that a stage may use. The page inserts the HTML unchecked, so raw HTML, links and images are not among these. */
const ALLOWED = [
  "paragraph",
  "heading",
  "list",
  "list_item",
  "text",
  "escape",
  "codespan",
  "strong",
  "em",
  "space",
];

/**
 * Returns a stage's task with its rules, and its hint, as HTML. The hint follows the last heading, whatever a translation calls it.
 *
 * @param {string} markdown
 * @param {string} file The name of the file, for errors.
 */
export function stageText(markdown, file) {
  const marked = new Marked();
  // Each rule ends with its id, which only the judge needs.
  const tokens = marked.lexer(markdown.replace(/ <!-- \w+ -->/g, ""));
  marked.walkTokens(tokens, ({ type, raw }) => {
    if (!ALLOWED.includes(type)) {
      throw new Error(`${file}: a stage's text may not contain ${type}: ${raw}`);
    }
  });
  if (tokens.filter(({ type }) => type === "heading").length !== 2) {
    throw new Error(`${file}: a stage's text needs two headings, for its rules and its hint`);
  }
  const hintAt = tokens.findLastIndex(({ type }) => type === "heading");
  return {
    task: marked.parser(tokens.slice(0, hintAt)),
    hint: marked.parser(tokens.slice(hintAt + 1)),
  };
}
