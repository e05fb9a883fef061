/** Breaks the notes and the legend of a table of given logs into lines. */
import figure from "../../../../../src/text/en/figure-labels.json" with { type: "json" };
import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import type { FigureFate } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../canvas/brush.js";
import type { RowNote, Scene } from "../../scene/scene.js";

export const PHRASE = { size: 13, line: 16, gap: 6 };
export const LEGEND = { swatch: 15, indent: 22, gap: 20, line: 22 };

interface Phrase {
  readonly text: string;
  readonly w: number;
  readonly isVerdict?: boolean;
  readonly fate?: FigureFate;
}

export interface PlacedPhrase extends Phrase {
  readonly x: number;
  readonly line: number;
}

export function fateLabels(): Record<FigureFate, string> {
  return {
    safe: figure.label_safe,
    may_be_lost: figure.label_may_be_lost,
    never_committed: figure.label_never_committed,
    undecided: figure.label_undecided,
  };
}

export function flowNote(brush: Brush, note: RowNote | undefined, room: number): PlacedPhrase[] {
  const { verdict, details = [] } = note ?? {};
  brush.font("left", 700, PHRASE.size);
  // The voters line up, whether they follow “yes” or “no”.
  const w = Math.max(...[verdict ?? "", words.yes, words.no].map((text) => brush.width(text)));
  const first = verdict ? [{ text: verdict, w: w + PHRASE.gap / 2, isVerdict: true }] : [];
  return flow([...first, ...measured(brush, details)], room, PHRASE.gap);
}

/** The legend explains the fates that occur in the scene, and ends with the remarks. */
export function flowLegend(
  brush: Brush,
  { replicas }: Scene,
  remarks: readonly string[],
  room: number,
): PlacedPhrase[] {
  const entries = replicas.flatMap(({ log }) => log?.entries ?? []);
  brush.font("left", 400, PHRASE.size);
  const fates = (Object.entries(fateLabels()) as [FigureFate, string][])
    .filter(([fate]) => entries.some((entry) => entry.fate === fate))
    .map(([fate, text]) => ({ fate, text, w: LEGEND.indent + brush.width(text) }));
  const texts = fates.length > 0 ? remarks : [words.number_is_term, ...remarks];
  return flow([...fates, ...measured(brush, texts)], room, LEGEND.gap);
}

export function lineCount(phrases: readonly PlacedPhrase[]): number {
  return (phrases.at(-1)?.line ?? -1) + 1;
}

export function widthOf(phrases: readonly PlacedPhrase[]): number {
  return Math.ceil(Math.max(0, ...phrases.map(({ x, w }) => x + w)));
}

function measured(brush: Brush, texts: readonly string[]): Phrase[] {
  brush.font("left", 400, PHRASE.size);
  return texts.map((text) => ({ text, w: brush.width(text) }));
}

function flow(phrases: readonly Phrase[], room: number, gap: number): PlacedPhrase[] {
  let [x, line] = [0, 0];
  return phrases.map((phrase) => {
    if (x > 0 && x + phrase.w > room) {
      [x, line] = [0, line + 1];
    }
    const placed = { ...phrase, x, line };
    x += phrase.w + gap;
    return placed;
  });
}
