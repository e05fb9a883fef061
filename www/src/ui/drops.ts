/**
 * Accepts files dropped anywhere on the page, as soon as the page has started. The code that reads
 * the files is loaded later.
 */

/** A dropped file or folder. */
export interface Dropped {
  readonly file: File | null;
  readonly entry: FileSystemEntry | null;
}

export function onDrop(take: (dropped: Dropped[]) => void): void {
  document.addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) {
      event.preventDefault();
      document.body.classList.add("dropping");
    }
  });
  document.addEventListener("dragleave", (event) => {
    if (event.relatedTarget === null) {
      document.body.classList.remove("dropping");
    }
  });
  // Capture the event before the cluster element mistakes a log for a scenario, or the editor
  // mistakes it for code.
  document.addEventListener(
    "drop",
    (event) => {
      document.body.classList.remove("dropping");
      if (event.dataTransfer?.files.length) {
        event.preventDefault();
        // Read the items now, because they are unavailable after the event.
        take(
          Array.from(event.dataTransfer.items, (it) => ({
            file: it.getAsFile(),
            entry: it.webkitGetAsEntry(),
          })),
        );
      }
    },
    { capture: true },
  );
}
