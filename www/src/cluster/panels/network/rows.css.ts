/** The style of the rows of moves: a subject on the left, and its buttons on the right. */
import { css } from "lit";

export const rowsStyle = css`
  [role="row"],
  .heading {
    display: flex;
    gap: 0.25rem;
    align-items: center;
    padding: 0.1875rem var(--_row-margin, 0);
    border-block-end: 1px solid var(--_line);
  }
  .subject,
  h2 {
    flex: 1;
    min-width: 0;
  }
  .subject {
    line-height: 1.2;
  }
  .subject small {
    color: var(--_muted);
    font-size: 0.75rem;
  }
  .buttons {
    display: flex;
    flex: none;
    gap: 0.25rem;
  }
  button {
    padding-inline: var(--_button-padding, 0.5rem);
    font-size: 0.8125rem;
    font-weight: 600;
    white-space: nowrap;
  }
  button[aria-disabled="true"],
  button[aria-disabled="true"]:hover:not(:disabled) {
    border-color: transparent;
    background: none;
    color: var(--_muted);
    font-weight: 400;
    cursor: default;
  }
  :focus-visible {
    outline-offset: -1px;
  }
`;
