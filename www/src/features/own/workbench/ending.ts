/** The verdict for code that has passed all seven stages, with the things to do next. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/stages.json" with { type: "json" };
import { shown } from "../../../base/text/say.js";
import { STAGES } from "../../../base/text/stage-names.js";
import { withCode } from "../../report/code-spans.js";
import { HAS_SOLUTIONS } from "../replicas/has-solutions.js";
import { tickIcon } from "./icons.js";
import type { Tick } from "./task/ladder.js";

export function ending(tick: Tick) {
  const puzzles = html`<a href="#own.write.puzzle-1">${words.ending_puzzles}</a>`;
  return html`<div class="ending">
    <ol>${STAGES.map((stage) => html`<li>${tickIcon}${words[stage]}</li>`)}</ol>
    <p>${tick === "own" ? words.ending_own : words.ending_solution}</p>
    <h3>${words.ending_next}</h3>
    <ul>
      <li>${words.ending_play}</li>
      ${HAS_SOLUTIONS ? html`<li>${shown(words.ending_find_bugs, { puzzles })}</li>` : nothing}
      <li>${withCode(words.ending_processes)}</li>
    </ul>
  </div>`;
}
