/** Makes stories and tables lower on a slide, where their height limits the size of their letters. */

const sheet = new CSSStyleSheet();
// The audience needs no buttons, so the lesser ones appear only for the presenter's mouse or keyboard.
sheet.replaceSync(`
  @media screen {
    .captions { padding-block-start: 6px; }
    .controls { padding-block: 0 8px; }
  }
  @media screen and (hover: hover) {
    .below .finding { position: relative; min-height: 0; padding-block: 3px; font-size: 1.1em; }
    .below .demos { position: absolute; right: 0; flex-direction: row; }
    .tools { position: absolute; inset: auto 0 100%; padding-block: 0; background: var(--_ground); }
    .tools button { min-height: 24px; padding-block: 0; }
    .below .finding:not(:hover, :focus-within) .demos, :host(:not(:hover, :focus-within)) .tools { opacity: 0; }
  }
  /* A table prints dark letters, also in a dark deck. */
  @media print {
    :host(raft-logs) :is(.figure, .assumptions) { background: white; }
  }
`);

export function compact(element: Element | null): void {
  const root = element?.shadowRoot;
  if (root && !element.matches("raft-cluster")) {
    if (!root.adoptedStyleSheets.includes(sheet)) {
      root.adoptedStyleSheets.push(sheet);
    }
    compact(root.querySelector("raft-story, raft-story-player"));
  }
}
