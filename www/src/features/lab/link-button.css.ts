/** The style of a button that looks like a link within a sentence. */
import { css } from "lit";

export const linkButton = css`
  button.link {
    min-height: calc(var(--_target) - 0.5rem);
    padding: 0 0.125rem;
    border: 0;
    background: none;
    color: var(--_accent);
    text-decoration: underline;
  }
`;
