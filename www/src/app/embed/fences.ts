/**
 * Turns code blocks that are marked `raft-story` or `raft-logs` into figures.
 *
 * A framework may own the page, and find its nodes by their positions at any time. So the figure becomes the last child
 * of its block, and no other node changes its position or its attributes. The host then hides, moves and removes the
 * figure with the block. All state is in the page, because slide decks and routers copy their HTML.
 */
import { css, unsafeCSS } from "lit";
import { attributesIn } from "../../features/authoring/first-line.js";
import { DISPLACED, writtenIn } from "../../features/authoring/logs/written.js";

const TAGS = ["raft-story", "raft-logs"];

/** Hides a block's code and frame, and leaves its `display` to the host. The layer wins over a theme's `!important`. */
const style = css`
  @layer {
    :has(> [data-raft-fence]) {
      width: 100% !important;
      height: auto !important;
      max-height: none !important;
      margin-block: 0 !important;
      margin-inline: auto !important;
      padding: 0 !important;
      border: 0 !important;
      overflow: visible !important;
      background: none !important;
      box-shadow: none !important;
      font: inherit !important;
      white-space: nowrap !important;
      break-inside: auto !important;
    }
    ${unsafeCSS(DISPLACED)},
    :has(> [data-raft-fence]) > :not([data-raft-fence]),
    :has(> [data-raft-fence])::before,
    :has(> [data-raft-fence])::after {
      display: none !important;
    }
    /* Marp shrinks a block to its content. */
    marp-pre > [data-raft-fence] {
      width: 48em;
    }
    marp-pre > raft-story[layout=slide] {
      --_tallest: none;
      width: 70em;
    }
    /* No selector reaches text that is directly in the block. */
    pre:has(> [data-raft-fence]):not(:has(code)) {
      overflow-x: clip !important;
      line-height: 0 !important;
      text-indent: 200% !important;
    }
  }
`;

/** Gives each block its figure, and removes the figures whose blocks have changed. */
export function drawFences(): void {
  const stale = new Set(document.querySelectorAll("[data-raft-fence]"));
  for (const tag of TAGS) {
    const mark = `.language-${tag}, .highlight-${tag}, pre.${tag}, code.${tag}`;
    for (const marked of document.querySelectorAll<HTMLElement>(mark)) {
      // The outermost mark also covers the generator's frame and buttons.
      const pre = marked.closest("pre, marp-pre");
      const block = pre ?? marked;
      const code =
        block.querySelector(":is(pre, marp-pre) code:not(.linenos *)") ??
        pre ??
        block.querySelector("pre:not(.linenos *)");
      // An editor would save the figure as a part of its user's text.
      if (code && !marked.parentElement?.closest(`${mark}, ${TAGS}`) && !marked.isContentEditable) {
        stale.delete(figureIn(block, tag, writtenIn(code)));
      }
    }
  }
  for (const figure of stale) {
    figure.remove();
  }
  if (document.querySelector(TAGS.join())) {
    adoptStyle();
  }
}

function adoptStyle(): void {
  const { styleSheet } = style;
  if (styleSheet && !document.adoptedStyleSheets.includes(styleSheet)) {
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, styleSheet];
  }
}

function figureIn(block: Element, tag: string, text: string): Element {
  const drawn = block.querySelector(`:scope > ${tag}[data-raft-fence]`);
  if (drawn?.getAttribute("data-raft-fence") === text) {
    return drawn;
  }
  const figure = document.createElement(tag);
  figure.setAttribute("data-raft-fence", text);
  for (const [name, value] of attributesIn(text)) {
    figure.setAttribute(name, value);
  }
  figure.textContent = text;
  block.append(figure);
  return figure;
}
