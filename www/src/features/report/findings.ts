/**
 * Renders the table of findings, which says what the passing runs did and did not demonstrate about
 * the replica. The report and the workbench share it.
 */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/report.json" with { type: "json" };
import { sentenceCase } from "../../base/text/names.js";
import { count, say } from "../../base/text/say.js";
import { withCode } from "./code-spans.js";
import type { Cost, Finding } from "./run.js";

const STATUSES = {
  shown: ["✓", words.shown],
  not_shown: ["!", words.not_shown],
  not_tested: ["!", words.not_tested],
  measured: ["·", words.measured],
  warning: ["!", words.warning],
} as const;

/** The styles of the findings table, and of the hints that are shown instead when a run fails. */
export const findingsStyle = css`
  .findings {
    display: grid;
    gap: 0.375rem;
    margin-block-start: 0.75rem;
  }
  .findings > div {
    position: relative;
    padding-inline-start: 1.625rem;
  }
  .findings dt {
    font-weight: 700;
    white-space: normal;
  }
  .findings dd {
    margin: 0;
    color: var(--_muted);
  }
  .findings .sign {
    position: absolute;
    inset-inline-start: 0;
    width: 1.25rem;
    text-align: center;
  }
  .findings .shown .sign {
    color: var(--_success);
  }
  .findings > :is(.not_shown, .not_tested, .warning) {
    padding: 0.5rem 0.75rem 0.5rem 2.25rem;
    border: 2px solid var(--_ink);
    border-radius: 10px;
    background: var(--_surface);
  }
  .findings :is(.not_shown, .not_tested, .warning) .sign {
    inset-inline-start: 0.5rem;
    border-radius: 50%;
    background: var(--_ink);
    color: var(--_surface);
  }
  .findings :is(.not_shown, .not_tested, .warning) .remedy {
    margin-block-start: 0.25rem;
    color: var(--_ink);
  }
  :is(.verdict, .clues, .check) code {
    font-family: var(--_mono);
    font-size: 0.9em;
  }
  .costs, .costs + .findings {
    margin-block-start: 0.5rem;
  }
  .verdict .test {
    display: grid;
    gap: 0.25rem;
    margin-block: 0.5rem;
    padding-inline-start: 0.75rem;
    border-inline-start: 3px solid var(--_edge);
  }
  .check {
    white-space: pre-line;
  }
  .clues {
    padding: 0.75rem 1rem;
    border: 1px dashed var(--_edge);
    border-radius: 12px;
  }
  .clues h3 {
    color: inherit;
    font-size: 0.875rem;
    font-weight: 700;
  }
  .clues h3 span {
    font-weight: 400;
  }
  .clues li {
    margin-block-start: 0.375rem;
    color: var(--_ink);
    white-space: pre-wrap;
  }
`;

/**
 * Renders a row for each finding. Untested and undemonstrated topics come first, since a reader may
 * stop at the word “Passed”.
 */
export function findingsTable(findings: readonly Finding[] = []) {
  const isGap = ({ status }: Finding) => status !== "shown" && status !== "measured";
  const rows = [...findings.filter(isGap), ...findings.filter((finding) => !isGap(finding))];
  return rows.length > 0 ? html`<dl class="findings">${rows.map(row)}</dl>` : nothing;
}

/** Shows each cost beside its target, in rows like those of the findings. */
export function costsTable(costs: readonly Cost[] = []) {
  return costs.length > 0
    ? html`<div>
        <p class="costs"><b>${words.costs}</b> <span class="muted">${words.costs_about}</span></p>
        <dl class="findings">${costs.map(costRow)}</dl>
      </div>`
    : nothing;
}

function costRow({ label, value, target, unit, is_met }: Cost) {
  const amounts = { value: `${value.toFixed(1)} ${unit}`, target: count(target) };
  return html`<div class=${is_met ? "shown" : "measured"}>
    <dt><span class="sign" aria-hidden="true">${is_met ? "✓" : "↑"}</span>${sentenceCase(label)}</dt>
    <dd>${say(is_met ? words.target_met : words.target_missed, amounts)}</dd>
  </div>`;
}

function row({ topic, status, text, advice }: Finding) {
  const [sign, label] = STATUSES[status];
  return html`<div class=${status}>
    <dt><span class="sign" aria-hidden="true">${sign}</span>${say(label, { topic })}</dt>
    <dd>${withCode(sentenceCase(text))}.</dd>
    ${advice && html`<dd class="remedy">${withCode(advice)}</dd>`}
  </div>`;
}
