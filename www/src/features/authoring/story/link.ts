/** Opens links of the form `#story.1.…`. The core must be loaded. */
import words from "../../../../../src/text/en/editor.json" with { type: "json" };
import { isStory, openStoryLink, unpackedFigure } from "../../../../pkg/raftarium.js";
import { shownError } from "../../../base/text/failures.js";
import { say } from "../../../base/text/say.js";
import { enterCore } from "../../../base/wasm/load.js";

export { loadCore } from "../../../base/wasm/load.js";

/** Returns a link's text, and the tag that shows it. For a damaged link, throws a sentence for the reader. */
export function figureIn(address: string) {
  const text = opened(() => openStoryLink(address));
  return { text, tag: enterCore(() => isStory(text)) ? "raft-story" : "raft-logs" } as const;
}

/** Returns the story or table in a file's text, which may be its link. Throws as `figureIn` does. */
export function figureInFile(text: string): string {
  return opened(() => unpackedFigure(text));
}

function opened(open: () => string): string {
  try {
    return enterCore(open);
  } catch (error) {
    throw new Error(say(words.bad_link, { reason: shownError(error) }));
  }
}
