/** Opens runs from files that are picked or dropped on the element. */
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { say, worded } from "../../base/text/say.js";
import { inputKind, loadCore, recordingOfFigure } from "../../base/wasm/load.js";
import { fileText } from "../../model/core/file-text.js";
import type { WorldSource } from "../../model/core/world/running-world.js";

/** The maximum file size. The core also rejects longer files; checking here avoids reading them. */
const FILE_BYTES_MAX = 64 << 20;

/** An object that can run a world from a file's text, and show a message to the user. */
export interface FileTaker {
  open(source: WorldSource): boolean;
  say(text: string): void;
}

/** Runs a file, or shows an error message. A story or a table opens as the cluster at its end. */
export async function openFile(file: File, taker: FileTaker): Promise<void> {
  const text = await textOf(file, taker);
  if (text === undefined) {
    return;
  }
  // If the core does not load, the element shows the reason.
  const kind = await loadCore().then(
    () => inputKind(text),
    () => undefined,
  );
  const run = kind === "story" || kind === "table" ? recordingOfFigure(text) : { Ok: text };
  if ("Ok" in run) {
    taker.open(run.Ok);
  } else {
    taker.say(worded(run.Err));
  }
}

/**
 * Returns the text of a file. If the file can't be read, shows the reason and returns `undefined`.
 */
export async function textOf(file: File, taker: FileTaker): Promise<string | undefined> {
  if (file.size > FILE_BYTES_MAX) {
    taker.say(say(words.file_too_large, { file: file.name }));
    return undefined;
  }
  try {
    return await fileText(file);
  } catch {
    taker.say(say(words.file_unreadable, { file: file.name }));
    return undefined;
  }
}

/**
 * Lets files be dropped on an element. The element has the class `dropping` while a file is dragged
 * over it.
 */
export function acceptDrops(target: HTMLElement, taker: FileTaker): void {
  target.addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) {
      event.preventDefault();
      target.classList.add("dropping");
    }
  });
  target.addEventListener("dragleave", (event) => {
    if (!(event.relatedTarget instanceof Node && target.contains(event.relatedTarget))) {
      target.classList.remove("dropping");
    }
  });
  target.addEventListener("drop", (event) => {
    target.classList.remove("dropping");
    if (event.defaultPrevented) {
      // The surrounding page has already handled the files.
      return;
    }
    const file = event.dataTransfer?.files[0];
    if (file) {
      event.preventDefault();
      void openFile(file, taker);
    }
  });
}
