/**
 * The icons on buttons. They are hidden from screen readers, because the button's label gives their
 * meaning.
 */
import { html, svg } from "lit";

function icon(path: string) {
  return html`<svg viewBox="0 0 24 24" aria-hidden="true">${svg`<path d=${path} />`}</svg>`;
}

export const playIcon = icon("M7 4.5v15l12-7.5z");
export const pauseIcon = icon("M6 5h4v14H6zm8 0h4v14h-4z");
export const stepIcon = icon("M5 5v14l9-7zm11 0h3v14h-3z");
export const stepBackIcon = icon("M19 5v14l-9-7zM8 5H5v14h3z");
export const undoIcon = icon("M9 3v4h5a6.5 6.5 0 0 1 0 13H7v-2h7a4.5 4.5 0 0 0 0-9H9v4L3 8z");
export const previousMarkIcon = icon(
  "M4 5h2v14H4zm15.5 0L14 12l5.5 7h-3L11 12l5.5-7zm-6 0L8 12l5.5 7h-3L5 12l5.5-7z",
);
export const nextMarkIcon = icon(
  "M18 5h2v14h-2zM4.5 5 10 12l-5.5 7h3L13 12 7.5 5zm6 0L16 12l-5.5 7h3L19 12l-5.5-7z",
);
export const zoomInIcon = icon("M11 5h2v6h6v2h-6v6h-2v-6H5v-2h6z");
export const rowsIcon = icon("M12 3l5 5H7zm-7 7h14v1.500H5zm0 3h14v1.500H5zM7 16h10l-5 5z");
export const zoomOutIcon = icon("M5 11h14v2H5z");
export const pinIcon = icon("M8 3h8v2h-1.5v6l3 3.5V16H13v6h-2v-6H6.500v-1.500l3-3.500V5H8z");
export const personIcon = icon(
  "M12 2.5a4.3 4.3 0 1 1 0 8.6 4.3 4.3 0 0 1 0-8.6zM3.5 21a8.5 8.5 0 0 1 17 0z",
);
export const linkIcon = icon(
  "M10.6 13.4a4 4 0 0 1 0-5.7l3-3a4 4 0 0 1 5.7 5.7l-1.6 1.6-1.4-1.4 1.6-1.6a2 2 0 0 0-2.9-2.9l-3 3a2 2 0 0 0 0 2.9zm2.8-2.8a4 4 0 0 1 0 5.7l-3 3a4 4 0 0 1-5.7-5.7l1.6-1.6 1.4 1.4-1.6 1.6a2 2 0 0 0 2.9 2.9l3-3a2 2 0 0 0 0-2.9z",
);
export const saveIcon = icon(
  "M11 3h2v9l3-3 1.4 1.4L12 15.8l-5.4-5.4L8 9l3 3zM4 17h2v2h12v-2h2v4H4z",
);
export const restartIcon = icon("M12 4a8 8 0 1 1-7.7 5.8l2 .6A6 6 0 1 0 12 6v3.5L6.5 5.2 12 1z");
export const downIcon = icon("m7.4 8.6 4.6 4.6 4.6-4.6L18 10l-6 6-6-6z");
export const ellipsisIcon = icon(
  "M5 10a2 2 0 1 0 0 4 2 2 0 0 0 0-4zm7 0a2 2 0 1 0 0 4 2 2 0 0 0 0-4zm7 0a2 2 0 1 0 0 4 2 2 0 0 0 0-4z",
);
export const panelIcon = icon("M3 4h18v16H3zm2 2v12h8V6zm10 0v12h4V6z");
export const copyIcon = icon("M4 3h12v2H6v11H4zm4 4h12v14H8zm2 2v10h8V9z");
export const fileIcon = icon("M3 5h7l2 2h9v12H3zm2 2v10h14V9h-7.8l-2-2z");
export const closeIcon = icon(
  "m6.4 5 5.6 5.6L17.6 5 19 6.4 13.4 12l5.6 5.6-1.4 1.4-5.6-5.6L6.4 19 5 17.6l5.6-5.6L5 6.4z",
);
export const nextIcon = icon("M5 11h10.2l-4.600-4.600L12 5l7 7-7 7-1.400-1.400 4.600-4.600H5z");
export const backIcon = icon("M19 11H8.800l4.600-4.600L12 5l-7 7 7 7 1.400-1.400L8.800 13H19z");
export const exploreIcon = icon(
  "M9 3h6v2h-1v4.500l5.200 8.700A1.800 1.800 0 0 1 17.700 21H6.300a1.800 1.800 0 0 1-1.500-2.800L10 9.500V5H9zm3 7.100-2.300 3.900h4.600z",
);
export const listIcon = icon(
  "M4 6h2v2H4zm4 0h12v2H8zm-4 5h2v2H4zm4 0h12v2H8zm-4 5h2v2H4zm4 0h12v2H8z",
);
