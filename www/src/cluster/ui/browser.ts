/** Recognises browsers that need a warning. Old browsers run this file, so it imports nothing. */

/** True if the browser lacks one of the newest features that we use. `docs/src/browsers.md` names the versions. */
export function isTooOld(): boolean {
  return !(
    typeof CSS === "object" &&
    // Since Firefox 128.
    "registerProperty" in CSS &&
    // Since Chrome 125.
    CSS.supports("selector(:state(dark))") &&
    // Since Safari 17.5.
    CSS.supports("color", "light-dark(white, black)")
  );
}

/**
 * True in Safari and other WebKit browsers, which may delete a site's storage after seven days without
 * a visit. No feature test reveals that policy.
 */
export function mayDeleteStorage(): boolean {
  return navigator.vendor === "Apple Computer, Inc.";
}
