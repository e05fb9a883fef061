/**
 * Lets a clicker step through a story in a deck to which no fragments can be added: Marp, and pandoc's decks other than
 * reveal.js. The story takes each key before the deck does, until it has no further step in that direction.
 */
import { hasModifier } from "../../../cluster/ui/keys.js";

/** Moves a story by one step. Returns false at its end. */
type Move = (by: 1 | -1) => boolean;

const DIRECTIONS = new Map<string, 1 | -1>([
  ["PageDown", 1],
  ["ArrowRight", 1],
  ["ArrowDown", 1],
  [" ", 1],
  ["PageUp", -1],
  ["ArrowLeft", -1],
  ["ArrowUp", -1],
]);

const moves = new WeakMap<Element, Move>();

export function takeKeysFirst(figure: Element, move: Move): void {
  moves.set(figure, move);
  addEventListener("keydown", step, true);
}

function step(event: KeyboardEvent): void {
  const by = DIRECTIONS.get(event.key);
  const [target] = event.composedPath();
  const users = `input, textarea, select${event.key === " " ? ", button, summary" : ""}`;
  const isTaken = target instanceof Element && target.matches(users);
  if (!by || hasModifier(event) || event.shiftKey || isTaken) {
    return;
  }
  const shown = [...document.querySelectorAll(".raft-figure, raft-story")].filter(isPresented);
  if ((by > 0 ? shown : shown.reverse()).some((figure) => moves.get(figure)?.(by))) {
    event.preventDefault();
    event.stopPropagation();
    // S5 turns its slide when the key is released.
    addEventListener("keyup", (release) => release.stopPropagation(), {
      capture: true,
      once: true,
    });
  }
}

function isPresented(figure: Element): boolean {
  if (figure.closest("[data-marpit-svg]")) {
    return figure.closest(".bespoke-marp-active") !== null;
  }
  // Each of the other decks hides its slides in another way.
  const { x, y, width, height } = figure.getBoundingClientRect();
  return figure.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}
