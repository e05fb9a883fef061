/**
 * Chromium chooses the address to reload before it notifies the page. If the page writes a newer
 * address after that, Chromium loads the older one, and drops `history.state`. WebKit loses that state too.
 */
import { forHistory } from "../../../base/loading/address.js";
import { stored } from "../../../cluster/ui/storage.js";

const KEY = "raftarium.last-address";
/** The allowance for browsers that round their clocks. */
const ROUNDING_MS = 100;

/** After a reload, restores the last address and its state. Call this before anything reads them. */
export function keepAddressAcrossReload(): void {
  // All frames of a tab share its storage, so one frame could get the address of another.
  if (window !== window.top) {
    return;
  }
  stored(() => {
    const last = JSON.parse(sessionStorage.getItem(KEY) ?? "null");
    const [arrival] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    // Unlike `performance.timeOrigin`, this time is on the same clock as `leftMs`.
    const beganMs = Date.now() - performance.now();
    // A page that was left before this load began is not the one that is reloaded: the user may be
    // retrying another link, whose first load has failed.
    const isReload = last && arrival?.type === "reload" && last.leftMs > beganMs - ROUNDING_MS;
    // A site that has moved keeps its new address. Redirects by way of another origin are not counted.
    const hasMoved = arrival?.redirectCount || last?.path !== location.pathname;
    if (isReload && !hasMoved) {
      history.replaceState(last.state, "", forHistory(last.href));
    }
  });
  window.addEventListener("pagehide", () => {
    const { href, pathname: path } = location;
    const last = { href, path, state: history.state, leftMs: Date.now() };
    stored(() => sessionStorage.setItem(KEY, JSON.stringify(last)));
  });
}
