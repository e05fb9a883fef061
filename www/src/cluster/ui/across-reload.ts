/** Keeps the state that the address does not hold across a reload of the site, in this tab only. */
import { stored } from "./storage.js";

/** The function that returns each name's present state. */
const readers = new Map<string, () => unknown>();

/**
 * Saves the result of `read` when the page ends. The first call after a reload returns the saved state. A reload may
 * load a newer page, so a state whose shape changes needs a new name.
 */
export function acrossReload<Kept>(name: string, read: () => Kept): Kept | undefined {
  const key = `raftarium.before-reload.${name}`;
  const isFirst = !readers.has(name);
  readers.set(name, read);
  if (!isFirst) {
    return undefined;
  }
  window.addEventListener("pagehide", () =>
    stored(() => sessionStorage.setItem(key, JSON.stringify(readers.get(name)?.() ?? null))),
  );
  return stored(() => {
    const kept = JSON.parse(sessionStorage.getItem(key) ?? "null");
    sessionStorage.removeItem(key);
    const [arrival] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    return arrival?.type === "reload" ? (kept ?? undefined) : undefined;
  });
}
