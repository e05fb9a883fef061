/**
 * Accepts files and links dropped anywhere on the page, as soon as the page has started. The code that reads
 * the files is loaded later.
 */

/** A dropped file or folder. */
export interface Dropped {
  readonly file: File | null;
  readonly entry: FileSystemEntry | null;
}

/** A file, named by its path within the folder that the user chose. */
export interface NamedFile {
  readonly name: string;
  readonly file: File;
}

/** Matches an address that carries a run, an exercise, a story, a replica's code or a learner's progress. */
const LINK = /^\s*(\S*#)?((run|exercise|story|own\.code)\.\d+\.|learn\.progress_)/;

export function onDrop(take: (dropped: Dropped[]) => void): void {
  document.addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) {
      event.preventDefault();
      document.body.classList.add("dropping");
    } else if (event.dataTransfer?.types.includes("text/plain") && !isInField(event)) {
      // The text can't be read before it is dropped, so any text may be a link.
      event.preventDefault();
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
      const text = event.dataTransfer?.getData("text/plain") ?? "";
      if (event.dataTransfer?.files.length) {
        event.preventDefault();
        // Read the items now, because they are unavailable after the event.
        take(
          Array.from(event.dataTransfer.items, (it) => ({
            file: it.getAsFile(),
            entry: it.webkitGetAsEntry(),
          })),
        );
      } else if (LINK.test(text) && !isInField(event)) {
        event.preventDefault();
        take([{ file: new File([text], "link.txt"), entry: null }]);
      } else if (!event.dataTransfer?.types.includes("text/uri-list") && !isInField(event)) {
        // Firefox would leave the page to search for the text.
        event.preventDefault();
      }
    },
    { capture: true },
  );
}

/** True over a field, which takes dropped text itself. */
function isInField(event: DragEvent): boolean {
  const [target] = event.composedPath();
  return (
    target instanceof HTMLElement && (target.isContentEditable || target.matches("input, textarea"))
  );
}
