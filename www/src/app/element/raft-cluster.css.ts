import { css } from "lit";
import { NARROW, WIDE } from "../../cluster/ui/styles/widths.css.js";
import { laboratoryLayout } from "./laboratory.css.js";
import { movesLayout } from "./moves.css.js";
import { printLayout } from "./print.css.js";
import { sidesLayout } from "./sides.css.js";
import { siteLayout } from "./site.css.js";

export const layout = css`
  :host {
    container-type: inline-size;
    background: var(--_ground);
  }
  /* All sizes follow the font size of the element, and no text is below 10 px. */
  .cluster,
  .absent,
  .instead {
    --_rem: max(1em, 13.4px);
  }
  .cluster > *,
  .absent > * {
    font-size: 0.875rem;
  }
  /* If the host gives the element a height, the stage takes the remaining space. */
  .cluster {
    display: flex;
    flex-direction: column;
    height: 100%;
    /* Rounded corners here, around those of the stage, would make the browser composite each frame twice. */
    overflow: auto;
  }
  .cluster > * {
    flex: none;
    min-width: 0;
  }
  .cluster.dropping {
    outline: 3px dashed var(--_accent);
    outline-offset: -3px;
  }
  /* Only the cluster's code knows its height. Most clusters need at least this much. */
  .loading {
    justify-content: center;
    color: var(--_muted);
  }
  .loading > p {
    flex: 1 1 31rem;
    align-content: center;
    text-align: center;
  }
  .loading .banner button:not(.retry) {
    display: none;
  }
  .absent .retry {
    display: flex;
    margin-block: 0.5rem;
  }
  .absent {
    padding: 0.5rem 0.75rem;
    border: 1px solid var(--_line);
    border-radius: 8px;
  }
  .banner {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: 0.5rem;
    padding: 0.25rem 0.25rem 0.25rem 0.75rem;
    border: 1px solid var(--_danger);
    border-inline-start-width: 4px;
    border-radius: 6px;
    background: var(--_surface);
  }
  .since,
  .banner .retry {
    flex: none;
    margin-inline-start: auto;
  }
  .banner p {
    padding-block: 0.25rem;
    overflow-wrap: anywhere;
  }

  /* The guide's layout: its text beside the stage, and one bar below the ring. */
  .cluster.guided {
    position: relative;
    display: grid;
    grid-template: minmax(auto, 1fr) max-content minmax(min(13rem, 40dvh), auto) / minmax(0, 1fr);
    gap: 0;
    padding: 0;
  }
  .cluster.guided .banner {
    position: absolute;
    z-index: 3;
    inset: 0.5rem 0.5rem auto;
    grid-area: auto;
    margin: 0;
    box-shadow: 0 4px 16px rgb(0 0 0 / 0.25);
  }
  .guided raft-guide {
    grid-area: 3 / 1;
  }
  /* A page of the lessons covers the guide, which stays at its current step. */
  .guided[data-covered] > :not(raft-lessons, .banner),
  .guided[data-compares] > :is(raft-stage, raft-guide-bar) {
    display: none;
  }
  .guided raft-lessons {
    grid-area: 1 / 1;
  }
  .cluster.guided[data-compares] raft-guide {
    grid-area: 1 / 1;
    border: 0;
  }
  .cluster.guided:is([data-covered], [data-compares]) {
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .guided raft-stage {
    grid-area: 1 / 1;
    border: 0;
    border-radius: 0;
  }
  .guided raft-guide-bar {
    grid-area: 2 / 1;
    width: calc(100% - 16px);
    margin: 0 8px;
  }
  .cluster.guided raft-guide-bar[empty] {
    margin-block: 0;
    padding: 0;
    border: 0;
    visibility: hidden;
  }
  @container ${NARROW} {
    .cluster.guided[data-brief] {
      grid-template-rows: minmax(auto, 1fr) max-content minmax(min(8rem, 40dvh), auto);
    }
    /* The stage gets this height, or its own minimum height if that is larger. */
    .guided:not([data-covered], [data-compares])::before {
      content: "";
      grid-area: 1 / 1;
      min-height: max(200px, min(14rem, 29dvh));
    }
    /* On a phone held sideways, the narrow text column stands beside the stage. page.css has the same limits. */
    @media screen and (width >= 36em) and (17em <= height < 30em) {
      .cluster.guided.in-window:not([data-covered], [data-compares]) {
        grid-template: minmax(auto, 1fr) max-content / 50% minmax(0, 1fr);
      }
      .guided.in-window:not([data-compares]) raft-guide {
        position: sticky;
        inset-block-start: 0;
        grid-area: 1 / 1 / 3 / 2;
        height: calc(100dvh - 2rem);
        min-height: 0;
        contain: size;
        border-inline-end: 1px solid var(--_line);
      }
      .guided.in-window raft-stage {
        grid-area: 1 / 2;
      }
      .guided.in-window raft-guide-bar {
        grid-area: 2 / 2;
        margin-block-end: 8px;
      }
    }
  }
  @container ${WIDE} {
    .cluster.guided {
      grid-template: minmax(auto, 1fr) max-content / min(25.5rem, 45%) minmax(0, 1fr);
    }
    .guided raft-guide {
      grid-area: 1 / 1 / 3 / 2;
      border-inline-end: 1px solid var(--_line);
    }
    /* A slide offers a height; see fit.ts. Unlike a minimum, this strut yields to a height that the host has set. */
    @media screen {
      .guided::before {
        content: "";
        grid-area: 1 / 1 / -1;
        overflow: hidden;
        visibility: hidden;
        contain: size;
        contain-intrinsic-height: var(--_guide-height, 0px);
      }
    }
    .guided raft-stage {
      grid-area: 1 / 2 / 2 / 3;
    }
    .guided raft-guide-bar {
      grid-area: 2 / 2 / 3 / 3;
      justify-self: center;
      width: auto;
      min-width: min(25rem, 100% - 32px);
      max-width: min(44rem, 100% - 32px);
      margin-block-end: min(1.5rem, 24px);
    }
  }

  ${laboratoryLayout}
  ${sidesLayout}
  ${siteLayout}
  ${movesLayout}
  ${printLayout}

  /* See held-height.ts. */
  @media screen {
    /* The element is empty for a moment before each of its first two renderings, which would move a scrolled page. */
    :host(:state(awaited)) {
      height: 31em;
    }
    /* Until its first step is known, a lesson has a usual height, unless the host has set one. */
    .guided[data-waiting] {
      contain: size;
      contain-intrinsic-height: 38rem;
    }
    @container ${WIDE} {
      .guided[data-waiting] {
        contain-intrinsic-height: 29rem;
      }
    }
    :host(:state(held)) .cluster {
      min-height: var(--_held-height);
    }
    :host(:state(held)) .laboratory raft-stage:not([hidden]) {
      flex-basis: 0;
    }
  }
`;
