/**
 * Renders the text of a step. Names such as “R3”, “x = 7”, “term 2” and “entry 4” stand out, a term
 * in its colour. Pointing at a name or its object highlights both. The names
 * are plain spans, so the text reads the same.
 */
import { css, html } from "lit";
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import { styled } from "../../cluster/ui/styled.js";
import type { Controller } from "../../model/controller.js";
import { termColour } from "../../picture/canvas/palette.js";
import { hasName, type Name } from "../../picture/scene/subject.js";
import { EXAM } from "./chapters/course.js";
import { anyOf, glossaryStyles, wordMarker } from "./glossary.js";

/**
 * The maximum number of entries highlighted for a range, which is more than a stage has columns.
 */
const RANGE_MAX = 100;
/** A longer name, such as a long value of the learner's, may not fit on one line. */
const UNBROKEN_MAX = 24;

/**
 * A piece of a step's text. `names` has the stage objects that the piece refers to, and is empty
 * for ordinary text.
 */
export interface Piece {
  readonly text: string;
  readonly names: readonly Name[];
}

/** Splits a text into names and the ordinary text between them. */
export function piecesOf(text: string): Piece[] {
  const pieces: Piece[] = [];
  let end = 0;

  for (const found of text.matchAll(namesPattern())) {
    const names = namesIn(found.groups ?? {});

    pieces.push({ text: text.slice(end, found.index), names: [] }, { text: found[0], names });
    end = found.index + found[0].length;
  }
  return [...pieces, { text: text.slice(end), names: [] }];
}

/**
 * Returns the content of the paragraph that shows `text`. The calling element must include
 * `nameStyles`, and render again when `pointing` changes.
 */
export function stepText(controller: Controller, text = "") {
  const { guide } = controller.state;

  // Don't show glossary tooltips in the exam, since a definition could reveal the answer.
  const isExam = guide?.place?.chapter === EXAM;
  const withWords = isExam ? (plain: string) => plain : wordMarker();
  return piecesOf(keepUnits(text)).map((piece) =>
    piece.names.length === 0 ? withWords(piece.text) : nameSpan(controller, piece),
  );
}

/** Returns a heading, a choice or a verdict in which no line ends inside a name such as “x = 1”. */
export function unbroken(text = "") {
  return piecesOf(keepUnits(text)).map((piece) =>
    piece.names.length === 0 || piece.text.length > UNBROKEN_MAX
      ? piece.text
      : html`<span class="unbroken">${piece.text}</span>`,
  );
}

/** Joins each time to its unit, so that no line ends inside “25 ms”. */
export function keepUnits(text: string): string {
  return text.replaceAll(/(\d) (m?s)\b/g, "$1\u00a0$2");
}

/** Matches the names in a step's text, which is in the current language or has fallen back to English. */
function namesPattern(): RegExp {
  const either = (english: string, own: string) => `(?:${anyOf(`${english}|${own}`.split("|"))})`;
  const link = either(",|、|and|to", `${words.name_and}|${words.name_to}`);
  // Only Chinese may omit a space. Before a measure word, as in 条目 3 次, a number is a count.
  const number = String.raw`(?:\s|(?<![\w,]))\d+\b(?!\s?[个次份票秒])`;
  return new RegExp(
    [
      String.raw`\bR(?<replica>\d+)\b`,
      String.raw`\b(?<value>[a-z]\s?=\s?\w+)`,
      String.raw`(?<!\w)${either("term", words.name_term)}(?<term>${number})`,
      String.raw`(?<!\w)${either("entry|entries|index", words.name_entry)}(?<entries>${number}(?:\s?${link}${number})*)`,
    ].join("|"),
    "gi",
  );
}

function namesIn({ replica, value, term, entries }: Record<string, string | undefined>): Name[] {
  if (replica) {
    return [{ kind: "replica", number: Number(replica) }];
  }
  if (value) {
    return [{ kind: "value", text: value.replaceAll(/\s/g, "") }];
  }
  if (term) {
    return [{ kind: "term", number: Number(term) }];
  }
  return entries ? indicesIn(entries).map((number) => ({ kind: "entry", number })) : [];
}

/** Returns the indices in a text such as “3”, “3 and 5” or “3 to 5”. */
function indicesIn(text: string): number[] {
  const ranges = new RegExp(
    String.raw`(\d+)(?:\s?(?:to|${anyOf(words.name_to.split("|"))})\s?(\d+))?`,
    "gi",
  );
  return [...text.matchAll(ranges)].flatMap(([, first, last = first]) => {
    const length = Math.max(1, Math.min(RANGE_MAX, Number(last) - Number(first) + 1));
    return Array.from({ length }, (_, offset) => Number(first) + offset);
  });
}

function nameSpan(controller: Controller, { text, names }: Piece) {
  const { pointing } = controller.state;
  const [first] = names;
  const term = first?.kind === "term" ? first.number : 0;
  const point = () => controller.set({ pointing: { on: "text", names } });
  // Lifting a finger fires `pointerleave`, so ignore it. The stage clears the highlight at the next
  // touch.
  const leave = ({ pointerType }: PointerEvent) =>
    pointerType === "touch" || controller.set({ pointing: undefined });
  return html`<span
    class="name ${first?.kind}"
    ?data-lit=${names.some((name) => hasName(pointing?.names ?? [], name))}
    ${styled(term > 0 ? { "--_term": termColour(term) } : {})}
    @pointerenter=${point}
    @pointerdown=${point}
    @pointerleave=${leave}
    >${text}</span
  >`;
}

/** The styles of names. */
export const nameStyles = css`
  ${glossaryStyles}
  .unbroken {
    white-space: nowrap;
  }
  .name {
    border-radius: 0.3em;
    white-space: nowrap;
    cursor: default;
  }
  .name:is(.value, .term) {
    font-weight: 700;
  }
  .name.term {
    --_term: var(--_muted);
    padding-inline: 0.3em;
    background: var(--_term);
    /* White on a dark colour, and black on a light one. */
    color: oklch(from var(--_term) clamp(0, (0.6 - l) * 1000, 1) 0 0);
    font-size: 0.94em;
  }
  .name.term:lang(zh) {
    margin-inline-start: 0.2em;
  }
  .name[data-lit] {
    outline: 2px solid var(--_accent);
  }
`;
