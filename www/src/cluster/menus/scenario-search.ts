/** Finds the shipped scenarios that match the words in the search field. */

import { translated } from "../../base/text/say.js";
import type { Chapter } from "../../base/text/scenarios.js";

/**
 * Returns the chapters with only the scenarios that contain every word of the query, in their name,
 * title, chapter's title or text. Chapters without a match are omitted. `texts` has the text of
 * each scenario by its name.
 */
export function searchScenarios(
  chapters: readonly Chapter[],
  query: string,
  texts: ReadonlyMap<string, string>,
): Chapter[] {
  const sought = wordsOf(query).split(" ");
  return chapters
    .map((chapter) => ({
      ...chapter,
      scenarios: chapter.scenarios.filter(({ name, title }) => {
        const text = wordsOf(
          `${name} ${translated(title)} ${chapter.title} ${texts.get(name) ?? ""}`,
        );
        // "prevote" finds "pre-vote" as well.
        return sought.every((word) => text.includes(word));
      }),
    }))
    .filter(({ scenarios }) => scenarios.length > 0);
}

/**
 * Returns the text in lower case, with hyphens removed, and with each run of other punctuation or
 * white space replaced by one space.
 */
function wordsOf(text: string): string {
  return text
    .toLowerCase()
    .replaceAll("-", "")
    .replace(/[^\p{L}\p{N}]+/gu, " ")
    .trim();
}
