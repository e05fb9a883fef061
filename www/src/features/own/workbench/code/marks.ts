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
  readonly offending: Offending | undefined;
  /** The line to scroll to. */
  readonly main: number | undefined;
  /** The first line of the main line's function. The lines between the two have the conditions that led there. */
  readonly context: number | undefined;
}

/** The line at which a failure shows. */
interface Offending {
  readonly line: number;
  /** The lines whose calls led to it, innermost first. */
  readonly callers: readonly number[];
  /** True if the run shows that the line itself is wrong. It is then red, and otherwise amber. */
  readonly isAtFault: boolean;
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
  constructor(classes: readonly string[]) {
    super();
    this.elementClass = classes.map((name) => `${name}-number`).join(" ");
  }
}

/** Extends each line's mark to its number. */
const numbers = gutterLineClass.compute([field], (state) => {
  const marks: Range<GutterMarker>[] = [];
  state.field(field).between(0, state.doc.length, (from, to, { spec }) => {
    if (from === to) {
      marks.push(new NumberMark(spec.classes).range(from));
    }
  });
  return RangeSet.of(marks, true);
});

const AMBER = "light-dark(#7a4b00, #f0c15c)";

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
  ".cm-content .cm-line.cm-ran.cm-amber, .cm-amber-number": {
    background: "light-dark(#fff3cd, #352b0e)",
  },
  ".cm-ran-number": {
    boxShadow: "inset 3px 0 var(--_accent)",
    color: "var(--_ink)",
    fontWeight: "700",
  },
  ".cm-red-number": { boxShadow: "inset 3px 0 var(--_danger)" },
  ".cm-amber-number": { boxShadow: `inset 3px 0 ${AMBER}` },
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
  ".cm-amber[data-note]::after": { content: '"◂ " attr(data-note)', color: AMBER },
  ".cm-red[data-note]::after": { content: '"✕ " attr(data-note)', color: "var(--_danger)" },
});

export const stepMarks = [field, numbers, theme];

function decorations(doc: Text, { lines, skipped, notes, offending }: Marks): DecorationSet {
  const marked = [...new Set([...lines, ...notes.keys()])].filter(
    (line) => line >= 1 && line <= doc.lines,
  );
  const ranges: Range<Decoration>[] = marked.map((line) => {
    const note = notes.get(line);
    const attributes = note === undefined ? {} : { "data-note": note };
    const colour = offending?.isAtFault ? "cm-red" : "cm-amber";
    const classes = line === offending?.line ? ["cm-ran", colour] : ["cm-ran"];
    return Decoration.line({ class: classes.join(" "), classes, attributes }).range(
      doc.line(line).from,
    );
  });
  for (const { from, to } of skipped.filter(({ to }) => to <= doc.length)) {
    ranges.push(
      Decoration.mark({ class: "cm-skipped" }).range(from, Math.min(to, doc.lineAt(from).to)),
    );
  }
  return Decoration.set(ranges, true);
}
