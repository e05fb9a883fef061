import { css } from "lit";

/** The styles that `<raft-own>` and `<raft-workbench>` share. */
export const common = css`
  a {
    color: var(--_accent);
  }
  code {
    font: 0.8125rem / 1.5 var(--_mono);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
    align-items: center;
  }
  .button {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    min-height: var(--_target);
    padding: 0.125rem 0.75rem;
    border: 1px solid var(--_edge);
    border-radius: 6px;
    background: var(--_surface);
    color: inherit;
    text-decoration: none;
  }
  .button:hover {
    border-color: var(--_accent);
  }
  .button.primary {
    border-color: transparent;
    background: var(--_accent);
    color: var(--_on-accent);
    font-weight: 600;
  }
  .big {
    min-height: 3rem;
    padding-inline: 1.25rem;
    border-radius: 10px;
    font-size: 1rem;
    font-weight: 600;
  }
  .problem {
    padding: 0.75rem 1rem;
    border: 1px solid var(--_danger);
    border-radius: 12px;
    background: var(--_surface);
    white-space: pre-line;
  }
`;

export const layout = css`
  :host {
    /* The report shares elements with the instruments, which measure in this unit. */
    --_rem: 1rem;
    display: flex;
    flex-direction: column;
    position: relative;
    height: 100%;
    background: var(--_ground);
  }
  nav {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 0.25rem;
    padding: 0.25rem 1.25rem;
    border-block-end: 1px solid var(--_line);
  }
  nav a {
    display: flex;
    align-items: center;
    min-height: var(--_target);
    padding-inline: 0.75rem;
    border-radius: 6px;
    color: var(--_muted);
    text-decoration: none;
  }
  nav [aria-current] {
    background: var(--_tint);
    color: var(--_ink);
    font-weight: 700;
  }
  .room {
    flex: 1;
    min-height: 0;
    outline: none;
  }
  div.room {
    position: relative;
    overflow-y: auto;
  }
  /* Floats above the room, so that the room's content does not shift. */
  .busy {
    position: fixed;
    z-index: 2;
    inset: 7rem 1rem auto;
    width: fit-content;
    margin-inline: auto;
    padding: 0.5rem 1rem;
    border: 1px solid var(--_edge);
    border-radius: 12px;
    background: var(--_surface);
    box-shadow: 0 8px 24px rgb(0 0 0 / 0.2);
    accent-color: var(--_accent);
  }
  .problem {
    width: min(66rem, 100% - 2rem);
    margin: 1rem auto 0;
    font-size: 1rem;
  }
  .initial {
    margin-block-start: 0.75rem;
  }
  .initial input {
    flex: 1;
    width: 4rem;
  }
  .initial p {
    width: 100%;
  }
  .start {
    max-width: 70rem;
    margin-inline: auto;
    padding: 2rem;
    font-size: 1rem;
  }
  h2 {
    font-size: 1.75rem;
    line-height: 1.3;
    letter-spacing: -0.02em;
  }
  h2 + p {
    max-width: 46rem;
    margin-block: 0.5rem 1.5rem;
    font-size: 1.125rem;
  }
  h3 {
    color: inherit;
    font-size: 1.25rem;
  }
  .ways {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
    gap: 1rem;
  }
  section {
    display: flex;
    flex-direction: column;
    gap: 0.75rem;
    padding: 1.5rem;
    border-radius: 12px;
    background: var(--_panel);
  }
  section > :last-child {
    margin-block-start: auto;
  }
  .links {
    column-gap: 1.5rem;
  }
  .command {
    flex-wrap: nowrap;
    justify-content: space-between;
    padding: 0.375rem 0.375rem 0.375rem 0.75rem;
    border: 1px solid var(--_line);
    border-radius: 10px;
    background: var(--_surface);
    font-size: 0.875rem;
  }
  .command button {
    flex: none;
  }
  @media (width < 60rem) {
    nav {
      gap: 0;
      padding-inline: 0.5rem;
    }
    nav a {
      padding-inline: 0.625rem;
    }
    .start, section {
      padding: 1rem;
    }
    .room {
      flex: none;
      height: auto;
    }
    /* The page has no fixed height here, so the workbench takes the window less the header. */
    raft-workbench.room {
      height: calc(100dvh - 3.5rem);
      min-height: 26rem;
    }
  }
  @media (width <= 56rem) {
    raft-workbench.room {
      height: calc(100dvh - min(3rem, 9dvh));
    }
  }
  /* At these widths the report has two columns, and needs a height. */
  @media (56rem <= width < 60rem) {
    raft-report.room {
      height: 100dvh;
    }
  }
`;
