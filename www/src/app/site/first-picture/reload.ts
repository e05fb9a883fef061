/**
 * Chromium chooses the address to reload before the page hears of the reload. If the page writes a
 * newer address after that, Chromium loads the older one, and drops `history.state`.
 */
import { stored } from "../../../cluster/ui/storage.js";

const KEY = "raftarium.last-address";

/** After a reload, restores the last address and its state. Call this before anything reads them. */
export function keepAddressAcrossReload(): void {
  // All frames of a tab share its storage, so one frame could get the address of another.
  if (window !== window.top) {
    return;
  }
  stored(() => {
    const text = sessionStorage.getItem(KEY);
    sessionStorage.removeItem(KEY);
    const [arrival] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    if (text && arrival?.type === "reload") {
      const { href, state } = JSON.parse(text);
      history.replaceState(state, "", href);
    }
  });
  window.addEventListener("pagehide", ({ persisted }) => {
    // A page in the back-forward cache may return, and its address may then change again.
    if (!persisted) {
      const last = { href: location.href, state: history.state };
      stored(() => sessionStorage.setItem(KEY, JSON.stringify(last)));
    }
  });
}
