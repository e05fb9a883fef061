/** The expected words for a planted flaw, from the catalogue. */
import bugs from "../../../src/raft/text/en/bugs.json" with { type: "json" };

/** The catalogue has each flaw's title under the flaw's name. */
const TITLES = new Map(
  Object.entries(bugs)
    .filter(([key]) => !key.endsWith("_effect"))
    .map(([key, title]) => [
      key.replaceAll("_", "-"),
      title.charAt(0).toLowerCase() + title.slice(1, -1),
    ]),
);

export const textOf = (name: string) => `Planted flaw: ${TITLES.get(name)}`;
