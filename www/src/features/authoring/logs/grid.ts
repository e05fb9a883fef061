/**
 * The HTML table that lies over the picture. Screen readers read it, and its buttons and fields take
 * the clicks and keys. It is one stop for the Tab key, and the arrow keys move within it.
 */
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import figure from "../../../../../src/text/en/figure-labels.json" with { type: "json" };
import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import type { FigureCell } from "../../../../pkg/raftarium.js";
import { joined, say } from "../../../base/text/say.js";
import { hasModifier, isComposing } from "../../../cluster/ui/keys.js";
import { styled } from "../../../cluster/ui/styled.js";
import { fateLabels } from "../../../picture/paint/given/phrases.js";
import { cellBox, type Sheet, type SheetPlan } from "../../../picture/paint/given/plan.js";
import type { Rect } from "../../../picture/paint/layout.js";
import type { Entry, Replica } from "../../../picture/scene/scene.js";
import type { Choice } from "./findings.js";

const TERM_DIGITS = 3;
/** The hint after an empty field needs this much room. */
const HINT_WIDTH = 90;
const MOVES: Record<string, [rows: number, columns: number]> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

export interface Grid {
  readonly sheet: Sheet;
  readonly plan: SheetPlan;
  /** The width of the picture. */
  readonly width: number;
  readonly choice: Choice;
  /** Without this, the table has no controls. */
  readonly choose?: ((choice: Choice) => void) | undefined;
  readonly edit?: ((cell: FigureCell, term: number | undefined) => void) | undefined;
}

export function grid(options: Grid) {
  const { scene, first, last, heading, remarks } = options.sheet;
  const indices = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  const notes = scene.replicas.map(({ note }) => {
    const details = note?.details.join(" ");
    return note?.verdict && details
      ? say(words.note, { verdict: note.verdict, voters: details })
      : (note?.verdict ?? details);
  });
  const hasNotes = notes.some(Boolean);
  return html`<table @keydown=${move}>
    <caption>${unseen(joined("sentences", [words.caption, ...remarks]))}</caption>
    <thead>
      <tr>
        <th scope="col">${unseen(words.replica)}</th>
        ${indices.map((index) => html`<th scope="col">${unseen(say(figure.entry, { index }))}</th>`)}
        ${hasNotes ? html`<th scope="col">${unseen(heading ?? words.state_heading)}</th>` : nothing}
      </tr>
    </thead>
    <tbody>
      ${scene.replicas.map(
        (replica, row) => html`<tr>
          <th scope="row">${nameCell(options, replica)}</th>
          ${indices.map((index) => html`<td>${entryCell(options, replica, index)}</td>`)}
          ${hasNotes ? html`<td>${unseen(notes[row])}</td>` : nothing}
        </tr>`,
      )}
    </tbody>
  </table>`;
}

function nameCell(options: Grid, { id, name, role }: Replica) {
  const { plan, sheet, choice, choose } = options;
  const row = id - 1;
  const place = at(options, plan.bands[0]?.rows[row]?.name);
  // The votes have replaced the note that names the leader.
  const text = unseen(
    role === "leader" && sheet.heading ? joined("phrases", [name, figure.note_leader]) : name,
  );
  if (!choose) {
    return html`<span class="spot" title=${name} ${place}>${text}</span>`;
  }
  const pick = () => choose({ row });
  return html`<button class="spot name" title=${name} ${place} aria-pressed=${choice.row === row}
    tabindex=${choice.row === row && choice.index === undefined ? 0 : -1} @focus=${pick} @click=${pick}
  >${text}</button>`;
}

function entryCell(options: Grid, { id, name, log }: Replica, index: number) {
  const { plan, sheet, choice, choose, edit } = options;
  const row = id - 1;
  const entry = log?.entries?.[index - sheet.first];
  const text = entry ? describe(entry) : log ? words.no_entry : words.unknown;
  const box = cellBox(plan, row, index);
  const stop = choice.row === row && choice.index === index ? 0 : -1;
  const pick = () => choose?.({ row, index });
  if (!edit) {
    return choose && entry
      ? html`<button class="spot" title=${text} ${at(options, box)} tabindex=${stop} @focus=${pick} @click=${pick}>${unseen(text)}</button>`
      : html`<span class="spot" title=${entry?.command ?? nothing} ${at(options, box)}>${unseen(text)}</span>`;
  }
  const select = ({ target }: Event) => {
    (target as HTMLInputElement).select();
    pick();
  };
  const typed = ({ target }: Event) => {
    // An input method may type full-width digits.
    const value = (target as HTMLInputElement).value.normalize("NFKC");
    // A slip of the finger keeps the entry.
    edit(
      { row, index },
      /^[1-9]\d*$/.test(value) ? Number(value) : value ? entry?.term : undefined,
    );
  };
  const isNext = index > sheet.first && index - 1 === log?.last;
  const end = plan.bands.find(({ last }) => index <= last)?.last ?? index;
  const hasHint = isNext && (end - index) * plan.cells.pitch >= HINT_WIDTH;
  return html`<input class="spot" inputmode="numeric" autocomplete="off" maxlength=${TERM_DIGITS} ${at(options, box)}
      aria-label=${say(words.term_field, { index, name })} title=${text} placeholder=${isNext ? "+" : nothing}
      tabindex=${stop} .value=${live(String(entry?.term ?? ""))} @focus=${select} @click=${select}
      @input=${(event: InputEvent) => event.isComposing || typed(event)} @compositionend=${typed}
    />${hasHint && box ? html`<span class="hint" aria-hidden="true" ${at(options, { ...box, x: box.x + box.w, w: HINT_WIDTH })}>${words.type_a_term}</span>` : nothing}`;
}

function describe({ term, command, fate, isGap, isMarked }: Entry): string {
  const parts = [
    isGap ? words.gap : term?.toString(),
    command,
    fate && fateLabels()[fate],
    isMarked && words.marked,
  ];
  return joined("phrases", parts);
}

function unseen(text: string | undefined) {
  return html`<span class="unseen">${text}</span>`;
}

/** Places a control in percentages, so that it scales with the picture. */
function at({ width, plan: { height } }: Grid, { x, y, w, h }: Rect = { x: 0, y: 0, w: 0, h: 0 }) {
  const share = (part: number, whole: number) => `${(100 * part) / whole}%`;
  return styled({
    left: share(x, width),
    top: share(y, height),
    width: share(w, width),
    height: share(h, height),
  });
}

function move(event: KeyboardEvent): void {
  const control = event.target as HTMLInputElement;
  const step = MOVES[control.matches("input") ? arrowFor(event.key, control.value) : event.key];
  const [cell, row] = [control.closest<HTMLTableCellElement>("td, th"), control.closest("tr")];
  if (!step || !cell || !row || hasModifier(event) || isComposing(event)) {
    return;
  }
  event.preventDefault();
  // Slide decks would turn the page on the space bar too.
  event.stopPropagation();
  const next = row.closest("table")?.rows[row.rowIndex + step[0]];
  const controls = [...(next?.querySelectorAll<HTMLElement>("button, input") ?? [])];
  controls[Math.min(cell.cellIndex + step[1], controls.length - 1)]?.focus();
}

/** A log is typed like its text: a space leads to the next entry, and Backspace to the one before. */
function arrowFor(key: string, value: string): string {
  if ([" ", ",", "、", "Enter"].includes(key.normalize("NFKC"))) {
    return "ArrowRight";
  }
  return key === "Backspace" && value === "" ? "ArrowLeft" : key;
}
