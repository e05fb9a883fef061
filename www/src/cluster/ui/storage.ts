/**
 * Calls `use` with `localStorage`, and returns the result, or `undefined` on failure. In a sandbox,
 * even accessing `localStorage` throws.
 */
export function stored<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}

/** Returns a short name for a text: its length and its FNV-1a hash. Browsers store these, so the function never changes. */
export function fingerprint(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  return `${text.length}-${(hash >>> 0).toString(36)}`;
}
