/** Connects the model to the browser. */

import type { Platform } from "../core/platform.js";
import { inLanguageOf, languageAt } from "../loading/languages.js";
import { useLanguage } from "../text/language.js";
import { download } from "../ui/download.js";

export const BROWSER: Platform = {
  nowMs: () => performance.now(),
  nextFrame: (call) => requestAnimationFrame(call),
  after(ms, call) {
    const timer = setTimeout(call, ms);
    return () => clearTimeout(timer);
  },
  prefersStillness: () => matchMedia("(prefers-reduced-motion: reduce)").matches,
  copy: (text) => navigator.clipboard.writeText(text),
  download,
};

/** Returns a platform whose frames and timers run in an element's language. */
export function platformOf(host: Element): Platform {
  return {
    ...BROWSER,
    nextFrame: (call) => BROWSER.nextFrame((nowMs) => inLanguageOf(host, () => call(nowMs))),
    after: (ms, call) => BROWSER.after(ms, () => inLanguageOf(host, call)),
    resumeLanguage: () => useLanguage(languageAt(host)),
  };
}
