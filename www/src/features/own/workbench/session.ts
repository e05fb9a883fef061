/** Keeps the workbench's state in this tab across a reload. */

import { stored } from "../../../cluster/ui/storage.js";
import type { Settings } from "../judge/protocol.js";
import type { Opened } from "./code/opened.js";
import type { SavedWorkbench } from "./workbench.js";

/** The key needs a new number whenever an older `Session` no longer fits, because a reload may load a newer page. */
const KEY = "raftarium.workbench.1";

export interface Session {
  readonly fragment: string;
  readonly opened: Opened;
  readonly settings: Settings;
  readonly tab: "task" | "code" | "cluster";
  readonly workbench: SavedWorkbench;
}

/** Returns the state that the last page in this tab has left, and removes it. */
export function takeSession(): Session | undefined {
  return stored(() => {
    const text = sessionStorage.getItem(KEY);
    sessionStorage.removeItem(KEY);
    // Earlier pages have saved the field `workbench` as `bench`.
    const { bench, ...session } = JSON.parse(text ?? "");
    return { workbench: bench, ...session };
  });
}

/** Saves the state whenever the page may be about to end. */
export function keepSession(state: () => Session): void {
  const keep = () => stored(() => sessionStorage.setItem(KEY, JSON.stringify(state())));
  window.addEventListener("pagehide", keep);
  document.addEventListener("visibilitychange", keep);
}
