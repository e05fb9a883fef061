/** Keyboard handling that several parts share. */

/**
 * True if Ctrl, Alt or Meta is held. Such key presses are left to the browser. Option and AltGr do not count if they
 * type punctuation, as `[` needs on many layouts. Windows reports AltGr as Ctrl and Alt.
 */
export function hasModifier({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  const typesPunctuation = altKey && /^(?![a-z\d])[!-~]$/i.test(key);
  return metaKey || ((ctrlKey || altKey) && !typesPunctuation);
}

/** The punctuation of the keys on which other alphabets have letters, without and with Shift. */
const PUNCTUATION: Readonly<Record<string, string>> = {
  BracketLeft: "[{",
  BracketRight: "]}",
  Comma: ",<",
  Period: ".>",
};

/**
 * Returns the key to look up in a list of shortcuts. A letter of another alphabet, such as Cyrillic, counts as the
 * character that an American keyboard has in its place.
 */
export function shortcutKey({ key, code, shiftKey }: KeyboardEvent): string {
  if (!/^[^\p{ASCII}\p{Script=Latin}]$/u.test(key)) {
    return key;
  }
  const [, letter] = /^Key(\w)$/.exec(code) ?? [];
  const characters = letter ? letter.toLowerCase() + letter : PUNCTUATION[code];
  return characters?.[shiftKey ? 1 : 0] ?? key;
}

/**
 * Returns the item in a row or column to which an arrow key, Home or End moves. Movement wraps
 * around at the ends.
 */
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

/** The shortcut for the side panel, which would otherwise come last in the tab order. */
export const PANELS_KEY = "t";

/**
 * Moves the focus to the side panel, or from there to the stage. `root` is the shadow root of
 * `<raft-cluster>`.
 */
export function switchFocus(root: ShadowRoot): void {
  const panels = root.querySelector<HTMLElement>("raft-side-panel");
  (root.activeElement === panels ? root.querySelector<HTMLElement>("raft-stage") : panels)?.focus();
}

/**
 * Whether a key belongs to an input method, where Enter accepts a candidate and Escape drops it.
 * Safari ends the composition before it sends that key, which then only has the code 229.
 */
export function isComposing(event: KeyboardEvent): boolean {
  return event.isComposing || event.keyCode === 229;
}

/** Keeps an input method's keys from every handler, form and dialog below `root`. */
export function shieldComposition(root: GlobalEventHandlers): void {
  const shield = (event: KeyboardEvent) => {
    // The workbench's editor follows a composition by itself.
    if (isComposing(event) && !(event.composedPath()[0] as HTMLElement).isContentEditable) {
      event.stopImmediatePropagation();
      if (event.key === "Enter" || event.key === "Escape") {
        event.preventDefault();
      }
    }
  };
  root.addEventListener("keydown", shield, { capture: true });
}
