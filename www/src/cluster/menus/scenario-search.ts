/** Finds the shipped scenarios that match the words in the search field. */

import words from "../../../../src/text/en/menus.json" with { type: "json" };
import type { ShippedTitle } from "../../../pkg/raftarium.js";
import { translated } from "../../base/text/say.js";
import type { Chapter } from "../../base/text/scenarios.js";

/** The basic features, by the scenario that demonstrates them. Its narration may use plainer words. */
const features = (): Readonly<Record<string, string>> => ({
  "replicated-put": words.features_of_put,
  "first-election": words.features_of_election,
  "lost-answer": words.features_of_lost_answer,
  batching: words.features_of_batching,
});

/**
 * Returns the scenarios that contain every word of the query, in their name, title, chapter's title,
 * features or text. The demonstration of a matching feature comes first. `texts` has the text of each
 * scenario by its name.
 */
export function searchScenarios(
  chapters: readonly Chapter[],
  query: string,
  texts: ReadonlyMap<string, string>,
): ShippedTitle[] {
  const sought = wordsOf(query).split(" ");
  const matches = (...parts: (string | undefined)[]) => {
    const text = wordsOf(parts.join(" "));
    // "prevote" finds "pre-vote" as well.
    return sought.every((word) => text.includes(word));
  };
  const shown = features();
  const found = chapters.flatMap((chapter) =>
    chapter.scenarios.filter(({ name, title }) =>
      matches(name, translated(title), chapter.title, shown[name], texts.get(name)),
    ),
  );
  const demonstrations = found.filter(({ name }) => matches(shown[name]));
  return [...new Set([...demonstrations, ...found])];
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
