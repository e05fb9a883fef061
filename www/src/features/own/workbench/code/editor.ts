/** The editor for a replica's code: CodeMirror, in the page's colours. */
import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completeFromList,
  ifNotIn,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { javascript, javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { highlightSelectionMatches, searchKeymap } from "@codemirror/search";
import { EditorSelection, EditorState, type Extension } from "@codemirror/state";
import { EditorView, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import words from "../../../../../../src/text/en/own.json" with { type: "json" };
import { GIVEN } from "../task/reference.js";
import { type Marks, setMarks, stepMarks } from "./marks.js";

const theme = EditorView.theme({
  "&": { height: "100%", fontSize: "var(--_code-size)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--_mono)", scrollbarWidth: "thin", lineHeight: "1.25rem" },
  ".cm-content": { caretColor: "var(--_ink)", paddingBlock: "0.25rem" },
  ".cm-gutters": { background: "var(--_ground)", color: "var(--_muted)", border: "none" },
  ".cm-lineNumbers .cm-gutterElement": { paddingInline: "0.625rem 0.5rem" },
  ".cm-activeLine": { background: "none" },
  "&.cm-focused .cm-activeLine:not(.cm-ran)": { background: "var(--_panel)" },
  ".cm-selectionMatch": { background: "var(--_tint)" },
  ".cm-panels, .cm-tooltip, .cm-button, .cm-textfield": {
    background: "var(--_panel)",
    color: "var(--_ink)",
    fontSize: "inherit",
  },
  ".cm-panels": { zIndex: "2" },
  ".cm-panel.cm-search label": { fontSize: "inherit" },
  ".tok-keyword": { color: "var(--_accent)" },
  ".tok-comment": { color: "var(--_muted)" },
  ".tok-string, .tok-string2": { color: "light-dark(#116632, #6fd68f)" },
  ".tok-number, .tok-bool": { color: "light-dark(#8a4b00, #f0b45a)" },
  ".tok-variableName.tok-definition": { color: "light-dark(#005a8e, #7cc4ee)" },
});

const completions = GIVEN.map(([call, info]) => {
  const [label = "", detail = ""] = call.split(/(?=\()/);
  return { label, detail, info, type: "function" };
});

export class Editor {
  readonly #view: EditorView;
  readonly #extensions: Extension;
  #marks: Marks | undefined;

  /** `changed` is called for the user's edits, but not for calls of `open`. */
  constructor(parent: Element, changed: (code: string) => void) {
    this.#extensions = [
      lineNumbers(),
      history(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      autocompletion(),
      highlightActiveLine(),
      highlightSelectionMatches(),
      javascript(),
      javascriptLanguage.data.of({
        autocomplete: ifNotIn(
          ["LineComment", "BlockComment", "String", "TemplateString", "PropertyName", "."],
          completeFromList(completions),
        ),
      }),
      syntaxHighlighting(classHighlighter),
      theme,
      stepMarks,
      EditorView.lineWrapping,
      keymap.of([
        // The workbench runs the code on this key, wherever the focus is, so the editor must not act
        // on it.
        { key: "Mod-Enter", run: () => true },
        ...closeBracketsKeymap,
        ...defaultKeymap,
        ...searchKeymap,
        ...historyKeymap,
        indentWithTab,
      ]),
      EditorView.contentAttributes.of({ "aria-label": words.code, tabindex: "0" }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (docChanged) {
          changed(state.doc.toString());
        }
      }),
    ];
    // In a shadow root, CodeMirror uses adopted style sheets, which a strict content security
    // policy allows.
    this.#view = new EditorView({ parent, root: parent.getRootNode() as ShadowRoot });
    // The verdict beneath may take the room in which the marked line was.
    new ResizeObserver(() => this.#view.hasFocus || this.showMarks()).observe(parent);
  }

  open(code: string): void {
    this.#view.setState(EditorState.create({ doc: code, extensions: this.#extensions }));
    this.#view.dispatch({ scrollIntoView: true });
  }

  /** Marks the lines of a step, or clears the marks. If `scrolls`, it brings the main line into sight. */
  mark(marks: Marks | undefined, scrolls: boolean): void {
    this.#view.dispatch({ effects: setMarks.of(marks) });
    this.#marks = marks;
    if (scrolls) {
      this.showMarks();
    }
  }

  /** Scrolls to the main line, with as much of its function above it as there is room for. */
  showMarks(): void {
    const { main, context } = this.#marks ?? {};
    if (main === undefined) {
      return;
    }
    const view = this.#view;
    // CodeMirror measures only the lines near the view. Of a range that is too tall, it shows the end.
    const room = Math.ceil(view.scrollDOM.clientHeight / view.defaultLineHeight);
    const first = Math.max(context ?? main, main - room);
    // The main line's note may take a row of its own, so the range ends in the next line.
    const range = EditorSelection.range(this.#place(first).from, this.#place(main + 1).from);
    view.dispatch({ effects: EditorView.scrollIntoView(range, { y: "center" }) });
  }

  goTo(line: number): void {
    const anchor = this.#place(line).from;
    const effects = EditorView.scrollIntoView(anchor, { y: "center" });
    this.#view.dispatch({ selection: { anchor }, effects });
    this.#view.focus();
  }

  /** Returns the range of a line's text, without its indentation. */
  #place(line: number): { from: number; to: number } {
    const { doc } = this.#view.state;
    const { to, text } = doc.line(Math.max(1, Math.min(line, doc.lines)));
    return { from: to - text.trimStart().length, to };
  }
}
