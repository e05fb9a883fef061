/** Warns the author if a slide leaves a built story too little room. The build can only guess that room. */
import { SCREEN } from "../embed/slides/room.js";

/** The size of a label in a picture's own units. */
const LABEL_UNITS = 11;
const LEGIBLE_PX = 20;
/** The build gives no warning about labels of this size either. */
const TOLERATED_PX = 19;

const warned = new WeakSet<Element>();

export function warnIfIllegible(figure: HTMLElement): void {
  const picture = figure.querySelector<SVGSVGElement>(".raft-current .raft-slide svg");
  const screen = figure.closest(".reveal") ?? figure.closest("section");
  const isPrinted = figure.closest(".pdf-page") || matchMedia("print").matches;
  if (!picture || !screen || isPrinted || warned.has(figure)) {
    return;
  }
  // The scales are multiplied, because a slide's transition would distort a measured box.
  const scale = (name: string) => Number(getComputedStyle(figure).getPropertyValue(name)) || 1;
  const width = picture.clientWidth * scale("--_scale") * scale("--slide-scale");
  const toUsualScreen = Math.max(
    SCREEN.width / screen.clientWidth,
    SCREEN.height / screen.clientHeight,
  );
  const pixels = Math.round((LABEL_UNITS * width * toUsualScreen) / picture.viewBox.baseVal.width);
  if (pixels > 0 && pixels < TOLERATED_PX) {
    warned.add(figure);
    console.warn(
      `This story's labels have ${pixels} pixels, but a lecture hall needs ${LEGIBLE_PX}. Give it more room on its slide.`,
      figure,
    );
  }
}
