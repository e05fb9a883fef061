/**
 * Magnifies the figures of a slide as far as the slide has room. Each is laid out as in a column of notes, and then
 * scaled as a whole. A larger font would rearrange it, and its new height would be known only frames later.
 *
 * A figure with `layout=slide` already has large type. It is laid out at the full width, and can only shrink.
 * This serves the tags and built figures, in reveal.js and Marp.
 */

import type { RaftStory } from "../../../features/authoring/story/raft-story.js";
import type { RaftCluster } from "../../element/raft-cluster.js";
import { offerArea, usableWidth } from "./room.js";

/** The narrowest widths at which the parts of a figure stay side by side. */
const WIDTHS_PX = {
  cluster: 640,
  guide: 896,
  other: 720,
  longStory: 960,
  bareTable: 480,
  table: 600,
  slide: Infinity,
};
const SCALE_MIN = 0.4;
const SPARE_PX = 4;
const ROUNDS_MAX = 10;

/** The sizes in each slide after its last fitting, which takes several layouts and should not be repeated. */
const fitted = new WeakMap<Element, string>();
/** The figures, each with the function that prepares it. */
const kept = new Map<HTMLElement, () => void>();
let frame = 0;
// Fitting changes sizes, which an observer reports as an error within the same frame.
const sizes = new ResizeObserver(fitSoon);
const paper = matchMedia("print");

/** The page must have the style of `fit.css.ts`. `prepare` is called before each measurement. */
export function keepFitted(figure: HTMLElement, prepare = () => {}): void {
  kept.set(figure, prepare);
  sizes.observe(figure);
  sizes.observe(figure.closest("section") ?? figure);
  for (const name of ["ready", "resize", "pdf-ready", "overviewhidden"]) {
    figure.closest(".reveal")?.addEventListener(name, fitSoon);
  }
  // Figures have other heights on paper, and printing does not wait for a frame.
  paper.addEventListener("change", fitAll);
  if (figure.matches("raft-cluster")) {
    followKind(figure as RaftCluster);
  }
}

/** Fits a cluster again when its guide opens or closes, which need not change its size. */
function followKind(cluster: RaftCluster): void {
  let kind = kindOf(cluster);
  const observer = {
    stateChanged() {
      if (kind !== kindOf(cluster)) {
        kind = kindOf(cluster);
        fitSoon();
      }
    },
  };
  // With the light script, the controller arrives later, and may already have its guide.
  cluster.controller?.observe(observer);
  cluster.addEventListener("raft-ready", () => {
    cluster.controller.observe(observer);
    observer.stateChanged();
  });
}

function fitSoon(): void {
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame(fitAll);
}

export function fitAll(): void {
  const shown = [...kept.keys()].filter((figure) => figure.offsetWidth > 0);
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
    [
      room,
      innerWidth / innerHeight,
      ...figures.map(kindOf),
      ...[slide, ...figures].flatMap((each) => [each.offsetWidth, each.scrollHeight]),
    ].join();
  for (const figure of figures) {
    kept.get(figure)?.();
  }
  if (fitted.get(slide) !== measure()) {
    if (figures.length === 1) {
      offerArea(figures[0] as HTMLElement, slide, room);
      offerHeight(figures[0] as HTMLElement, slide, room);
    }
    magnify(slide, figures, room);
    fitted.set(slide, measure());
  }
  place(slide, room);
  for (const figure of figures) {
    // A canvas needs more pixels now, and no observer reports a transform.
    (figure as Partial<RaftCluster>).refreshTheme?.();
  }
}

/** Lets a guide take the height that the rest of its slide leaves. */
function offerHeight(figure: HTMLElement, slide: HTMLElement, room: number): void {
  if (kindOf(figure) === "guide") {
    const { style } = figure;
    // With a figure as high as the slide, the remainder is the height of everything else.
    style.setProperty("--_free-height", `${room}px`);
    style.setProperty("--_scale", "1");
    style.setProperty("--_below", "0px");
    const { height, widest } = layOut(figure);
    const free = room - SPARE_PX - (slide.scrollHeight - height);
    style.setProperty("--_free-height", `${Math.floor(free / widest)}px`);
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
  const kind = kindOf(figure);
  figure.removeAttribute("data-fitted");
  const ownWidth = figure.offsetWidth;
  const room = kind === "slide" ? usableWidth(figure) : ownWidth;
  figure.setAttribute("data-fitted", kind);
  style.setProperty("--_width", `${style.fontSize ? room : Math.min(room, WIDTHS_PX[kind])}px`);
  style.setProperty("--_beside", `${(ownWidth - figure.offsetWidth) / 2}px`);
  return { style, height: figure.offsetHeight, widest: room / figure.offsetWidth };
}

function kindOf(figure: HTMLElement): keyof typeof WIDTHS_PX {
  const { controller } = figure as Partial<RaftCluster>;
  const { player } = figure as Partial<RaftStory>;
  if (controller) {
    return controller.state.guide ? "guide" : "cluster";
  }
  if (figure.matches("raft-logs[layout=slide]")) {
    return figure.matches("[answers], [quiz]") ? "table" : "bareTable";
  }
  if (player?.options.is_slide || figure.dataset.layout === "slide") {
    return "slide";
  }
  // A story that wraps is twice as high. It gets more width, and keeps that when it no longer wraps.
  return player?.wraps || figure.dataset.fitted === "longStory" ? "longStory" : "other";
}

/** Corrects the slide's position and its number of pages, which the deck chose before the figures had loaded. */
function place(slide: HTMLElement, room: number): void {
  const page = slide.closest<HTMLElement>(".pdf-page");
  if (page) {
    const sheetHeight = page.offsetHeight / Math.round(page.offsetHeight / room);
    if (slide.scrollHeight <= sheetHeight) {
      page.style.height = `${sheetHeight}px`;
    }
  }
  if (slide.style.top && slide.closest(".center")) {
    slide.style.top = `${Math.max(0, (page?.offsetHeight ?? room) - slide.scrollHeight) / 2}px`;
  }
}
