/** Asks the core for an author's choices about a story's picture. `docs/src/element.md` lists them. */
import { type StoryOptions, storyOptions } from "../../../base/wasm/stories.js";

export const DEFAULT_OPTIONS: StoryOptions = {
  view: "lifelines",
  hide: { commits: false, legend: false, store: false, voters: false },
  is_slide: false,
  answers: false,
  warnings: [],
};

/** An attribute of the tag wins over the text's first line. Call this within `STORY_CORE.enter`. */
export function optionsOf(text: string, steps: number, tag?: Element): StoryOptions {
  const names = tag?.getAttributeNames() ?? [];
  const values = names.map((name) => tag?.getAttribute(name) ?? "");
  return storyOptions(text, steps, names, values);
}
