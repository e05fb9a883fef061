/** The parts of reveal.js that the figures use. */

export const FIGURES = ".reveal .slides section :is(raft-story, raft-logs, raft-cluster)";

interface Deck {
  getCurrentSlide?(): Element | undefined;
  navigateFragment(index: number): void;
}

/** Returns the deck if it shows this figure. A deck that was imported as a module can be reached only through its HTML. */
export function deckShowing(figure: Element): Deck | undefined {
  const { Reveal } = window as { Reveal?: Deck };
  return Reveal?.getCurrentSlide?.()?.contains(figure) ? Reveal : undefined;
}

/**
 * Makes the deck notice fragments that have arrived after it started. It listens to these events even if it was
 * imported as a module.
 */
export function announceFragments(figure: Element): void {
  const scroller = figure.closest(".reveal-scroll");
  if (scroller) {
    // The scroll view gives each fragment a stretch of the page when it is laid out, which moves the later slides.
    const page = scroller.querySelector<HTMLElement>(".scroll-page:has(section.present)");
    const within = scroller.scrollTop - (page?.offsetTop ?? 0);
    dispatchEvent(new Event("resize"));
    scroller.scrollTop = within + (page?.offsetTop ?? 0);
    return;
  }
  // The deck has dropped the number of a fragment from its address if that fragment did not exist yet.
  const hash = /#.*/.exec(performance.getEntriesByType("navigation")[0]?.name ?? "")?.[0] ?? "";
  const [opened, now] = [placeIn(hash), placeIn(location.hash)];
  if (
    opened.fragment &&
    opened.slide === now.slide &&
    figure.closest("section")?.matches(".present")
  ) {
    history.replaceState(history.state, "", new URL(hash, document.URL));
    dispatchEvent(new HashChangeEvent("hashchange"));
  }
}

/** Reads `#/column/row/fragment` or `#/name/fragment`. */
function placeIn(hash: string) {
  const [first = "", second, third] = hash.replace(/^#\/?/, "").split("/");
  return /^\d*$/.test(first)
    ? { slide: `${first || 0}/${second ?? 0}`, fragment: third }
    : { slide: first, fragment: second };
}

/** Until the deck starts, a framework may still hydrate its slides, and would take our fragments for its own nodes. */
export function whenPresenting(figure: Element, call: () => void): void {
  // On paper, fragments would repeat their slide.
  if (/print-pdf|view=print/.test(location.search)) {
    return;
  }
  const starting = figure.closest(".reveal:not(.ready)");
  if (starting) {
    starting.addEventListener("ready", call, { once: true });
  } else {
    call();
  }
}
