/** The editor's marks for one step of a run. An edit clears them. */
import { type Range, RangeSet, StateEffect, StateField, type Text } from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  EditorView,
  GutterMarker,
  gutterLineClass,
} from "@codemirror/view";

export interface Marks {
  /** The numbers of the lines that ran. */
  readonly lines: ReadonlySet<number>;
  /** The statements on those lines that did not run, as in `if (false) return;`. */
  readonly skipped: readonly { readonly from: number; readonly to: number }[];
  /** The texts at the ends of lines, by line number. */
  readonly notes: ReadonlyMap<number, string>;
  /** The line that caused the failure. */
  readonly red: number | undefined;
  /** The lines whose calls led to the red one, innermost first. */
  readonly callers: readonly number[];
}

export const setMarks = StateEffect.define<Marks | undefined>();

const field = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(before, { effects, docChanged, newDoc }) {
    const effect = effects.find((effect) => effect.is(setMarks));
    return effect?.value
      ? decorations(newDoc, effect.value)
      : effect || docChanged
        ? Decoration.none
        : before;
  },
  provide: (self) => EditorView.decorations.from(self),
});

class NumberMark extends GutterMarker {
  constructor(isRed: boolean) {
    super();
    this.elementClass = isRed ? "cm-ran-number cm-red-number" : "cm-ran-number";
  }
}

/** Extends each line's mark to its number. */
const numbers = gutterLineClass.compute([field], (state) => {
  const marks: Range<GutterMarker>[] = [];
  state.field(field).between(0, state.doc.length, (from, to, { spec }) => {
    if (from === to) {
      marks.push(new NumberMark(spec.isRed).range(from));
    }
  });
  return RangeSet.of(marks, true);
});

const theme = EditorView.theme({
  // The continuation of a wrapped line is indented.
  ".cm-line": {
    display: "flow-root",
    paddingInline: "calc(0.125rem + 6ch) 0.5rem",
    textIndent: "-6ch",
  },
  ".cm-line.cm-ran, .cm-ran-number": {
    background: "light-dark(#f0eefb, #23253a)",
  },
  ".cm-content .cm-line.cm-ran.cm-red, .cm-red-number": { background: "var(--_danger-tint)" },
  ".cm-ran-number": {
    boxShadow: "inset 3px 0 var(--_accent)",
    color: "var(--_ink)",
    fontWeight: "700",
  },
  ".cm-red-number": { boxShadow: "inset 3px 0 var(--_danger)" },
  ".cm-skipped": { background: "var(--_ground)", borderRadius: "3px" },
  ".cm-line .cm-skipped, .cm-line .cm-skipped span": { color: "var(--_muted)" },
  "[data-note]::after": {
    content: "attr(data-note)",
    float: "right",
    textIndent: "0",
    paddingInlineStart: "1ch",
    color: "var(--_accent)",
    fontSize: "0.75rem",
    fontWeight: "700",
  },
  ".cm-red[data-note]::after": { content: '"✕ " attr(data-note)', color: "var(--_danger)" },
});

export const stepMarks = [field, numbers, theme];

/** Returns the line to scroll to: the red one, the last that changed the state, or the middle of the longest stretch. */
export function mainLineOf({ lines, notes, red }: Marks): number | undefined {
  const around = (line: number) =>
    [-4, -3, -2, -1, 1, 2, 3, 4].filter((by) => lines.has(line + by)).length;
  return (
    red ??
    [...notes.keys()].at(-1) ??
    [...lines].sort((one, other) => around(one) - around(other)).at(-1)
  );
}

function decorations(doc: Text, { lines, skipped, notes, red }: Marks): DecorationSet {
  const marked = [...new Set([...lines, ...notes.keys()])].filter(
    (line) => line >= 1 && line <= doc.lines,
  );
  const ranges: Range<Decoration>[] = marked.map((line) => {
    const note = notes.get(line);
    const attributes = note === undefined ? {} : { "data-note": note };
    return Decoration.line({
      class: line === red ? "cm-ran cm-red" : "cm-ran",
      isRed: line === red,
      attributes,
    }).range(doc.line(line).from);
  });
  for (const { from, to } of skipped.filter(({ to }) => to <= doc.length)) {
    ranges.push(
      Decoration.mark({ class: "cm-skipped" }).range(from, Math.min(to, doc.lineAt(from).to)),
    );
  }
  return Decoration.set(ranges, true);
}
