/** Shows the author's own text while a table is on its way, or if it can't be drawn. */
import { html, nothing } from "lit";
import { styled } from "../../../cluster/ui/styled.js";
import type { RaftLogs } from "./raft-logs.js";
import { writtenIn } from "./written.js";

/** The usual heights of a table's parts, in its own `rem`. */
const HEIGHTS = {
  edges: 4.5,
  row: 2.75,
  answers: "var(--_answers-rems)",
  question: 3.25,
  tools: 2.125,
};

/** Guesses a table's height from the number of its lines, so that the page moves little when it is drawn. */
export function expectedHeight(table: RaftLogs, further = 0): string {
  const rows = writtenIn(table)
    .split("\n")
    .filter((line) => line.trim() !== "").length;
  const below = isOn(table.quiz) ? HEIGHTS.question : isOn(table.answers) ? HEIGHTS.answers : 0;
  return `calc((${HEIGHTS.edges + rows * HEIGHTS.row + further} + ${below}) * var(--_rem))`;
}

export function unread(table: RaftLogs, mistake: string | undefined, button: unknown = nothing) {
  const room = mistake === undefined ? expectedHeight(table, HEIGHTS.tools) : "0";
  return html`<div class="figure unread" ${styled({ "min-height": room })}>
    ${mistake === undefined ? nothing : html`<p class="bad" role="alert">${mistake}</p>${button}`}
    <slot ?hidden=${table.onEdit !== undefined}></slot>
  </div>`;
}

/** React passes the empty value of `answers=""` to the property. */
export function isOn(flag: unknown): boolean {
  return flag === "" || Boolean(flag);
}
