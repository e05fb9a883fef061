/**
 * Notices that a site was published anew. `raftarium-light.js` and `player.html` keep their names, so a cached copy may
 * name parts that the server has deleted. Even a reload uses that copy until it expires.
 */
import { fetchFile } from "./address.js";

/** The message about a failed download waits at most this long for the server. */
const TIMEOUT_MS = 4000;

let entry: { address: string; part: string } | undefined;
let refreshing: Promise<void> | undefined;
let isReplaced = false;

/** Records the file that has loaded this code, and the name of a part that this version of the file contains. */
export function noteEntry(address: string, part: string): void {
  entry = { address, part };
  // The bundler sends this event for every script that fails to load.
  addEventListener("vite:preloadError", refreshEntry);
}

/** True if the server is known to have another version. Tags can't be defined twice, so only a reload can use it. */
export function isOutdated(): boolean {
  return isReplaced;
}

/** Replaces the browser's copy of the entry. Call this when a download has failed. Never rejects. */
export async function refreshEntry(): Promise<void> {
  if (entry && !isReplaced) {
    refreshing ??= compare(entry.address, entry.part);
    await Promise.race([refreshing, new Promise((resolve) => setTimeout(resolve, TIMEOUT_MS))]);
    refreshing = undefined;
  }
}

async function compare(address: string, part: string): Promise<void> {
  try {
    const response = await fetchFile(address, { cache: "reload" });
    isReplaced = response.ok && !(await response.text()).includes(part);
  } catch {
    // The connection is down, as the caller's message says.
  }
}
