/** Carries a teacher's work on an exercise across a reload of Raftarium's own page. A tag stores nothing. */
import { stored } from "../../../cluster/ui/storage.js";

const NAMES = ["typing", "preview"] as const;
type Name = (typeof NAMES)[number];

/** The beginning of the keys in `sessionStorage`, if the work is kept there. */
let prefix: string | undefined;

/** Keeps the work in this tab from now on. A page that is opened anew begins without it, since a student may be next. */
export function keepDraftsInTab(keyPrefix: string): void {
  prefix = keyPrefix;
  const [arrival] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (arrival?.type === "navigate") {
    for (const name of NAMES) {
      stored(() => sessionStorage.removeItem(`${prefix}.${name}`));
    }
  }
}

/** Returns what the tab's last page has left under this name, and leaves the result of `current` for its next page. */
export function keptDraft<T>(name: Name, current: () => T | undefined): T | undefined {
  if (prefix === undefined) {
    return undefined;
  }
  const key = `${prefix}.${name}`;
  window.addEventListener("pagehide", () =>
    stored(() => {
      // If the new value does not fit, the old one must not come back.
      sessionStorage.removeItem(key);
      const value = current();
      if (value !== undefined) {
        sessionStorage.setItem(key, JSON.stringify(value));
      }
    }),
  );
  return stored(() => JSON.parse(sessionStorage.getItem(key) ?? "null")) ?? undefined;
}
