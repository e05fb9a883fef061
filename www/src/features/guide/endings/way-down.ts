/** Leads through two stacked endings that do not fit into the column, so that the big button passes over neither. */

/** An ending counts as seen while at most this share of it is below the buttons. */
const HIDDEN_SHARE_MAX = 0.2;

export interface WayDown {
  readonly px: number;
  /** True if the scrolling leads to the beginning of the second ending. */
  readonly leadsToSecond: boolean;
}

/** Returns the scrolling to the next unseen piece: an ending's beginning, or the rest of one that is taller than the column. */
export function wayDown(column: HTMLElement, buttonsTop: number): WayDown | undefined {
  const pictures = column.shadowRoot?.querySelector("raft-endings")?.shadowRoot;
  const boxes = [...(pictures?.querySelectorAll("canvas") ?? [])].map((canvas) =>
    canvas.getBoundingClientRect(),
  );
  const unseen = boxes.find(
    ({ bottom, height }) => bottom - buttonsTop > height * HIDDEN_SHARE_MAX,
  );
  if (!unseen) {
    return undefined;
  }
  const pinnedPx = Number.parseFloat(getComputedStyle(column).scrollPaddingBlockStart) || 0;
  const toBeginning = Math.floor(unseen.top - column.getBoundingClientRect().top - pinnedPx);
  if (toBeginning > 1) {
    return { px: toBeginning, leadsToSecond: unseen !== boxes[0] };
  }
  return { px: Math.ceil(unseen.bottom - buttonsTop), leadsToSecond: false };
}
