/** Opens links of the form `#story.1.…`. The core must be loaded. */
import words from "../../../src/text/en/editor.json" with { type: "json" };
import { isStory, openStoryLink } from "../../pkg/raftarium.js";
import { shownError } from "../text/failures.js";
import { say } from "../text/say.js";
import { enterCore } from "../wasm/load.js";

export { loadCore } from "../wasm/load.js";

/** Returns a link's text, and the tag that shows it. For a damaged link, throws a sentence for the reader. */
export function figureIn(address: string) {
  try {
    const text = enterCore(() => openStoryLink(address));
    return { text, tag: enterCore(() => isStory(text)) ? "raft-story" : "raft-logs" } as const;
  } catch (error) {
    throw new Error(say(words.bad_link, { reason: shownError(error) }));
  }
}
