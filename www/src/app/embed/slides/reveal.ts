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
