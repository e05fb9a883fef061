/** Files may be dropped anywhere on the page from its first moment on. What reads them comes later. */

/** A file, or a folder. */
export type Dropped = readonly [File | null, FileSystemEntry | null];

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
  // Before the element on the stage takes a log for a scenario, or the editor takes it for code.
  document.addEventListener(
    "drop",
    (event) => {
      document.body.classList.remove("dropping");
      if (event.dataTransfer?.files.length) {
        event.preventDefault();
        // After the event the items are gone.
        take(Array.from(event.dataTransfer.items, (it) => [it.getAsFile(), it.webkitGetAsEntry()]));
      }
    },
    { capture: true },
  );
}
