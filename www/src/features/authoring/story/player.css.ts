/** The style of a story's player. */
import { css, unsafeCSS } from "lit";
import { stickyControls } from "./controls.css.js";

export const playerStyle = css`
  :host {
    --_backdrop: var(--raft-ground, var(--_panel));
    container-type: inline-size;
    margin-inline: auto;
  }
  .story {
    position: relative;
    border-radius: 1rem;
    scroll-margin-top: 4rem;
  }
  .figure {
    border-radius: inherit;
    background: var(--_backdrop);
  }
  .bar, .captions, .controls, .remark {
    margin-inline: 0.75rem;
    padding-block: 0.75rem;
  }
  .captions, * + .remark {
    border-block-start: 1px solid var(--_line);
  }
  .bar, .controls, .numbers, .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.5rem;
  }
  .bar {
    border-block-end: 1px solid var(--_line);
    font-size: 0.8125rem;
  }
  .bar p {
    flex: 1 1 14rem;
  }
  .bar strong {
    margin-inline-end: 0.25rem;
  }
  .bar button {
    min-width: 11.5rem;
  }
  .live .bar .muted {
    display: block;
  }
  .drawing {
    padding-block: 0.75rem 0.375rem;
  }
  .drawing, .spare {
    /* The picture is at least 17.5 em wide, and is scaled down in less room. */
    font-size: min(1rem, 100cqw / 17.5);
  }
  /* A step that wraps may be higher than the screen, so the buttons go where it begins. */
  .wraps {
    display: flex;
    flex-direction: column;
    padding-block-end: 0.75rem;
  }
  .wraps > :is(.bar, .controls) {
    order: -1;
  }
  .wraps > .spare {
    order: 1;
  }
  .captions, .legends {
    display: grid;
    padding-block-end: 0;
  }
  .captions > div, .legends > div {
    grid-area: 1 / 1;
  }
  .captions > :not(.current), .early .warning {
    visibility: hidden;
  }
  .caption {
    font-size: 1.125rem;
    font-weight: 500;
    line-height: 1.35;
  }
  .caption.narrated {
    font-size: 0.9375rem;
    font-weight: 400;
  }
  .warning, .heading {
    font-weight: 600;
  }
  .narration {
    position: relative;
    max-height: 20rem;
    padding: 0.25rem 0.75rem 0.25rem 3rem;
    overflow-y: auto;
    border-radius: inherit;
    background: var(--_backdrop);
    color: var(--_muted);
    list-style: decimal;
  }
  .narration li {
    padding-block: 0.375rem;
  }
  .narration [aria-current] {
    color: var(--_ink);
  }
  .controls {
    justify-content: end;
  }
  .numbers {
    flex: 1 1 10rem;
    font-variant-numeric: tabular-nums;
  }
  .numbers input {
    flex: 1;
    width: 0;
    margin: 0;
  }
  .numbers span {
    min-width: 9ch;
    text-align: center;
  }
  .numbers button {
    min-width: 2rem;
    min-height: 2rem;
    padding: 0;
    border-color: var(--_line);
    border-radius: 50%;
    background: none;
    color: var(--_muted);
  }
  .numbers .past {
    border-color: transparent;
    background: var(--_tint);
    color: var(--_accent);
  }
  .numbers button[aria-pressed="true"]:enabled {
    background: var(--_accent);
    color: var(--_on-accent);
    font-weight: 700;
  }
  .tools {
    gap: 0;
    padding: 0.125rem;
    color: var(--_muted);
    font-size: 0.75rem;
  }
  .tools p {
    margin-inline: 0.625rem auto;
  }
  .live {
    font-size: 1rem;
  }
  raft-cluster {
    font-size: inherit;
  }
  @container (width < 30rem) {
    /* On a phone, a step may take several screens, so the buttons follow the reader. */
    .wraps > .controls {
      order: 2;
      margin: 0 0 -0.75rem;
      padding-inline: 0.75rem;
      ${unsafeCSS(stickyControls)}
    }
    .caption {
      font-size: 1rem;
    }
    .numbers {
      flex-basis: 100%;
    }
    .tools p {
      order: 1;
      width: 100%;
    }
  }
  @media (forced-colors: active) {
    :host {
      --_backdrop: Canvas;
    }
    .picture {
      --_accent: Highlight;
    }
    .numbers button[aria-pressed="true"] {
      outline: 2px solid Highlight;
    }
  }
  @media screen {
    .paper {
      display: none;
    }
  }
  @media print {
    .story:has(+ .paper), .controls, button, .live {
      display: none;
    }
    .paper {
      line-height: 0;
      text-align: center;
    }
    .paper svg {
      max-width: 100%;
      height: auto;
      margin-block-end: 6px;
      vertical-align: top;
    }
  }
`;
