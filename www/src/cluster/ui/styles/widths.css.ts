/** The three widths for which the controls around the stage are arranged. */
import { css } from "lit";

export type WidthKind = "phone" | "column" | "window";

/** The limits of a text column, in multiples of the element's font size. */
export const COLUMN_MIN_EM = 36;
export const COLUMN_MAX_EM = 56;

/** The conditions for container queries. */
export const PHONE = css`(width <= ${COLUMN_MIN_EM}rem)`;
export const COLUMN = css`(${COLUMN_MIN_EM}rem < width < ${COLUMN_MAX_EM}rem)`;
export const WINDOW = css`(width >= ${COLUMN_MAX_EM}rem)`;
/** From this width on, the narrator's line has larger letters, and room for two lines of them. */
export const LARGE_LINE = css`(width >= 37.5rem)`;

/**
 * The container queries for a lesson's two layouts: text beside the stage (`WIDE`), or below it
 * (`NARROW`). The limit is also given in pixels, so that a large font does not require a wider
 * window.
 */
export const WIDE = css`(width >= 56rem) or (width >= 896px)`;
export const NARROW = css`(width < 56rem) and (width < 896px)`;
