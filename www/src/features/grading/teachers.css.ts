import { css } from "lit";

/** The styles that the tabs of “For teachers” share. */
export const room = css`
  :host {
    font-size: 1rem;
  }
  a {
    color: var(--_accent);
  }
  h3 {
    display: flex;
    gap: 0.625rem;
    align-items: center;
    color: inherit;
    font-size: 1.125rem;
  }
  summary {
    min-height: var(--_target);
    align-content: center;
    cursor: pointer;
  }
  .about {
    max-width: 46rem;
    margin-block-end: 1.25rem;
    color: var(--_muted);
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(19rem, 100%), 1fr));
    gap: 1rem;
  }
  .card {
    display: flex;
    flex-direction: column;
    gap: 0.75rem;
    min-width: 0;
    padding: clamp(1rem, 2.5vw, 1.5rem);
    border-radius: 12px;
    background: var(--_panel);
  }
  .step {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.75rem;
    height: 1.75rem;
    border-radius: 50%;
    background: var(--_tint);
    color: var(--_accent);
    font-size: 0.9375rem;
  }
  .step.done {
    background: var(--_accent);
    color: var(--_on-accent);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
    align-items: center;
  }
  button,
  .button {
    min-height: max(2.5rem, var(--_target));
    padding: 0.25rem 1rem;
    border-radius: 8px;
  }
  a.button {
    display: inline-flex;
    align-items: center;
    background: var(--_accent);
    color: var(--_on-accent);
    font-weight: 600;
    text-decoration: none;
  }
  .field {
    display: grid;
    gap: 0.25rem;
    align-content: start;
    color: var(--_muted);
    font-size: 0.875rem;
  }
  .field :is(input, select, textarea) {
    width: 100%;
    min-width: 0;
    min-height: max(2.5rem, var(--_target));
    padding: 0.375rem 0.5rem;
    border: 1px solid var(--_edge);
    border-radius: 8px;
    background: var(--_surface);
    color: var(--_ink);
    font: 1rem / 1.45 var(--_font);
  }
  textarea {
    resize: vertical;
  }
  .problem {
    padding: 0.625rem 0.875rem;
    border: 1px solid var(--_danger);
    border-radius: 8px;
    background: var(--_surface);
  }
  .added li {
    display: flex;
    align-items: center;
    padding-inline-start: 0.75rem;
    border: 1px solid var(--_line);
    border-radius: 8px;
    background: var(--_surface);
    overflow-wrap: anywhere;
  }
  .added li button {
    flex: none;
    padding-inline: 0.75rem;
  }
  details > .added {
    max-height: 16rem;
    margin-block: 0.5rem;
    overflow: auto;
  }
  @media (width < 30rem) {
    .row > button {
      flex: auto;
      padding-inline: 0.5rem;
    }
  }
`;

/** The styles of the page's heading, tab bar and links to the manual. */
export const frame = css`
  :host {
    min-height: calc(100dvh - 3.5rem);
    background: var(--_ground);
  }
  .page {
    max-width: 70rem;
    margin-inline: auto;
    padding: clamp(1rem, 3vw, 2rem);
  }
  h2 {
    font-size: 1.75rem;
    line-height: 1.3;
    letter-spacing: -0.02em;
  }
  .lecturing.row:has(a) {
    column-gap: 2rem;
    margin-block: 0.5rem;
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 0 clamp(0.75rem, 3vw, 1.5rem);
    margin-block: 0.5rem 1.25rem;
    border-block-end: 1px solid var(--_line);
    font-size: clamp(0.8125rem, 3.6vw, 1rem);
  }
  nav a {
    display: flex;
    align-items: center;
    min-height: 2.75rem;
    margin-block-end: -1px;
    border-block: 3px solid transparent;
    color: var(--_muted);
    overflow-wrap: break-word;
    text-decoration: none;
  }
  nav [aria-current] {
    border-block-end-color: var(--_accent);
    color: var(--_ink);
    font-weight: 650;
  }
  .cards + p,
  .cards + p + p {
    margin-block-start: 1.25rem;
  }
  .manual.row {
    gap: 0.5rem 1.25rem;
    margin-block-start: 2.5rem;
    padding-block-start: 1rem;
    border-block-start: 1px solid var(--_line);
    font-size: 0.875rem;
  }
`;

/** The styles of the exercises that are ready to set. */
export const ready = css`
  .cards {
    grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr));
  }
  blockquote {
    margin: 0 0 auto;
    padding-inline-start: 0.75rem;
    border-inline-start: 3px solid var(--_line);
    color: var(--_muted);
    font-size: 0.875rem;
  }
  h3 + p {
    margin-block-start: -0.25rem;
    font-size: 0.875rem;
  }
  .row a {
    padding: 0.5rem;
  }
`;
