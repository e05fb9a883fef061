import { css } from "lit";

export const stageStyles = css`
  :host {
    position: relative;
    min-height: 0;
    /* The canvases round their own corners, because a menu may hang over the lower edge. */
    border-radius: 16px;
    background: var(--_ground);
  }
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    border-radius: inherit;
    /* Reserve horizontal swipes for dragging the logs. */
    touch-action: pan-y pinch-zoom;
    -webkit-touch-callout: none;
    user-select: none;
    -webkit-user-select: none;
  }
  /* This canvas is smaller than the others. Align it with their top left corner in any text
     direction. */
  .between {
    inset: 0 auto auto 0;
  }
  canvas:has(~ .placeholder) {
    opacity: 0.6;
  }
  .placeholder {
    position: absolute;
    inset: 0.5rem auto auto 0.75rem;
    max-width: 6.5rem;
    font-size: 0.8125rem;
    color: var(--_muted);
  }
  @media print {
    .placeholder {
      display: none;
    }
  }
  .logtools {
    position: absolute;
    z-index: 1;
    display: flex;
    height: 24px;
  }
  .logtools button {
    width: 26px;
    min-width: 26px;
    height: 24px;
    min-height: 24px;
    padding: 0;
  }
  .logtools[data-pinned] button:first-child {
    border-color: var(--_accent);
    background: var(--_tint);
  }
  /* See store-rows.ts. The canvas must show through, also with forced colours. */
  .keys button,
  .keys button:hover:not(:disabled) {
    position: absolute;
    min-height: 0;
    padding: 0;
    background: none;
    border-color: var(--_accent);
    outline-offset: -1px;
    forced-color-adjust: none;
  }
  .keys button:not(:hover, :focus) {
    opacity: 0;
  }
  /* See partition-place.ts. */
  raft-partition {
    position: absolute;
    z-index: 2;
    width: max-content;
    min-width: min-content;
    pointer-events: none;
  }
  @media print {
    .logtools,
    raft-partition {
      display: none;
    }
  }
`;
