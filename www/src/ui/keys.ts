/** Keys that work alike in several parts. */

/** Keys with Ctrl, Alt or Meta are left to the browser. */
export function hasModifier(event: KeyboardEvent): boolean {
  return event.ctrlKey || event.metaKey || event.altKey;
}

/** The item of a row or a column to which an arrow, Home or End leads. After the last comes the first. */
export function itemAfter<T>(
  key: string,
  items: readonly T[],
  here: number,
  way: "row" | "column",
) {
  const [back, on] = way === "row" ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"];
  const places: Record<string, number> = { [back]: here - 1, [on]: here + 1, Home: 0, End: -1 };
  const place = places[key];
  return place === undefined ? undefined : items.at(place % items.length);
}

/** The side panel comes last for the Tab key, so it has a key of its own. */
export const PANELS_KEY = "t";

/** Moves the focus to the side panel, or from there to the stage. `root` is the cluster's. */
export function switchFocus(root: ShadowRoot): void {
  const panels = root.querySelector<HTMLElement>("raft-side-panel");
  (root.activeElement === panels ? root.querySelector<HTMLElement>("raft-stage") : panels)?.focus();
}
