/** Waits until a page may be changed. */

const POLL_MS = 50;
/** The host's own script may never arrive. */
const POLLS_MAX = 200;

export function whenHydrated(call: () => void, polls = 0): void {
  if (document.readyState === "loading") {
    document.addEventListener("DOMContentLoaded", () => whenHydrated(call), { once: true });
  } else if (awaitsHydration() && polls < POLLS_MAX) {
    setTimeout(() => whenHydrated(call, polls + 1), POLL_MS);
  } else {
    call();
  }
}

/**
 * True until Docusaurus, VitePress or VuePress has compared the page with its own. An earlier figure does no harm to the
 * page, but the host would log an error and remove it, and it would be drawn again.
 */
function awaitsHydration(): boolean {
  const usesVue =
    "__VP_HASH_MAP__" in window ||
    document.querySelector("meta[name=generator][content^=VuePress]");
  const app = usesVue && document.getElementById("app");
  return app
    ? !("__vue_app__" in app || "__vue__" in app)
    : document.documentElement.dataset.hasHydrated === "false";
}
