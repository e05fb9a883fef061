/**
 * Keyboard shortcuts in the laboratory of Raftarium's own page. They work wherever the focus is,
 * except in a field or a dialog, since nothing else on the page needs the keys. An element embedded
 * in another page handles them only on its stage.
 */

import { FIELDS } from "../../cluster/ui/host-keys.js";
import { PANELS_KEY, switchFocus } from "../../cluster/ui/keys.js";
import { commandOf } from "../../model/core/commands.js";
import type { RaftCluster } from "../element/raft-cluster.js";

/** Selects the controls that handle the space bar and Enter themselves. */
const PRESSED = "button, a[href], summary, input, [role=menuitem], [role=tab], [role=treeitem]";
/** Selects the controls that handle the arrow keys themselves. */
const STEERED =
  "input, [role=menuitem], [role=tab], [role=treeitem], [role=tabpanel], [role=slider], [role=listbox]";

export function listenEverywhere(cluster: RaftCluster): void {
  document.addEventListener("keydown", (event) => {
    const { controller } = cluster;
    const path = event.composedPath();
    const [on] = path;
    if (
      // Shortcuts apply only in the laboratory. The guide uses only buttons, and “Your own Raft”
      // hides the cluster.
      document.body.dataset.section !== "laboratory" ||
      event.defaultPrevented ||
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      !(on instanceof Element) ||
      // A dialog handles its own keys, especially Escape.
      path.some((it) => it instanceof HTMLDialogElement) ||
      controller.state.helpShown ||
      on.matches(FIELDS)
    ) {
      return;
    }
    if ([" ", "Enter"].includes(event.key) && on.matches(PRESSED)) {
      return;
    }
    if (/^(Arrow|Home$|End$|Page)/.test(event.key)) {
      if (event.key.startsWith("Arrow") && !on.matches(STEERED)) {
        event.preventDefault();
        cluster.focusStage();
      }
      return;
    }
    if (event.key === PANELS_KEY && cluster.shadowRoot) {
      switchFocus(cluster.shadowRoot);
    }
    const subject = controller.state.inspected;
    const command = commandOf(event.key, controller.state, subject);
    if (command) {
      event.preventDefault();
      command.run(controller, subject);
    }
  });
}
