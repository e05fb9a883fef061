/** Watches the page for code blocks and slides, which a single-page site may add at any time. */
import { Lazy } from "../../base/loading/lazy.js";
import { drawFences } from "./fences.js";

const SLIDES = new Lazy(() => import("./slides/deck.js"));
const HYDRATION_POLL_MS = 50;
/** The host's own script may never arrive. */
const HYDRATION_POLLS_MAX = 200;

export function watchPage(polls = 0): void {
  if (document.readyState === "loading") {
    document.addEventListener("DOMContentLoaded", () => watchPage(), { once: true });
  } else if (awaitsHydration() && polls < HYDRATION_POLLS_MAX) {
    setTimeout(() => watchPage(polls + 1), HYDRATION_POLL_MS);
  } else {
    const changes = {
      childList: true,
      characterData: true,
      attributeFilter: ["class"],
      attributeOldValue: true,
      subtree: true,
    };
    new MutationObserver((records) => records.some(matters) && update()).observe(document, changes);
    update();
  }
}

/** False for most changes of a class, which a host may make at every scroll. */
function matters({ type, oldValue, target }: MutationRecord): boolean {
  return type !== "attributes" || /raft-|reveal/.test(oldValue + (target as Element).className);
}

function update(): void {
  closeTags();
  drawFences();
  if (document.querySelector(".reveal .slides")) {
    // After a failed download the figures still work by mouse, and the next change tries again.
    SLIDES.load().then(({ presentFigures }) => presentFigures(), console.warn);
  }
}

/**
 * pandoc puts a closing tag into a paragraph, where HTML ignores it, so the figure would swallow the rest of the page.
 * That paragraph is empty, and marks where the author has ended the tag.
 */
function closeTags(): void {
  // In any other page, an empty paragraph may be a part of the author's text or fallback.
  const isPandoc = document.querySelector(
    "[name=generator]:is([content^=pandoc], [content^=quarto])",
  );
  const first = `${isPandoc ? "" : "pre"}:first-child`;
  const ends = `:is(raft-story, raft-logs, raft-cluster) > ${first} + p:empty:read-only:not(:last-child)`;
  for (const end of document.querySelectorAll(ends)) {
    const nodes = [...(end.parentElement?.childNodes ?? [])];
    end.parentElement?.after(...nodes.slice(nodes.indexOf(end) + 1));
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
