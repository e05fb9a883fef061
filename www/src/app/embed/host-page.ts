/** Watches the page for code blocks and slides, which a single-page site may add at any time. */
import { Lazy } from "../../base/loading/lazy.js";
import { drawFences } from "./fences.js";
import { whenHydrated } from "./hydration.js";

const SLIDES = new Lazy(() => import("./slides/deck.js"));

export function watchPage(): void {
  whenHydrated(() => {
    const changes = {
      childList: true,
      characterData: true,
      attributeFilter: ["class"],
      attributeOldValue: true,
      subtree: true,
    };
    new MutationObserver((records) => records.some(matters) && update()).observe(document, changes);
    update();
  });
}

/** False for most changes of a class, which a host may make at every scroll. */
function matters({ type, oldValue, target }: MutationRecord): boolean {
  return type !== "attributes" || /raft-|reveal/.test(oldValue + (target as Element).className);
}

function update(): void {
  closeTags();
  drawFences();
  if (document.querySelector(".reveal .slides, [data-marpit-svg]")) {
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
