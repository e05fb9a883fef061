/** Finds the faults of layout that no screen may have. The functions run in the browser, so they use nothing outside themselves. */

/** Returns the height of the tallest band across the window that is empty, and has content below it.
 * A band that begins in the lower half does not count, because a short page may pin its buttons to the bottom. */
export function blankBandIn(all: Element[]): number {
  const inks = all
    .filter((element) => element.checkVisibility({ visibilityProperty: true }))
    .flatMap((element) => {
      const box = element.getBoundingClientRect();
      const { backgroundColor, borderLeftWidth } = getComputedStyle(element);
      const isPainted = backgroundColor !== "rgba(0, 0, 0, 0)" || borderLeftWidth !== "0px";
      const hasText = [...element.childNodes].some(
        (node) => node instanceof Text && node.data.trim(),
      );
      // A box across the whole window is only the ground for its content.
      const isPanel = isPainted && box.width < 0.99 * innerWidth;
      const isInk = hasText || isPanel || element.matches("canvas, svg, img");
      return isInk && box.height > 1 && box.top < innerHeight ? [box] : [];
    })
    .sort((one, other) => one.top - other.top);
  let reached = 0;
  let tallest = 0;
  for (const { top, bottom } of inks) {
    tallest = Math.max(tallest, reached < innerHeight / 2 ? top - reached : 0);
    reached = Math.max(reached, bottom);
  }
  return tallest;
}

/** Returns the controls in the window whose middle is under something else, and the parts that scroll sideways. */
export function obstaclesIn(all: Element[]): string[] {
  const nameOf = (element: Element) =>
    `<${element.localName} class="${element.className}"> ${(element.ariaLabel ?? element.textContent).trim().slice(0, 30)}`;
  const lineage = (element: Element | null | undefined): Element[] => {
    const parent = element?.assignedSlot ?? element?.parentElement;
    const host = (element?.getRootNode() as ShadowRoot | undefined)?.host;
    return element ? [element, ...lineage(parent ?? host)] : [];
  };
  const topmostAt = (x: number, y: number, root: Document | ShadowRoot): Element | null => {
    const hit = root.elementFromPoint(x, y);
    const inner = hit?.shadowRoot;
    return inner && inner !== root ? topmostAt(x, y, inner) : hit;
  };
  const shown = all.filter((element) => element.checkVisibility({ visibilityProperty: true }));
  // An open menu or dialog is meant to cover the rest.
  const overlay = shown.findLast((element) => element.matches(":popover-open, :modal"));

  const covered = shown.flatMap((control) => {
    const [box] = control.matches("a[href], button, input, select, textarea, summary")
      ? control.getClientRects()
      : [];
    if (!box || control.matches(".unseen") || getComputedStyle(control).pointerEvents === "none") {
      return [];
    }
    const x = box.x + box.width / 2;
    const y = box.y + box.height / 2;
    const hasMiddle = (element: Element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      return left <= x && x <= right && top <= y && y <= bottom;
    };
    const around = lineage(control);
    const over = lineage(topmostAt(x, y, document));
    const isScrolledAway =
      around.some((it) => getComputedStyle(it).overflowY !== "visible" && !hasMiddle(it)) ||
      over.some((it) => getComputedStyle(it).position === "sticky" && hasMiddle(it));
    const isExempt = isScrolledAway || (overlay && !around.includes(overlay));
    return over[0] && !over.includes(control) && !isExempt
      ? [`${nameOf(control)} is under ${nameOf(over[0])}`]
      : [];
  });

  // Code and tables keep their lines, and so may scroll.
  const scrolling = shown
    .filter((it) => it.matches("html") || /auto|scroll/.test(getComputedStyle(it).overflowX))
    .filter((it) => it.scrollWidth > it.clientWidth + 1)
    .filter((it) => !it.matches("pre, textarea, .cm-scroller, :has(> table)"));
  return [...covered, ...scrolling.map((it) => `${nameOf(it)} scrolls sideways`)];
}
