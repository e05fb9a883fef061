/** Finds the shipped scenarios that match the words in the search field. */

import words from "../../../../src/text/en/menus.json" with { type: "json" };
import type { ShippedTitle } from "../../../pkg/raftarium.js";
import { say, translated } from "../../base/text/say.js";
import { BY_HAND, chaptersOf, SUCCESSORS } from "../../base/text/scenarios.js";
import { courseFiles } from "../../base/wasm/load.js";
import { scenarioLabel } from "./scenario-label.js";

/** The features and their usual names, by the scenario that demonstrates them. Its narration may use plainer words. */
const features = (): Readonly<Record<string, string>> => ({
  "replicated-put": words.features_of_put,
  election: words.features_of_election,
  quorum: words.features_of_quorum,
  "log-repair": words.features_of_log_repair,
  partition: words.features_of_partition,
  retry: words.features_of_retry,
  "safe-read": words.features_of_safe_read,
  snapshot: words.features_of_snapshot,
  batching: words.features_of_batching,
});

/**
 * Returns the menu's scenarios that contain every word of the query, in their name, title, label, chapter's
 * title, features or text. A scenario also has the names and titles of those that it replaces. The scenario
 * that the query names comes first, and then the demonstration of a matching feature. `texts` has the text
 * of each scenario by its name.
 */
export function searchScenarios(
  shipped: readonly ShippedTitle[],
  query: string,
  texts: ReadonlyMap<string, string>,
): ShippedTitle[] {
  const matches = (...parts: (string | undefined)[]) => hasEveryWord(parts.join(" "), query);
  const shown = features();
  const namesOf = (name: string) =>
    shipped
      .filter((other) => (SUCCESSORS.get(other.name) ?? other.name) === name)
      .flatMap((other) => [other.name, translated(other.title), scenarioLabel(other)]);
  const byHand = { title: "", scenarios: shipped.filter(({ name }) => name === BY_HAND) };
  const found = [...chaptersOf(shipped), byHand].flatMap((chapter) =>
    chapter.scenarios.filter(({ name }) =>
      matches(...namesOf(name), chapter.title, shown[name], texts.get(name)),
    ),
  );
  const tight = (text: string) => wordsOf(text).replaceAll(" ", "");
  const isSought = (text: string) => tight(text) === tight(query);
  const named = found.filter(({ name }) => namesOf(name).some(isSought));
  const demonstrations = found.filter(({ name }) => matches(shown[name]));
  return [...new Set([...named, ...demonstrations, ...found])];
}

/** Returns the networks course's built-in tests that match the query. Their names are the site's addresses for them. */
export function searchTests(query: string): ShippedTitle[] {
  return courseFiles()
    .map(({ name }) => ({
      name: `#course.${name}`,
      title: say(words.test_with_score, { name }),
      flaw: undefined,
    }))
    .filter(({ title }) => hasEveryWord(`${title} ${words.features_of_tests}`, query));
}

/** "prevote" finds "pre-vote" as well. */
function hasEveryWord(text: string, query: string): boolean {
  const found = wordsOf(text);
  return wordsOf(query)
    .split(" ")
    .every((word) => found.includes(word));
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
