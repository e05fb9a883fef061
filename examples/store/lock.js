// Two running nodes on one disk would destroy it, so only one page at a time may use the disks.
//
// A browser may keep a page that its visitor has left, and resume it on Back. By then, another page
// may have changed the disks. So a page that is left stops its nodes and releases its lock, and
// starts from the disks again when it returns.

const leaving = new AbortController();
addEventListener("pagehide", () => leaving.abort());
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

/** This signal aborts when the visitor leaves the page. No node may run after that. */
export const pageLeft = leaving.signal;

/** Waits until no other page uses the disks, and keeps the lock until this page is left. */
export function lockDisks() {
  return new Promise((resolve, reject) => {
    const hold = (/** @type {unknown} */ lock) => {
      resolve(lock);
      return new Promise((release) => pageLeft.addEventListener("abort", release));
    };
    navigator.locks
      .request("example-store", { signal: pageLeft }, hold)
      .catch((error) => pageLeft.aborted || reject(error));
  });
}
