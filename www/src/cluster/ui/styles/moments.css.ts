/** Lists of moments, in which a button on each line goes to its moment. */
import { css } from "lit";

export const momentStyle = css`
  .moment,
  .cause {
    min-width: 0;
    min-height: 1.5rem;
    border-color: transparent;
    background: none;
  }
  .moment {
    justify-content: start;
    padding: 0;
    color: var(--_muted);
    font-variant-numeric: tabular-nums;
  }
  .moment:hover {
    color: var(--_ink);
  }
  /* A button that contains the whole sentence. */
  .cause {
    display: block;
    width: 100%;
    padding: 0.0625rem 0.25rem;
    font-size: 0.8125rem;
    text-align: start;
  }
  @media (pointer: coarse) {
    .moment,
    .cause {
      min-height: 2.5rem;
    }
  }
`;
