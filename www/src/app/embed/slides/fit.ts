/**
 * Magnifies the figures of a slide as far as the slide has room. Each is laid out as in a column of notes, and then
 * scaled as a whole. A larger font would rearrange it, and its new height would be known only frames later.
 */
import type { RaftCluster } from "../../element/raft-cluster.js";
import { compact } from "./compact.js";
import { FIGURES } from "./reveal.js";

/** The narrowest widths at which the parts of a figure stay side by side. */
const WIDTHS_PX = { cluster: 640, guide: 896, other: 720 };
const SCALE_MIN = 0.4;
const SPARE_PX = 4;
const ROUNDS_MAX = 10;

// `:where` lets the author's own rules win. With `font-size` alone, Chromium takes a table's sizes from the slide's font.
const sheet = new CSSStyleSheet();
sheet.replaceSync(`
  :where(${FIGURES}):where([data-fitted]) {
    flex: none;
    width: var(--_width);
    margin: 0 var(--_beside) var(--_below);
    font: 16px/1.45 var(--_font);
    scale: var(--_scale);
    transform-origin: top;
  }
  :where([data-fitted=guide]) { font-size: 20px; }
  .pdf-page:has([data-fitted]) { contain: strict; }
`);

/** The sizes in each slide after its last fitting, which takes several layouts and should not be repeated. */
const fitted = new WeakMap<Element, string>();
let frame = 0;
// Fitting changes sizes, which an observer reports as an error within the same frame.
const sizes = new ResizeObserver(fitSoon);
const paper = matchMedia("print");

export function keepFitted(figure: HTMLElement): void {
  if (!document.adoptedStyleSheets.includes(sheet)) {
    document.adoptedStyleSheets.push(sheet);
  }
  sizes.observe(figure);
  sizes.observe(figure.closest("section") ?? figure);
  for (const name of ["ready", "resize", "pdf-ready", "overviewhidden"]) {
    figure.closest(".reveal")?.addEventListener(name, fitSoon);
  }
  // Figures have other heights on paper, and printing does not wait for a frame.
  paper.addEventListener("change", fitAll);
}

function fitSoon(): void {
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame(fitAll);
}

function fitAll(): void {
  const shown = [...document.querySelectorAll<HTMLElement>(FIGURES)].filter(
    (figure) => figure.offsetWidth > 0,
  );
  for (const slide of new Set(shown.flatMap((figure) => figure.closest("section") ?? []))) {
    fit(
      slide,
      shown.filter((figure) => slide.contains(figure)),
    );
  }
}

function fit(slide: HTMLElement, figures: HTMLElement[]): void {
  const slides = slide.closest(".slides") ?? slide;
  const configured = getComputedStyle(slides).getPropertyValue("--slide-height");
  const room = Number(configured.replace("px", "")) || slides.clientHeight;
  const measure = () =>
    [room, ...[slide, ...figures].flatMap((each) => [each.offsetWidth, each.scrollHeight])].join();
  figures.forEach(compact);
  if (fitted.get(slide) !== measure()) {
    magnify(slide, figures, room);
    fitted.set(slide, measure());
  }
  place(slide, room);
  for (const figure of figures) {
    // A canvas needs more pixels now, and no observer reports a transform.
    (figure as Partial<RaftCluster>).refreshTheme?.();
  }
}

/** Starts at the full width, and takes off the excess height. Only figures side by side need many rounds. */
function magnify(slide: HTMLElement, figures: HTMLElement[], room: number): void {
  const boxes = figures.map(layOut);
  const total = boxes.reduce((sum, { height }) => sum + height, 0);
  let most = Math.max(...boxes.map(({ widest }) => widest));
  for (let round = 0, excess = 1; round < ROUNDS_MAX && excess > 0; round += 1) {
    for (const { style, height, widest } of boxes) {
      const scale = Math.min(most, widest);
      style.setProperty("--_scale", String(scale));
      style.setProperty("--_below", `${(scale - 1) * height}px`);
    }
    excess = slide.scrollHeight - room;
    most = Math.max(SCALE_MIN, most - (excess + SPARE_PX) / total);
  }
}

/** Centres a figure in the width that it has by itself. Returns its height, and the scale that fills that width. */
function layOut(figure: HTMLElement) {
  const { style } = figure;
  figure.removeAttribute("data-fitted");
  const room = figure.offsetWidth;
  const { controller } = figure as Partial<RaftCluster>;
  const kind = controller?.state.guide ? "guide" : controller ? "cluster" : "other";
  figure.setAttribute("data-fitted", kind);
  style.setProperty("--_width", `${style.fontSize ? room : Math.min(room, WIDTHS_PX[kind])}px`);
  style.setProperty("--_beside", `${(room - figure.offsetWidth) / 2}px`);
  return { style, height: figure.offsetHeight, widest: room / figure.offsetWidth };
}

/** Corrects the slide's position and its number of pages, which the deck chose before the figures had loaded. */
function place(slide: HTMLElement, room: number): void {
  const page = slide.closest<HTMLElement>(".pdf-page");
  if (page && slide.scrollHeight <= room) {
    page.style.height = `${page.offsetHeight / Math.round(page.offsetHeight / room)}px`;
  }
  if (slide.style.top && slide.closest(".center")) {
    slide.style.top = `${Math.max(0, (page?.offsetHeight ?? room) - slide.scrollHeight) / 2}px`;
  }
}
