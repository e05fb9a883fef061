/** Runs `src/extras/figures/adapters` in Node, from the wasm module that lies beside this script. */
import { readFileSync } from "node:fs";
import { answerPlugin, initSync, runCommand } from "../../../../pkg/notes.js";
import { HOST, withSlashes } from "./host.js";

let isLoaded = false;

/** Runs `raftarium notes` or the filter for pandoc, and returns the exit status. */
export function runNotes(words: string[]): number {
  load();
  return runCommand(HOST, words.map(withSlashes));
}

/** Sends a request to `src/extras/figures/adapters/markdown_it.rs`, and returns the result. Warnings are printed, and errors thrown. */
export function ask(request: object): string | undefined {
  load();
  const { result, findings, hasErrors } = JSON.parse(answerPlugin(HOST, JSON.stringify(request)));
  if (hasErrors) {
    throw new Error(findings);
  }
  if (findings) {
    console.warn(findings);
  }
  return result ?? undefined;
}

function load(): void {
  // markdown-it cannot wait, so the module is read synchronously.
  if (!isLoaded) {
    initSync({ module: readFileSync(`${HOST.ownFolder()}/notes_bg.wasm`) });
    isLoaded = true;
  }
}
