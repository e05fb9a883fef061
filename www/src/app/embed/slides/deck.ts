/** Prepares the figures in a deck of reveal.js. The light script downloads this folder only for such a page. */
import { shareKeys } from "./clicker.js";
import { keepFitted } from "./fit.js";
import { dividePages } from "./pages.js";
import { FIGURES, whenPresenting } from "./reveal.js";
import { stepWithDeck } from "./steps.js";

const prepared = new WeakSet<Element>();

export function presentFigures(): void {
  dividePages();
  for (const figure of document.querySelectorAll<HTMLElement>(FIGURES)) {
    if (!prepared.has(figure)) {
      prepared.add(figure);
      shareKeys(figure);
      keepFitted(figure);
      whenPresenting(figure, () => stepWithDeck(figure));
    }
  }
}
