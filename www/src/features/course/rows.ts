/**
 * Renders the rows of the test files' table. Their texts come from the core, as on the command
 * line.
 */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/course.json" with { type: "json" };
import type { Cell, Figure, Row } from "../../../pkg/raftarium.js";
import { say } from "../../base/text/say.js";
import { playIcon } from "../../cluster/ui/icons.js";

const FIGURES: Record<Figure, string> = {
  total_msgs: words.messages,
  failures: words.failures,
  duplicates: words.duplicates,
  median_latency: words.median_latency,
};
const ORDER = Object.keys(FIGURES) as Figure[];

/** Renders the table. `watch` is called with the index of the row that the user wants to watch. */
export function rowsTable(
  rows: readonly Row[],
  watched: number | undefined,
  watch: (row: number) => void,
) {
  if (rows.length === 0) {
    return nothing;
  }
  const compared = rows.some(({ settings }) => settings !== "" && settings !== "default");
  return html`<div class="scroll" role="region" aria-label=${words.test_files} tabindex="0">
    <table class=${compared ? "compared" : ""}>
      <caption class="unseen">${words.caption}</caption>
      <thead>
        <tr>
          <th scope="col">${words.file}</th>
          ${compared ? html`<th scope="col">${words.settings}</th>` : nothing}
          <th scope="col">${words.passed}</th>
          ${ORDER.map((figure) => html`<th scope="col">${FIGURES[figure]}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map((row, number) => line(row, number, { rows, compared, watched, watch }))}
      </tbody>
    </table>
  </div>`;
}

interface TableState {
  rows: readonly Row[];
  compared: boolean;
  watched: number | undefined;
  watch: (row: number) => void;
}

function line(row: Row, number: number, { rows, compared, watched, watch }: TableState) {
  const { file, settings, standing, cells, remarks, watch_seed, unlucky } = row;
  const passed = unlucky > 0 ? say(words.unlucky, { passed: row.passed, unlucky }) : row.passed;
  const watchable = watch_seed !== undefined;
  // The row's button is for keyboard users. Its click bubbles up to this listener too.
  const click = watchable ? () => watch(number) : undefined;
  const name = compared && settings ? `${file}, ${settings}` : file;
  // Group the rows that run the same file with different settings.
  const again = rows[number - 1]?.file === file ? "again" : "";
  return html`<tr
      class=${watchable ? `watchable ${again}` : again}
      aria-current=${number === watched ? "true" : nothing}
      @click=${click}
    >
      <th scope="row">
        ${
          watchable
            ? html`<button title=${say(words.watch_with_seed, { seed: watch_seed })} aria-label=${say(words.watch, { name })}>
                ${playIcon}<span>${file}</span>
              </button>`
            : file
        }
      </th>
      ${compared ? html`<td class="settings">${settings}</td>` : nothing}
      <td class=${standing}>${passed}</td>
      ${ORDER.map((figure) => cellOf(cells.find((cell) => cell.figure === figure)))}
    </tr>
    ${
      remarks.length === 0
        ? nothing
        : html`<tr class="remarks">
            <td colspan=${ORDER.length + (compared ? 3 : 2)}>
              ${remarks.map((remark) => html`<p>${remark}</p>`)}
            </td>
          </tr>`
    }`;
}

function cellOf(cell: Cell | undefined) {
  if (!cell) {
    return html`<td></td>`;
  }
  const { value, unit, tier, next } = cell;
  const measured = (number: string) => (unit === "" ? number : `${number} ${unit}`);
  return html`<td>
    <span class="value">${value === "-" ? value : measured(value)}</span>
    ${tier ? html`<span class=${`tier ${tier}`}>${tier}</span>` : nothing}
    ${
      next
        ? html`<small>
            ${say(words.below, { tier: next.tier, below: measured(next.below) })}${next.above === undefined || Number(next.above) === 0 ? nothing : say(words.above, { above: next.above })}
          </small>`
        : nothing
    }
  </td>`;
}
