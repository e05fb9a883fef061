import { css } from "lit";

/** The styles of the dialog “Make an exercise”. */
export const formStyles = css`
  [popover] {
    width: min(46rem, calc(100vw - 2rem));
  }
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 2fr);
    gap: 0.5rem 0.75rem;
    align-items: baseline;
    margin-block: 0.5rem;
  }
  .field {
    display: contents;
  }
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: 0.125rem 1rem;
    margin: 0;
    padding: 0;
    border: 0;
  }
  textarea,
  select,
  [name="title"] {
    box-sizing: border-box;
    width: 100%;
  }
  textarea {
    padding: 0.25rem 0.375rem;
    border: 1px solid var(--_edge);
    border-radius: 6px;
    background: var(--_ground);
    color: inherit;
    font: inherit;
  }
  .wide {
    grid-column: 1 / -1;
  }
  .buttons {
    flex-wrap: wrap;
    justify-content: start;
    gap: 0.5rem;
    margin-block: 0.5rem;
  }
  /* Reserve room for the verdict, so that nothing below it moves during typing. */
  .verdict {
    min-height: 2lh;
  }
  .verdict p + p:not(:empty) {
    margin-block-start: 0.25rem;
  }
  .next {
    display: grid;
    margin-block: 0.5rem;
  }
  /* The dialog may scroll, and the outcome of a button must be in sight. */
  .said:not(:empty) {
    position: sticky;
    inset-block-end: 0;
    display: grid;
    gap: 0.25rem;
    margin-block-start: 0.5rem;
    padding: 0.5rem 0.75rem;
    border-radius: 8px;
    background: linear-gradient(var(--_tint), var(--_tint)) var(--_surface);
  }
  summary {
    min-height: var(--_target);
    align-content: center;
    cursor: pointer;
  }
  code {
    background: var(--_tint);
    font-family: var(--_mono);
    user-select: all;
    -webkit-user-select: all;
  }
  [role="alert"] {
    color: var(--_danger);
  }
  @media (max-width: 36em) {
    form {
      grid-template-columns: minmax(0, 1fr);
    }
  }
`;
