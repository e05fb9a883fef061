/** Connects the model to the browser. */
import type { Platform } from "../core/platform.js";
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
