/** The style of the list of properties. */
import { css } from "lit";

export const style = css`
  :host {
    padding-block-start: 0;
    font-variant-numeric: tabular-nums;
  }
  li {
    border-block-start: 1px solid var(--_line);
  }
  li p {
    margin: 0 0 0.25rem 1rem;
    font-size: 0.8125rem;
  }
  summary {
    padding-block: calc(var(--_target) / 2 - 0.75rem);
    cursor: pointer;
    font-weight: 600;
  }
  summary::after {
    content: "";
    display: block;
    clear: both;
  }
  .state {
    float: inline-end;
    margin-inline-start: 0.5rem;
    color: var(--_muted);
    font-size: 0.8125rem;
    font-weight: 400;
  }
  .holds .state {
    color: var(--_success);
  }
  .broken summary,
  .broken .state,
  .excused .state,
  h2.broken {
    color: var(--_danger);
  }
  .margin {
    min-height: 2lh;
  }
  .smallest,
  .about {
    font-size: 0.8125rem;
  }
  /* The rows must not move when the sentence changes. */
  .smallest {
    min-height: 4lh;
  }
  .tight {
    padding-inline-start: 0.5rem;
    border-inline-start: 3px solid light-dark(#a85400, #f0a94b);
  }
  cite {
    color: var(--_muted);
    font-style: normal;
  }
`;
