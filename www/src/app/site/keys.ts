/**
 * The keys of Raftarium's own page. Space, Ctrl+Z and a clicker work wherever the focus is, unless a
 * control needs them. Characters work only inside the cluster, as WCAG 2.1.4 requires. An element
 * embedded in another page handles keys only on its stage.
 */

import { FIELDS } from "../../cluster/ui/host-keys.js";
import { hasModifier, PANELS_KEY, shortcutKey, switchFocus } from "../../cluster/ui/keys.js";
import { COMMANDS, commandOf } from "../../model/commands.js";
import type { RaftCluster } from "../element/raft-cluster.js";
import { hidesCluster } from "../route.js";
import { stepByClicker } from "./clicker.js";

/** Selects the controls that handle the space bar themselves. */
const PRESSED = "button, a[href], summary, input, [role=menuitem], [role=tab], [role=treeitem]";
/** Selects the controls that handle the arrow keys themselves. */
const STEERED =
  "input, [role=menuitem], [role=tab], [role=treeitem], [role=tabpanel], [role=slider], [role=listbox]";
/** Selects the fields that handle Page Up and Page Down themselves, and the parts that do if the keyboard has focused them. */
const PAGED = {
  always: "select, textarea, [contenteditable], raft-plots",
  byKeyboard: "[type=range], [role=slider], raft-side-panel, raft-spacetime, raft-instrument",
};

export function listenEverywhere(cluster: RaftCluster): void {
  // `:focus-visible` would not do, because any key turns it on.
  let isFocusByMouse = false;
  document.addEventListener(
    "pointerdown",
    () => {
      isFocusByMouse = true;
    },
    { capture: true },
  );
  // These keys are captured, because the timeline would take Page Down, and a button would take Space.
  document.addEventListener(
    "keydown",
    (event) => {
      if (/^(Tab|Enter|Arrow\w+)$/.test(event.key) || shortcutKey(event) === PANELS_KEY) {
        isFocusByMouse = false;
      }
      if (
        isFromClicker(event, isFocusByMouse) &&
        stepByClicker(cluster, event.key === "PageDown")
      ) {
        event.preventDefault();
        event.stopPropagation();
      } else if (event.key === " " && isFocusByMouse) {
        runShortcut(cluster, event, true);
      }
    },
    { capture: true },
  );
  document.addEventListener("keydown", (event) => runShortcut(cluster, event, isFocusByMouse));
}

function isFromClicker(event: KeyboardEvent, isFocusByMouse: boolean): boolean {
  return (
    /^Page(Up|Down)$/.test(event.key) &&
    !isOnLongText(event) &&
    !hasModifier(event) &&
    !hidesCluster(document.body.dataset.section) &&
    !isWithin(event, `dialog, [popover], ${PAGED.always}`) &&
    (isFocusByMouse || !isWithin(event, PAGED.byKeyboard))
  );
}

/** True if the focus is on a text that is a tab stop because it must be scrolled. */
function isOnLongText(event: Event): boolean {
  const [on] = event.composedPath();
  return (
    on instanceof HTMLElement &&
    on.tabIndex === 0 &&
    on.scrollHeight > on.clientHeight &&
    getComputedStyle(on).overflowY === "auto"
  );
}

function runShortcut(cluster: RaftCluster, event: KeyboardEvent, isFocusByMouse: boolean): void {
  const { controller } = cluster;
  const key = shortcutKey(event);
  const [on] = event.composedPath();
  // The guide uses only buttons, and “Your own Raft” hides the cluster.
  if (document.body.dataset.section !== "laboratory" || event.defaultPrevented) {
    return;
  }
  // A dialog handles its own keys, especially Escape.
  if (
    !(on instanceof Element) ||
    isWithin(event, "dialog, [role=dialog]") ||
    controller.state.helpShown ||
    on.matches(FIELDS)
  ) {
    return;
  }
  if (hasModifier(event)) {
    if (key.toLowerCase() === "z" && !event.altKey && !event.shiftKey) {
      event.preventDefault();
      // A held key must not outrun the replay, or the reader could not see when to let go.
      if (!(event.repeat && controller.state.seeking)) {
        COMMANDS.undo.run(controller);
      }
    }
    return;
  }
  if (key.startsWith("Arrow") && !on.matches(STEERED)) {
    event.preventDefault();
    cluster.focusStage();
    return;
  }
  const isOurs =
    key === " "
      ? (isFocusByMouse && !on.matches("[type=checkbox], [role=switch]")) || !on.matches(PRESSED)
      : key === "Escape" || isWithin(event, "raft-cluster");
  if (!isOurs) {
    return;
  }
  if (key === PANELS_KEY && cluster.shadowRoot) {
    switchFocus(cluster.shadowRoot);
  }
  const subject = controller.state.inspected;
  const command = commandOf(key, controller.state, subject);
  if (command) {
    event.preventDefault();
    event.stopPropagation();
    command.run(controller, subject);
  }
}

function isWithin(event: Event, selector: string): boolean {
  return event.composedPath().some((node) => node instanceof Element && node.matches(selector));
}
