/** Connects the model to the browser. */

import { inLanguageOf, languageAt } from "../../base/languages/languages.js";
import { useLanguage } from "../../base/text/language.js";
import { copyText } from "../../cluster/ui/clipboard.js";
import { download } from "../../cluster/ui/files/download.js";
import { wantsTours } from "../../cluster/ui/narrator-setting.js";
import type { Platform } from "../../model/world/platform.js";

export const BROWSER: Platform = {
  nowMs: () => performance.now(),
  nextFrame: (call) => requestAnimationFrame(call),
  after(ms, call) {
    const timer = setTimeout(call, ms);
    return () => clearTimeout(timer);
  },
  prefersStillness: () => matchMedia("(prefers-reduced-motion: reduce)").matches,
  wantsTours,
  copy: copyText,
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
