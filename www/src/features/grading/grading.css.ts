import { css } from "lit";

/** The style of the cards for the exercise and for the students' files. */
export const inputs = css`
  .cards ~ :not(:empty),
  raft-grades {
    margin-block-start: 1rem;
  }
  .card > p:first-of-type,
  .added {
    flex: 1;
    align-content: start;
  }
  .progress {
    display: grid;
    accent-color: var(--_accent);
    font-variant-numeric: tabular-nums;
  }
  progress {
    width: 100%;
  }
`;

/** The style of the results. */
export const grades = css`
  :host {
    --_amber: light-dark(#8a5300, #f2b84b);
  }
  h3 {
    font-size: 1.375rem;
    letter-spacing: -0.01em;
    scroll-margin-block: 1rem 12rem;
  }
  .small,
  output {
    font-size: 0.875rem;
  }
  output:empty {
    position: absolute;
  }
  .solved {
    --_status: light-dark(#126c34, #4cc974);
  }
  .partly_solved {
    --_status: var(--_accent);
  }
  .not_solved {
    --_status: var(--_danger);
  }
  .undecided {
    --_status: var(--_amber);
  }
  .no_code {
    --_status: var(--_muted);
  }
  .bar {
    display: flex;
    gap: 2px;
    height: 0.5rem;
  }
  .bar span {
    min-width: 4px;
    border-radius: 4px;
    background: var(--_status);
  }
  .legend {
    gap: 0.25rem 1.25rem;
  }
  .status {
    margin-inline-end: 0.25rem;
    color: var(--_status);
    font-weight: 600;
    white-space: nowrap;
  }
  .choices {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(8.5rem, 100%), 1fr));
    gap: 0.75rem;
    align-items: end;
    margin-block: 0.25rem;
  }
  select,
  input {
    text-overflow: ellipsis;
  }
  .warnings {
    display: grid;
    gap: 0.25rem;
    padding: 0.625rem 0.875rem;
    border-radius: 8px;
    background: light-dark(#fdf0d3, #33291a);
  }
  .questions,
  .filter,
  table,
  table + details {
    margin-block-start: 1rem;
  }
  .filter button {
    border-radius: 999px;
  }
  .filter [aria-pressed="true"] {
    border-color: var(--_accent);
    background: var(--_tint);
    font-weight: 600;
  }
  th,
  td {
    position: relative;
    padding: 0.5rem 0.75rem;
  }
  tbody th {
    width: 28%;
    color: inherit;
    font-size: inherit;
    font-weight: 500;
    overflow-wrap: anywhere;
  }
  th small {
    margin-inline-start: 0.25rem;
    color: var(--_muted);
    font-weight: 400;
  }
  .points,
  .watch {
    width: 1%;
    text-align: end;
    white-space: nowrap;
  }
  .points .field input {
    width: 4.25rem;
    font-weight: 650;
    text-align: end;
  }
  .field input.entered {
    border-color: var(--_accent);
    background: var(--_tint);
  }
  .field input:invalid {
    border-color: var(--_danger);
    outline-color: var(--_danger);
  }
  .watch a {
    display: block;
    padding-block: 0.125rem;
  }
  .result,
  .question {
    overflow-wrap: anywhere;
  }
  .result li {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem 0.75rem;
    align-items: center;
    margin-block: 0.25rem;
  }
  .result button {
    min-height: var(--_target);
    padding: 0 0.5rem;
  }
  .handed-in {
    display: grid;
    flex: 1 1 12rem;
    font-size: 0.8125rem;
  }
  samp {
    font-family: var(--_mono);
  }
  .question {
    display: grid;
    gap: 0.5rem;
    padding: 0.75rem 1rem;
    border: 1px solid var(--_line);
    border-radius: 8px;
  }
  .owner {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    min-height: max(2.5rem, var(--_target));
    padding: 0.25rem 0.75rem;
    border: 1px solid var(--_edge);
    border-radius: 8px;
    background: var(--_surface);
    cursor: pointer;
  }
  .owner:has(:checked) {
    border-color: var(--_accent);
    background: var(--_tint);
  }
  .review {
    background: color-mix(in srgb, var(--_amber) 7%, transparent);
    box-shadow: inset 3px 0 var(--_amber);
  }
  /* Each student gets two lines: the name and the points, then the result and the link. */
  @media (width < 40rem) {
    thead {
      display: none;
    }
    .choices > :last-child:nth-child(odd) {
      grid-column: 1 / -1;
    }
    table,
    tbody {
      display: block;
    }
    tr {
      display: grid;
      grid-template: "name points" "result watch" / 1fr auto;
      gap: 0 0.75rem;
      padding: 0.5rem 0.75rem;
      border-block-end: 1px solid var(--_line);
    }
    tbody tr > :is(th, td) {
      width: auto;
      padding: 0;
      border: 0;
    }
    tbody :is(.points, .watch) {
      justify-self: end;
      width: auto;
    }
    .result {
      grid-area: result;
    }
    .points {
      grid-area: points;
    }
    .watch {
      grid-area: watch;
    }
  }
`;
