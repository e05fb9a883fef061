/** The content of the dialog “Embed”, which also opens the files that hold a figure. It is downloaded on first use. */
import type { InputKind } from "../../../pkg/raftarium.js";
import { Lazy } from "../../base/loading/lazy.js";
import type { Controller } from "../../model/controller.js";
import { defineParts } from "../ui/define.js";
import { loadFor } from "./later-code.js";

export const EMBEDDING = new Lazy(async () => {
  const code = await import("../captions/raft-embedding.js");
  defineParts(code.PARTS);
  return code;
});

/**
 * True if a file of this kind holds a tag, a frame's address, a fenced lesson or a script that shows a cluster.
 * A mere link does not count, because logs, stories and students' codes have links too.
 */
export function holdsEmbedding(text: string, kind: InputKind | undefined): boolean {
  const hasTag = /<raft-cluster\s|\(["']raft-cluster["']\)/.test(text);
  const hasFrame = /\b(player|frame|embed)\.html(\?\S*scenario=|(\?\S*)?#(run|course)\.)/.test(
    text,
  );
  const hasLesson =
    /^ *(```|~~~).*\s+\{/m.test(text) && /"steps"\s*:/.test(text) && /"recording"\s*:/.test(text);
  // JSON may quote a tag, and has its own messages if it is faulty.
  return (
    (hasTag || hasFrame || hasLesson) &&
    (kind ?? "run_link") === "run_link" &&
    !/^\s*\{\s*"/.test(text)
  );
}

/** Opens the figure in a file for revision, unless the user has opened something else during the download. */
export async function openEmbedding(text: string, controller: Controller): Promise<void> {
  const { source, session, wanted } = controller;
  const { reviseFile } = await loadFor(controller, EMBEDDING);
  if (wanted.delays("person")) {
    void session.wake();
    await wanted.whenThere(() => undefined);
  }
  controller.platform.resumeLanguage?.();
  if (controller.source === source) {
    await reviseFile(controller, text);
  }
}
