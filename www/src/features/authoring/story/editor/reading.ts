/** Reads the editor's text as a story or as a table. `STORY_CORE` must be loaded. */

import words from "../../../../../../src/text/en/editor.json" with { type: "json" };
import { say, worded } from "../../../../base/text/say.js";
import { errorText } from "../../../../base/wasm/errors.js";
import {
  isStory,
  type PerformedStep,
  performStory,
  STORY_CORE,
  type Text,
} from "../../../../base/wasm/stories.js";
import { Given, TableError } from "../../logs/given.js";

export interface Reading {
  readonly text: string;
  /** The tag that shows the text, unless the text is empty. */
  readonly tag?: "raft-story" | "raft-logs";
  readonly steps?: readonly PerformedStep[];
  readonly table?: Given;
  readonly doubts?: readonly Text[];
  readonly mistake?: { readonly line: number | undefined; readonly message: string } | undefined;
}

export function read(text: string): Reading {
  if (text.trim() === "") {
    return { text };
  }
  try {
    return STORY_CORE.enter(() => isStory(text)) ? readStory(text) : readTable(text);
  } catch (error) {
    // The text must stay editable even if the core fails on it.
    return { text, mistake: { line: undefined, message: errorText(error) } };
  }
}

export function hasPicture({ table, steps }: Reading): boolean {
  return Boolean(table ?? steps?.length);
}

function readStory(text: string): Reading {
  const { steps, doubts, error } = STORY_CORE.enter(() => performStory(text, false));
  const mistake = error && {
    line: error.line,
    message: say(words.mistake, { line: error.line, reason: worded(error.text) }),
  };
  return { text, tag: "raft-story", steps, doubts, mistake };
}

function readTable(text: string): Reading {
  try {
    const table = new Given(text);
    return { text, tag: "raft-logs", table, doubts: table.doubts };
  } catch (error) {
    const line = error instanceof TableError ? error.line : undefined;
    return { text, tag: "raft-logs", mistake: { line, message: errorText(error) } };
  }
}
