/** Opens links of the form `#story.1.…`. `STORY_CORE` must be loaded. */
import words from "../../../../../src/text/en/editor.json" with { type: "json" };
import { sourceError } from "../../../base/text/failures.js";
import { say } from "../../../base/text/say.js";
import { isStory, openStoryLink, STORY_CORE, unpackedFigure } from "../../../base/wasm/stories.js";

export { STORY_CORE };

/** Returns a link's text, and the tag that shows it. For a damaged link, throws a sentence for the reader. */
export function figureIn(address: string) {
  const text = opened(() => openStoryLink(address));
  return { text, tag: STORY_CORE.enter(() => isStory(text)) ? "raft-story" : "raft-logs" } as const;
}

/** Returns the story or table in a file's text, which may be its link. Throws as `figureIn` does. */
export function figureInFile(text: string): string {
  return opened(() => unpackedFigure(text));
}

function opened(open: () => string): string {
  try {
    return STORY_CORE.enter(open);
  } catch (error) {
    throw new Error(say(words.bad_link, { reason: sourceError(error) }));
  }
}
