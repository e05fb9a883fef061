/**
 * Recovers the text that an author wrote inside the tag, from the HTML that a site generator made of it.
 * `src/extras/figures/adapters/pages/html_text.rs` does the same. Both are tested with `tests/commands_and_files/notes/html.json`.
 */

const HEADINGS = "h1, h2, h3, h4, h5, h6";
const BLOCKS = `p, div, pre, li, table, blockquote, ${HEADINGS}`;
/** Generators and `fences.ts` add these to code blocks and headings. An author may add a picture for readers without scripts. */
const IGNORED = "button, script, style, svg, noscript, caption, .linenos, [data-raft-fence]";

/**
 * A tag's `<pre>`, if Markdown has put the tag into a paragraph, as MkDocs does. HTML ends both before the `<pre>`, and
 * leaves an empty paragraph after it.
 */
export const DISPLACED = "p:has(> :is(raft-story, raft-logs):empty) + pre:has(+ p:empty)";

export function writtenIn(element: Element): string {
  const next = element.firstChild ? undefined : element.parentElement?.nextElementSibling;
  // Line 1 is the first line after the opening tag.
  return childrenOf(next?.matches(DISPLACED) ? next : element).replace(/^\s*\n/, "");
}

function childrenOf(parent: Node): string {
  let text = "";
  for (const node of parent.childNodes) {
    if (node.nodeType === Node.TEXT_NODE) {
      // Typographic filters curl the quotation marks around a name.
      text += node.textContent?.replaceAll(/^(\s*)“(.*)”[:：]/gm, '$1"$2":');
    } else if (node.nodeType === Node.ELEMENT_NODE) {
      const element = node as Element;
      text = element.matches(BLOCKS)
        ? ended(ended(text) + textOf(element))
        : text + textOf(element);
    }
  }
  return text;
}

function textOf(element: Element): string {
  if (element.matches(IGNORED)) {
    return "";
  }
  if (element.matches("br")) {
    return element.nextSibling?.textContent?.startsWith("\n") ? "" : "\n";
  }
  if (element.matches("tr")) {
    const cells = [...element.children].map((cell) =>
      childrenOf(cell).trim().replaceAll("\n", " "),
    );
    return `| ${cells.join(" | ")} |\n${element.matches("thead > tr") ? "|-|\n" : ""}`;
  }
  // Markdown takes a comment for a heading, and the terms between two gaps for emphasis.
  const text = childrenOf(element);
  if (element.matches(HEADINGS)) {
    return `# ${text}\n`;
  }
  // It also takes a story's caption for a quotation.
  if (element.matches("blockquote")) {
    return `> ${text.trim()}`;
  }
  return element.matches("em") && /^[\s,;]/.test(text) ? `_${text}_` : text;
}

function ended(text: string): string {
  return /(^|\n)$/.test(text) ? text : `${text}\n`;
}
