/** Divides the keys between a figure and its deck, so that a mouse click in the figure does not disable the clicker. */
import { hasModifier, isComposing } from "../../../cluster/ui/keys.js";

const FIELDS = "textarea, input:not([type=range], [type=checkbox], [type=radio])";

/** True if the reader has pressed Tab since the last click, and so needs the keys to operate a figure. */
let usesKeyboard = false;

export function shareKeys(figure: HTMLElement): void {
  addEventListener("pointerdown", noteDevice, true);
  addEventListener("keydown", noteDevice, true);
  figure.addEventListener("keydown", (event) => isForDeck(event) && handOver(figure, event), true);
  // The deck cannot see a field in a shadow root, and would take its letters for shortcuts.
  figure.addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.key === " " || onPath(event, `${FIELDS}, select`).length) {
      event.stopPropagation();
    }
  });
}

function noteDevice(event: Event): void {
  usesKeyboard = event instanceof KeyboardEvent && (usesKeyboard || event.key === "Tab");
}

function isForDeck(event: KeyboardEvent): boolean {
  const isInUse = usesKeyboard || onPath(event, `${FIELDS}, dialog`).length > 0;
  return (
    !hasModifier(event) &&
    !isComposing(event) &&
    (isInUse ? /^Page/ : /^(Page|Arrow| )/).test(event.key)
  );
}

/** Repeats a press outside the figure, where a deck's `keyboardCondition` accepts it too. */
function handOver(figure: HTMLElement, event: KeyboardEvent): void {
  event.preventDefault();
  event.stopPropagation();
  // These would stay in front of the next slide.
  for (const cover of onPath(event, "dialog, :popover-open")) {
    if (cover instanceof HTMLDialogElement) {
      cover.close();
    } else {
      cover.hidePopover();
    }
  }
  figure.blur();
  document.body.dispatchEvent(new KeyboardEvent("keydown", event));
}

function onPath(event: Event, selector: string): HTMLElement[] {
  const elements = event.composedPath().filter((target) => target instanceof HTMLElement);
  return elements.filter((element) => element.matches(selector));
}
