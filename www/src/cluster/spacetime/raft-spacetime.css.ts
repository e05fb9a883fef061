import { css } from "lit";

export const spacetimeStyles = css`
  :host {
    /* Time goes from left to right, whatever the language around it. */
    direction: ltr;
    display: flex;
    flex-direction: column;
    gap: 0.25rem;
    min-width: 0;
    min-height: 0;
    overflow-y: auto;
  }
  .tools,
  .doing {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.25rem 0.5rem;
  }
  .tools label {
    font-size: 0.8125rem;
  }
  .canvas {
    position: relative;
    flex: 1 1 12rem;
    min-height: 11rem;
    border: 1px solid var(--_line);
    border-radius: 6px;
    overflow: auto;
    overscroll-behavior-x: contain;
    scrollbar-width: thin;
    cursor: crosshair;
    touch-action: pan-y;
    user-select: none;
    -webkit-user-select: none;
  }
  canvas {
    display: block;
    width: 100%;
  }
  section {
    flex: 0 1 auto;
    min-height: 5rem;
    max-height: 14rem;
    overflow: auto;
    padding: 0.375rem 0.625rem;
    border: 1px solid var(--_line);
    border-radius: 6px;
    background: var(--_surface);
    scrollbar-width: thin;
  }
  .about {
    flex: none;
  }
  h2 {
    font-size: 0.8125rem;
    color: var(--_muted);
  }
  .broken {
    color: var(--_danger);
    font-weight: 650;
  }
  .doing {
    margin-block: 0.25rem;
  }
  .chains {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
    gap: 0.25rem 1rem;
  }
  .cause[aria-current] {
    box-shadow: inset 3px 0 var(--_accent);
  }
`;
