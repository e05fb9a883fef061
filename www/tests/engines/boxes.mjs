// Measures the visible parts of a page, and compares two such measurements.

/** @typedef {Record<string, number[]>} Boxes The x, y, width and height of each part, by its path. */

/** Engines round the widths of letters and the heights of lines differently, and the errors add up. */
const TOLERANCE_PX = 8;

/**
 * Returns the boxes of the visible elements, also inside shadow roots, down to the window's edge.
 * It runs in the browser, so it uses nothing outside itself.
 *
 * @param {Document} page
 */
export function boxesIn(page) {
  /** @type {Boxes} */
  const boxes = {};
  /** @type {(parent: Element, path: string) => void} */
  const visit = (parent, path) => {
    const children = [...(parent.shadowRoot?.children ?? []), ...parent.children];
    for (const [index, element] of children.entries()) {
      const name = [element.localName, element.classList[0]].filter(Boolean).join(".");
      const here = `${path}/${name}[${index}]`;
      const { x, y, width, bottom } = element.getBoundingClientRect();
      const height = Math.min(bottom, page.documentElement.clientHeight) - y;
      const { display, clipPath } = getComputedStyle(element);
      // Text for screen readers is clipped away.
      if (display === "none" || clipPath === "inset(50%)") continue;
      // A word may move to the next line, so only its paragraph counts.
      const isWord = display === "inline" && !element.matches("svg, canvas, img");
      const isVisible = element.checkVisibility({ visibilityProperty: true });
      if (isVisible && !isWord && width > 1 && height > 1) {
        // Without `field-sizing`, a menu is as wide as its longest option.
        boxes[here] = [x, y, element.matches("select") ? 0 : width, height].map(Math.round);
      }
      // Engines measure shapes and options in their own ways, and the editor renders lines as it sees fit.
      // A stage's rules are so long that WebKit's whole-pixel lines add up to more than the tolerance.
      if (!element.matches("svg, select, .cm-scroller, .rules")) visit(element, here);
    }
  };
  visit(page.body, "");
  return boxes;
}

/**
 * Returns a line for each part that only one measurement has, or whose boxes differ.
 *
 * @param {Boxes} expected
 * @param {Boxes} actual
 */
export function differences(expected, actual) {
  const describe = (/** @type {number[] | undefined} */ box) =>
    box ? `${box[2]}×${box[3]} at ${box[0]},${box[1]}` : "invisible";
  return Object.keys({ ...expected, ...actual }).flatMap((path) => {
    const [one, other] = [expected[path], actual[path]];
    const isAlike =
      one && other?.every((pixels, at) => Math.abs(pixels - (one[at] ?? 0)) <= TOLERANCE_PX);
    return isAlike ? [] : [`${path} is ${describe(other)}, not ${describe(one)}`];
  });
}
