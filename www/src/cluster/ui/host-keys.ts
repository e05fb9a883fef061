/**
 * Divides the keys between one of our tags and the page around it. Books and decks have shortcuts such as `n` for the
 * next page, and cannot see that a field in a shadow root has the focus.
 */
import { shortcutKey } from "./keys.js";

/** Selects the controls in which letter keys type text or choose an option. */
export const FIELDS =
  "input:not([type=checkbox], [type=radio], [type=range], [type=file]), select, textarea, [contenteditable]";

/** The keys besides characters that edit a text. An input method or a phone's keyboard sends the last three. */
const EDITING = /^(Arrow\w+|Home|End|Backspace|Delete|Insert|Enter|Dead|Process|Unidentified)$/;

/** Stops each key that the tag has used from bubbling out of it. */
export function keepUsedKeys(tag: HTMLElement): void {
  // Some pages act on `keypress` or `keyup`, so those go only where their `keydown` went.
  const kept = new Set<string>();
  tag.addEventListener("keydown", ({ code }) => kept.add(code), { capture: true });
  tag.addEventListener("keydown", (event) => {
    if (isUsed(event)) {
      event.stopPropagation();
    } else {
      kept.delete(event.code);
    }
  });
  tag.addEventListener("keypress", (event) => kept.has(event.code) && event.stopPropagation());
  tag.addEventListener("keyup", (event) => kept.delete(event.code) && event.stopPropagation());
}

function isUsed(event: KeyboardEvent): boolean {
  if (event.defaultPrevented) {
    return true;
  }
  const target = event.composedPath()[0] as Element;
  if (target.matches(FIELDS)) {
    return isTyped(event);
  }
  if (target.matches("input")) {
    return /^(Arrow\w+|Home|End| )$/.test(event.key);
  }
  return target.matches("button, summary") && /^(Enter| )$/.test(event.key);
}

/** False for Escape, Tab, a clicker's Page Up and Page Down, and a host's shortcut such as Ctrl+K. */
function isTyped(event: KeyboardEvent): boolean {
  const { ctrlKey, metaKey, altKey } = event;
  const key = shortcutKey(event);
  const isNamed = /^[A-Z]\w/.test(key);
  if (isNamed) {
    return EDITING.test(key);
  }
  // Windows reports AltGr as Ctrl and Alt.
  const isShortcut = (ctrlKey || metaKey) && !altKey;
  return !isShortcut || /^[acvxyz]$/i.test(key);
}
