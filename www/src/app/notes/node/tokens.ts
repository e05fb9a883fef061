/** Turns markdown-it's tokens back into the text that the author wrote, which the Rust code reads. */

export interface Token {
  type: string;
  /** The words after a fence. */
  info: string;
  content: string;
  /** The token's first line and the line after its last, from 0. */
  map?: [number, number] | null;
  /** markdown-it-attrs moves a fence's `{#name width=300}` here. */
  attrs?: [string, string][] | null;
  children?: Token[] | null;
  /** The file and the region of VitePress's `<<< @/story.txt#region{raft-story}`. */
  src?: [string, string];
}

/** Returns a code block with its fences. */
export function markdownOf(token: Token): string {
  // An imported file may have a byte order mark, and lack its last line feed.
  const code = token.content.replace(/^\uFEFF/, "").replace(/(?<=[^\n])$/, "\n");
  let fence = "~~~";
  while (code.includes(fence)) {
    fence += fence;
  }
  const [first, end] = token.map ?? [0, 0];
  const linesWithOpening = code.split("\n").length;
  const isUnclosed = !token.src && end - first === linesWithOpening;
  return `${fence} ${infoOf(token)}\n${code}${isUnclosed ? "" : fence}`;
}

/** Returns the words after a fence. */
export function infoOf({ info, attrs }: Token): string {
  // VitePress adds `active` to the first tab of a code group.
  const words = [info.replace(/\[.*\]| active$/g, "")];
  for (const [name, value] of attrs ?? []) {
    if (name === "class") {
      words.push(...value.split(" ").map((each) => `.${each}`));
    } else if (!/^(data-|dir$)/.test(name)) {
      // Editors add those two kinds for their previews.
      words.push(value ? `${name}="${value}"` : name);
    }
  }
  return words.join(" ");
}

/** Returns a page's raw HTML. Each piece is in the line where its paragraph begins, and all other lines are empty. */
export function rawHtmlOf(tokens: Token[]): string {
  let html = "";
  let line = 0;
  for (const token of tokens) {
    const gap = Math.max(0, (token.map?.[0] ?? 0) - line);
    const pieces = [token, ...(token.children ?? [])].filter(({ type }) =>
      type.startsWith("html_"),
    );
    const added = "\n".repeat(gap) + pieces.map(({ content }) => content).join("");
    html += added;
    line += added.split("\n").length - 1;
  }
  return html;
}
