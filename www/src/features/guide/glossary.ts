/**
 * Marks technical terms in a step's text, and shows a term's definition when it is touched, hovered
 * over or focused.
 */
import { css, html } from "lit";
import glossary from "../../../../src/text/en/glossary.json" with { type: "json" };
import { inEnglish } from "../../base/text/language.js";
import { HAN, wordStarts } from "../../picture/canvas/lines.js";

const SENTENCES: Readonly<Record<string, string>> = glossary;
/** Matches a sign that continues a word, in a script that has spaces. */
const LETTER = String.raw`(?!\p{sc=Han})[\p{L}-]`;
/** The distance of a tip from its word and from the window's edges, in pixels. */
const GAP = 8;

/**
 * Returns a function that wraps the glossary terms in a piece of text in spans with tooltips. Each
 * term is marked only at its first occurrence, across all calls of that function.
 */
export function wordMarker(): (text: string) => unknown[] {
  const meanings = meaningsByForm();
  // 预 is the “pre-” of “pre-candidate”.
  const terms = new RegExp(
    `(?<!${LETTER}|预)(?:${anyOf([...meanings.keys()])})(?!${LETTER})`,
    "giu",
  );
  const marked = new Set<string>();
  return (text) => {
    const pieces: unknown[] = [];
    let end = 0;
    for (const found of text.matchAll(terms)) {
      const means = meanings.get(found[0].toLowerCase()) ?? "";
      if (!marked.has(means) && !straddlesWords(text, found.index, found[0])) {
        marked.add(means);
        pieces.push(text.slice(end, found.index), wordSpan(found[0], means));
        end = found.index + found[0].length;
      }
    }
    return [...pieces, text.slice(end)];
  };
}

/** Returns a pattern for some words. Longer ones come first, so that “commit index” is not taken for “commit”. */
export function anyOf(forms: readonly string[]): string {
  return forms
    .filter(Boolean)
    .sort((one, other) => other.length - one.length)
    .map((form) => form.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&"))
    .join("|");
}

/**
 * Maps each form of a glossary term to its definition. In the text catalogue, `KEY` holds a
 * definition, and `KEY_forms` lists the forms of its term. The English forms serve untranslated sentences.
 */
function meaningsByForm(): Map<string, string> {
  const english = inEnglish(() => ({ ...SENTENCES }));
  return new Map(
    Object.entries(SENTENCES).flatMap(([key, means]) =>
      [english, SENTENCES]
        .flatMap((sentences) => sentences[`${key}_forms`]?.toLowerCase().split(/[,，、] */) ?? [])
        .map((form) => [form, means] as const),
    ),
  );
}

/** True if a Chinese term begins inside another word, as 任期 does in 上任期间. */
function straddlesWords(text: string, at: number, form: string): boolean {
  return HAN.test(form) && !wordStarts(text).includes(at);
}

function wordSpan(word: string, means: string) {
  const show = ({ currentTarget }: Event) => showTip(currentTarget as HTMLElement, means);
  // In a live region, Chromium would announce each word by itself, with its definition.
  return html`<span class="word" tabindex="0" aria-live="off" aria-description=${means} @mouseenter=${show} @focus=${show} @click=${show}>${word}</span>`;
}

/** Removes the tip that is shown, if there is one. */
let removeTip: (() => void) | undefined;

/** Shows a tip below its word, or above it where there is no room. The top layer keeps it from being clipped. */
function showTip(word: HTMLElement, means: string): void {
  removeTip?.();
  const page = word.ownerDocument;
  const tip = page.createElement("div");
  Object.assign(tip, { className: "word-tip", popover: "manual", role: "tooltip" });
  tip.textContent = means;
  word.getRootNode().appendChild(tip);
  tip.showPopover();

  const { left, top, bottom } = word.getBoundingClientRect();
  const { clientWidth, clientHeight } = page.documentElement;
  const fitsBelow = bottom + tip.offsetHeight + 2 * GAP <= clientHeight;
  tip.style.left = `${Math.max(GAP, Math.min(left, clientWidth - tip.offsetWidth - GAP))}px`;
  tip.style.top = `${fitsBelow ? bottom + GAP : top - GAP - tip.offsetHeight}px`;

  const listeners = new AbortController();
  const options = { signal: listeners.signal, capture: true };
  const remove = () => {
    listeners.abort();
    tip.remove();
  };
  removeTip = remove;
  word.addEventListener("mouseleave", remove, options);
  word.addEventListener("blur", remove, options);
  // Remove the tooltip on any input, since the input may open another step that does not contain
  // the word.
  for (const name of ["keydown", "pointerdown", "wheel"]) {
    page.addEventListener(name, remove, options);
  }
}

export const glossaryStyles = css`
  .word {
    border-radius: 2px;
    text-decoration-line: underline;
    text-decoration-style: dotted;
    text-decoration-color: var(--_edge);
    text-underline-offset: 0.2em;
    cursor: help;
  }
  .word:lang(zh) {
    text-underline-offset: 0.3em;
    word-break: keep-all;
  }
  .word-tip:lang(zh) {
    line-height: 1.55;
  }
  .word-tip {
    inset: auto;
    width: max-content;
    max-width: min(20rem, 100vw - 1rem);
    margin: 0;
    padding: 0.5rem 0.75rem;
    border: 0;
    border-radius: 8px;
    background: var(--_ink);
    color: var(--_surface);
    font-size: 0.9375rem;
    line-height: 1.35;
    pointer-events: none;
  }
`;
