/** Signs that several painters use, as SVG paths around the origin; see `Brush.shape`. */

export const CROSS = "M-1,-1 L1,1 M1,-1 L-1,1";
export const PAUSE = "M-.62,-.75 h.42 v1.5 h-.42 z M.2,-.75 h.42 v1.5 h-.42 z";
export const STAR =
  "M0,-1 L.265,-.364 .951,-.309 .428,.139 .588,.809 0,.45 -.588,.809 -.428,.139 -.951,-.309 -.265,-.364 z";
/**
 * The symbol of a snapshot: a sheet with lines. Unlike the other shapes, it is measured in pixels.
 */
export const SHEET = "M-3.5,-4.5 h7 v9 h-7 z M-1.5,-2 h3 M-1.5,0 h3 M-1.5,2 h3";
/** A head and shoulders. `packaging/first-picture.mjs` has the same shape. */
export const PERSON_SHAPE =
  "M-.45,-.5 a.45,.45 0 0 0 .9,0 a.45,.45 0 0 0 -.9,0 M-.9,.95 a.9,.8 0 0 1 1.8,0 z";
