/** A small drawing for each lesson and for the exam and the rules, in the shapes of the stage. */
import { css, html, svg, unsafeCSS } from "lit";
import { termColour } from "../../../picture/canvas/palette.js";

/** The positions of five replicas on a ring, clockwise from the top. */
const SEATS = [
  [40, 17],
  [63.8, 34.3],
  [54.7, 62.2],
  [25.3, 62.2],
  [16.2, 34.3],
] as const;
const STAR =
  "M0,-1 L.265,-.364 .951,-.309 .428,.139 .588,.809 0,.45 -.588,.809 -.428,.139 -.951,-.309 -.265,-.364 z";

const disc = (x: number, y: number, r: number, look: string) =>
  svg`<circle cx=${x} cy=${y} r=${r} class=${look} />`;
const box = (x: number, y: number, width: number, height: number, look: string) =>
  svg`<rect x=${x} y=${y} width=${width} height=${height} rx=${height / 4} class=${look} />`;
const cell = (column: number, row: number, look: string) =>
  box(11 + 20 * column, 13 + 20 * row, 16, 14, look);
const text = (x: number, y: number, label: string, look = "") =>
  svg`<text x=${x} y=${y} class=${look}>${label}</text>`;
const line = (path: string, look = "") => svg`<path d=${path} class="line ${look}" />`;
const star = (x: number, y: number, size: number, look = "") =>
  svg`<path d=${STAR} transform="translate(${x} ${y}) scale(${size})" class="ink ${look}" />`;
const ring = (...looks: string[]) => SEATS.map(([x, y], seat) => disc(x, y, 8, looks[seat] ?? ""));

/** The drawings of the ten lessons, of the exam, and of the rules. */
const PICTURES = [
  ring("empty", "t1", "t1", "t1", "empty"),
  [disc(19, 30, 14, "t1 pale"), star(19, 30, 8), disc(57, 50, 17, "t2"), star(57, 50, 10, "dark")],
  [
    ["t1", "t1", "t2"].map((look, column) => cell(column, 0, look)),
    ["t1", "t1", "t1 unsure"].map((look, column) => cell(column, 1, look)),
    line("M59 64V53m-4 4 4-4 4 4"),
    box(51, 68, 16, 8, "t2"),
  ],
  [
    [0, 1, 2].map((row) => [cell(0, row, "t1"), cell(1, row, "t1 unsure")]),
    text(63, 50, "?", "large"),
  ],
  [
    disc(24, 28, 14, "t2 pale dashed"),
    text(24, 33, "2"),
    disc(56, 52, 14, "t2 pale dashed"),
    text(56, 57, "2"),
  ],
  svg`<path d="M15 22v34c0 6 10 10 25 10s25-4 25-10V22" class="t3 pale" />
    <ellipse cx="40" cy="22" rx="25" ry="9" class="t3 open" />${text(40, 53, "✓")}`,
  [
    box(4, 28, 24, 24, "ink"),
    disc(64, 40, 12, "t1 pale"),
    line("M34 33h12m-4-4 4 4-4 4M47 48h-5"),
    line("M33 45l6 6m0-6-6 6", "lost"),
  ],
  [
    box(8, 13, 44, 24, "t1 pale"),
    text(30, 30, "x=4"),
    box(28, 43, 44, 24, "t2"),
    text(50, 60, "x=5", "dark"),
  ],
  ring("t1", "t1", "t1", "empty dashed", "empty dashed"),
  [
    box(2, 29, 34, 22, "ink"),
    text(19, 45, "1–9", "inverse"),
    box(41, 33, 16, 14, "t3"),
    box(61, 33, 16, 14, "t3"),
  ],
  [
    [18, 36, 54].map((y) => line(`M38 ${y + 4}h28`, "faint")),
    line("M14 22l5 5 9-10M14 40l5 5 9-10", "right"),
    disc(21, 58, 6, "empty"),
  ],
  [
    box(22, 10, 46, 52, "empty"),
    box(12, 18, 46, 52, "t1 pale"),
    line("M22 33h26M22 44h26M22 55h16"),
  ],
];

/** The index of the drawing for Raft's rules. The others have the index of their chapter. */
export const RULES_PICTURE = PICTURES.length - 1;

export function picture(index: number) {
  return html`<svg class="picture" viewBox="0 0 80 80" aria-hidden="true">${PICTURES[index]}</svg>`;
}

export const pictureStyles = css`
  .picture :is(.t1, .t2, .t3) {
    fill: var(--_term);
    stroke: color-mix(in srgb, var(--_term) 78%, var(--_ink));
    stroke-width: 1.75;
  }
  .picture .t1 {
    --_term: ${unsafeCSS(termColour(1))};
  }
  .picture .t2 {
    --_term: ${unsafeCSS(termColour(2))};
  }
  .picture .t3 {
    --_term: ${unsafeCSS(termColour(3))};
  }
  .picture .pale {
    fill: color-mix(in srgb, var(--_term) 18%, var(--_surface));
  }
  .picture :is(.unsure, .open, .empty) {
    fill: var(--_surface);
  }
  .picture .empty {
    stroke: var(--_edge);
    stroke-width: 2;
  }
  .picture :is(.unsure, .dashed) {
    stroke-dasharray: 4 2.5;
  }
  .picture :is(.ink, text) {
    fill: var(--_ink);
  }
  .picture text {
    font-size: 14px;
    font-weight: 700;
    text-anchor: middle;
  }
  .picture .large {
    font-size: 28px;
  }
  .picture .dark {
    fill: #161b22;
  }
  .picture .inverse {
    fill: var(--_surface);
    font-size: 13px;
  }
  .picture .line {
    fill: none;
    stroke: var(--_ink);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .picture .lost {
    stroke: var(--_danger);
  }
  .picture .right {
    stroke: var(--_success);
    stroke-width: 3;
  }
  .picture .faint {
    stroke: var(--_edge);
    stroke-width: 3;
  }
`;
