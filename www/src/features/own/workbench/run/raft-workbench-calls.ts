/** `<raft-workbench-calls>`: marks the step's lines in the editor, and lists the functions that ran beneath it. */
import { html, nothing } from "lit";
import ownWords from "../../../../../../src/text/en/own.json" with { type: "json" };
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import { shared } from "../../../../cluster/ui/styles/shared.css.js";
import type { Editor } from "../code/editor.js";
import type { Marks } from "../code/marks.js";
import { WorkbenchPart, workbenchStyle } from "../part.js";
import { callsStyle } from "./run.css.js";

export class WorkbenchCalls extends WorkbenchPart {
  static override properties = { editor: { attribute: false } };
  static override styles = [shared, workbenchStyle, callsStyle];

  declare editor: Editor | undefined;
  #marks: Marks | undefined;
  /** The values on which the marks depended when they were last set. */
  #marked: unknown[] = [];
  #wasStale = false;

  override willUpdate(): void {
    const { step, traces, isStale, isPlaying } = this.player;
    this.toggleAttribute("paused", !isPlaying);
    const marked = [this.editor, step, step && traces?.has(step), isStale, isPlaying];
    if (marked.some((value, place) => value !== this.#marked[place])) {
      // An undo brings the marks back, but must not scroll away from the cursor.
      const isUndo = this.#wasStale && this.#marked.includes(step);
      this.#marks = step && !isStale ? traces?.marksOf(step) : undefined;
      this.editor?.mark(this.#marks, !isPlaying && !isUndo);
      [this.#marked, this.#wasStale] = [marked, isStale];
    }
  }

  override render() {
    const { step, traces, isStale } = this.player;
    if (isStale) {
      return html`<span class="stale">${words.stale}</span><button class="link" @click=${() => this.player.repeat()}>${words.run_again}</button>`;
    }
    if (!step || !traces || !this.#marks) {
      return html`<span class="keys">${ownWords.keys}</span>`;
    }
    const { offending, lines } = this.#marks;
    const callers = offending?.callers ?? [];
    const functions = traces.functionsOf(step).filter(({ name }) => name);
    return html`${offending && this.#offendingLink(offending)}
      ${callers.length > 0 ? html`<span>${words.called_from}</span>` : nothing}
      ${callers.map((line) => html`<button class="link line" aria-label=${say(ownWords.called_from, { line })} @click=${() => this.editor?.goTo(line)}>${line}</button>`)}
      ${traces.has(step) && !traces.get(step) ? words.no_lines : html`<span><i></i>${say(words.ran_on, { node: `n${step.node + 1}` })}</span>`}
      ${functions.map(({ name, line }) => html`<button class="link" @click=${() => this.editor?.goTo(line)}>${name}</button>`)}
      ${traces.unreadLine && html`<span>${say(words.unread, { line: traces.unreadLine })}</span>`}
      <span class="unseen">${lines.size > 0 ? say(words.lines_ran, { lines: [...lines].join(", ") }) : nothing}</span>`;
  }

  #offendingLink({ line, isAtFault }: NonNullable<Marks["offending"]>) {
    const go = () => this.editor?.goTo(line);
    return isAtFault
      ? html`<button class="link line red" aria-label=${say(ownWords.go_to_line, { line })} title=${words.red_line_about} @click=${go}>${say(words.red_line, { line })}</button>`
      : html`<span>${words.shows_at}</span><button class="link line" aria-label=${say(ownWords.go_to_line, { line })} title=${words.amber_line_about} @click=${go}>${say(words.amber_line, { line })}</button>`;
  }
}
