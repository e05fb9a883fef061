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
