import { css } from "lit";

/** The styles of `student.ts`, for the guide's panel. */
export const studentStyles = css`
  .where .place {
    flex: none;
  }
  .where .editing {
    flex: none;
    color: var(--_accent);
  }
  .where .student {
    min-width: 0;
  }
  .number {
    display: grid;
    gap: 0.75rem;
  }
  .number label,
  .code {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem 0.5rem;
    align-items: center;
  }
  .number p {
    font-size: 0.875rem;
  }
  .code {
    align-items: end;
    margin-block-start: 0.75rem;
  }
  .code label {
    display: grid;
    flex: 1 1 10rem;
    gap: 0.125rem;
  }
  .code input {
    box-sizing: border-box;
    width: 100%;
    font-family: var(--_mono);
    font-size: 0.8125rem;
  }
  .code small {
    flex-basis: 100%;
    color: var(--_muted);
    font-size: 0.875rem;
  }
  .code strong {
    flex-basis: 100%;
    color: var(--_danger);
    font-size: 0.875rem;
  }
  .work,
  .work p {
    color: var(--_muted);
    font-size: 0.875rem;
  }
  .work button {
    margin-inline-end: 0.75rem;
    padding: 0;
    border: 0;
    background: none;
    text-decoration: underline;
  }
  .tasks {
    display: grid;
    gap: 0.375rem;
    margin: 0 0 0.75rem;
    padding: 0;
    list-style: none;
  }
  .tasks button {
    display: flex;
    gap: 1rem;
    justify-content: space-between;
    width: 100%;
    padding: 0.5rem 0.75rem;
    text-align: start;
  }
  .tasks b {
    flex: none;
    color: var(--_muted);
    font-weight: 400;
  }
  .tasks .solved b {
    color: var(--_success);
    font-weight: 700;
  }
`;
