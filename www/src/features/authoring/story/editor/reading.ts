/** Reads the editor's text as a story or as a table. The core must be loaded. */

import words from "../../../../../../src/text/en/editor.json" with { type: "json" };
import { isStory, type PerformedStep, performStory } from "../../../../../pkg/raftarium.js";
import { say, worded } from "../../../../base/text/say.js";
import { errorText } from "../../../../base/wasm/errors.js";
import { enterCore } from "../../../../base/wasm/load.js";
import { Given, TableError } from "../../logs/given.js";

export interface Reading {
  readonly text: string;
  /** The tag that shows the text, unless the text is empty. */
  readonly tag?: "raft-story" | "raft-logs";
  readonly steps?: readonly PerformedStep[];
  readonly table?: Given;
  readonly mistake?: { readonly line: number | undefined; readonly message: string } | undefined;
}

export function read(text: string): Reading {
  if (text.trim() === "") {
    return { text };
  }
  try {
    return enterCore(() => isStory(text)) ? readStory(text) : readTable(text);
  } catch (error) {
    // The text must stay editable even if the core fails on it.
    return { text, mistake: { line: undefined, message: errorText(error) } };
  }
}

function readStory(text: string): Reading {
  const { steps, error } = enterCore(() => performStory(text, false));
  const mistake = error && {
    line: error.line,
    message: say(words.mistake, { line: error.line, reason: worded(error.text) }),
  };
  return { text, tag: "raft-story", steps, mistake };
}

function readTable(text: string): Reading {
  try {
    return { text, tag: "raft-logs", table: new Given(text) };
  } catch (error) {
    const line = error instanceof TableError ? error.line : undefined;
    return { text, tag: "raft-logs", mistake: { line, message: errorText(error) } };
  }
}
