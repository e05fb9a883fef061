/** The layout of the strip with a graded run's score. */
import { css } from "lit";

export const layout = css`
  :host {
    display: block;
    flex: none;
  }
  section {
    padding: 0.25rem 0.625rem 0.375rem;
    border: 1px solid var(--_line);
    border-radius: 8px;
    background: var(--_surface);
    font-size: 0.8125rem;
    line-height: 1.25;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    gap: 0.125rem 0.375rem;
    align-items: center;
  }
  p,
  dl,
  dd {
    margin: 0;
  }
  header p {
    flex: 1 1 18rem;
  }
  header button {
    min-height: 1.5rem;
    padding-block: 0;
    font-size: 0.75rem;
  }
  button[aria-disabled="true"] {
    color: var(--_muted);
  }
  .passed,
  .failed,
  .value {
    font-weight: 700;
  }
  .failed {
    color: var(--_danger);
  }
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(5.75rem, 1fr));
    gap: 0.125rem 0.5rem;
  }
  /* The totals keep their room, so that an action does not move the picture. */
  dl.void {
    visibility: hidden;
  }
  dt,
  .limits,
  .remark {
    color: var(--_muted);
  }
  .value {
    font-size: 0.9375rem;
    font-variant-numeric: tabular-nums;
  }
  .tier {
    min-width: 0;
    line-height: 1.2;
  }
  .limits {
    font-size: 0.75rem;
  }
  .limits span {
    display: inline-block;
    margin-inline-end: 0.25rem;
  }
  .remark {
    margin-block-start: 0.25rem;
  }
  @media print {
    header button {
      display: none;
    }
  }
  @media (pointer: coarse) {
    header button {
      min-height: 2.5rem;
    }
  }
`;
