/** Opens runs from files that are picked or dropped on the element. */
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { Lazy } from "../../base/loading/lazy.js";
import { say, worded } from "../../base/text/say.js";
import { inputKind, loadCore } from "../../base/wasm/load.js";
import { STORIES_MODULE } from "../../base/wasm/modules.js";
import type { Controller } from "../../model/controller.js";
import { fileText, NotTextError } from "../../model/input/file-text.js";
import { holdsEmbedding, openEmbedding } from "./embedding-code.js";
import { loadFor } from "./later-code.js";

/** The maximum file size. The core also rejects longer files; checking here avoids reading them. */
export const FILE_BYTES_MAX = 64 << 20;

export const FIGURE_READER = new Lazy(async () => {
  const [reader] = await Promise.all([import("./figure-file.js"), STORIES_MODULE.load()]);
  await reader.STORY_CORE.load();
  return reader;
});

/** Runs a file, or shows an error message. A story or a table opens as the cluster at its end. */
export async function openFile(file: File, controller: Controller): Promise<void> {
  const text = await textOf(file, controller);
  if (text === undefined) {
    return;
  }
  // If the core does not load, the element shows the reason.
  const kind = await loadCore().then(
    () => inputKind(text),
    () => "scenario" as const,
  );
  if (holdsEmbedding(text, kind)) {
    return openEmbedding(text, controller);
  }
  if (kind !== undefined) {
    controller.openFile(file.name, text);
    return;
  }
  const reader = await figureReaderFor(file, controller);
  if (!reader) {
    return;
  }
  const run = reader.isFigure(text) ? reader.runOf(text) : { Ok: text };
  if ("Ok" in run) {
    controller.openFile(file.name, run.Ok);
  } else {
    controller.say(worded(run.Err));
  }
}

/** The last file for which each cluster has asked for the reader. */
const awaited = new WeakMap<Controller, File>();

/** Downloads the reader of stories and tables. Returns `undefined` if the user has opened something else meanwhile. */
export async function figureReaderFor(file: File, controller: Controller) {
  const { source } = controller;
  const status = say(words.file_opening, { file: file.name });
  awaited.set(controller, file);
  controller.say(status);
  const reader = await loadFor(controller, FIGURE_READER);
  controller.platform.resumeLanguage?.();
  if (controller.state.status === status) {
    controller.say("");
  }
  return controller.source === source && awaited.get(controller) === file ? reader : undefined;
}

/**
 * Returns the text of a file. If the file can't be read, shows the reason and returns `undefined`.
 */
export async function textOf(
  file: File,
  taker: Pick<Controller, "say">,
): Promise<string | undefined> {
  if (file.size > FILE_BYTES_MAX) {
    taker.say(say(words.file_too_large, { file: file.name }));
    return undefined;
  }
  try {
    return await fileText(file);
  } catch (error) {
    const unreadable = say(words.file_unreadable, { file: file.name });
    taker.say(error instanceof NotTextError ? error.message : unreadable);
    return undefined;
  }
}

/**
 * Lets files be dropped on an element. The element has the class `dropping` while a file is dragged
 * over it.
 */
export function acceptDrops(target: HTMLElement, controller: Controller): void {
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
      void openFile(file, controller);
    }
  });
}
