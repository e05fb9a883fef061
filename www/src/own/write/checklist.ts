/** The results of a stage's named tests. */
import { css, html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../src/text/en/stages.json" with { type: "json" };
import type { TestResult } from "../../report/run.js";
import { sentenceCase } from "../../text/names.js";
import { say } from "../../text/say.js";
import type { Campaign, Result } from "../judge/campaign.js";

const SIGNS = {
  passed: ["✓", words.test_passed],
  failed: ["✗", words.test_failed],
  not_reached: ["–", words.test_not_reached],
} as const;

export const checklistStyle = css`
  .checklist {
    scroll-margin-block-start: 8rem;
  }
  .checklist ol {
    display: grid;
    gap: 0.375rem;
    font-size: 0.9375rem;
  }
  .checklist li {
    display: grid;
    grid-template-columns: 1.5rem minmax(0, 1fr);
  }
  .checklist .sign {
    color: var(--_mood, var(--_muted));
    font-weight: 700;
  }
  .checklist button.link {
    display: block;
    min-height: 1.5rem;
    font: inherit;
    white-space: normal;
  }
  .checklist button[aria-current="true"] {
    font-weight: 700;
  }
  .checklist small {
    grid-column: 2;
  }
`;

/** Renders the results so far. A failed test is a button, which calls `show` with its failure. */
export function checklist(
  campaign: Campaign | undefined,
  shown: Result | undefined,
  show: (failure: Result) => void,
) {
  if (!campaign?.checklist) {
    return nothing;
  }
  const { rows, remaining } = campaign.checklist;
  const row = ({ name, claim, status, reason }: TestResult) => {
    const [sign, label] = SIGNS[status];
    const failure = campaign.failedTests.find(({ run }) => run.test?.name === name);
    return html`<li class=${status}>
      <span class="sign" role="img" aria-label=${label}>${sign}</span>
      ${
        failure
          ? html`<button class="link" aria-current=${failure === shown} @click=${() => show(failure)}>${sentenceCase(claim)}</button>`
          : html`<span>${sentenceCase(claim)}</span>`
      }
      ${reason && html`<small class="muted">${say(words.not_reached_because, { reason })}</small>`}
    </li>`;
  };
  const passed = rows.filter(({ status }) => status === "passed").length;
  const all = rows.length + remaining;
  // Beneath a verdict, a list that has only passes is folded.
  return keyed(
    campaign,
    html`<details class="checklist ${remaining === 0 ? "complete" : ""}" ?open=${!shown || passed < all}>
      <summary>${say(words.tests_passed, { passed, all })}</summary>
      <ol>${rows.map(row)}</ol>
    </details>`,
  );
}
