/** Reads an opened story or table. This needs the stories' module, so it is downloaded on first use. */
import * as stories from "../../base/wasm/stories.js";

export const STORY_CORE = stories.STORY_CORE;

/** True for a story, a table or their link. Ask this only if `inputKind` does not know the text. */
export const isFigure = (text: string) => STORY_CORE.enter(() => stories.isFigure(text));

export const runOf = (text: string) => STORY_CORE.enter(() => stories.recordingOfFigure(text));
