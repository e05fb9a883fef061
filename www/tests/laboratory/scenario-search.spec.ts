/** The search field of the menu “Scenario”. */

import { RaftScenarios } from "../../src/cluster/menus/raft-scenarios.js";

import { expect } from "../cluster.js";
import { elementsIn, textsIn } from "../rendered.js";
import { type Laboratory, test } from "./model.js";

/** Returns the menu's status for a query, and the labels of the scenarios that it lists, by their names. */
function search(lab: Laboratory, query: string) {
  const menu = lab.render(RaftScenarios, { isOpen: true, path: [], query });
  const lines = elementsIn(menu, "button").filter(({ bound }) => "value" in bound);
  return {
    status: textsIn(menu, "p.muted")[0],
    found: new Map(lines.map(({ bound, text }) => [bound.value, text])),
  };
}

test("scenarios are found by their words", ({ lab }) => {
  // The title of this scenario does not say what it is about.
  const leases = search(lab, "LEASE clock").found;
  expect([leases.has("stale-lease"), leases.has("tied-vote")]).toEqual([true, false]);
  const { found } = search(lab, "prevote");
  expect(found.get("pre-vote")).toBe("Rejoining with pre-vote");
  expect(found.get("pre-vote-resets-timer")).toContain("planted flaw");
  expect(search(lab, "paxos (").status).toBe("No scenario has all of these words.");
});

test("the search offers a demonstration of each basic feature first", ({ lab }) => {
  for (const [name, queries] of Object.entries({
    "replicated-put": ["put", "get", "redirect", "redirects", "agreement"],
    quorum: ["commit", "quorum", "lost-majority"],
    election: ["election", "elections"],
    "tied-vote": ["split vote"],
    "log-repair": ["nextIndex", "matchIndex"],
    retry: ["retry", "retries", "exactly once", "lost-answer", "An answer is lost"],
    partition: ["split brain", "stale leader", "minority-partition"],
    snapshot: ["compaction", "snapshot-catch-up"],
    "unfinished-put": ["leader-crash"],
    batching: ["batch", "Batching"],
  })) {
    for (const query of queries) {
      const [first] = search(lab, query).found.keys();
      expect(first, query).toBe(name);
    }
  }
});

test("the site's search finds the course's built-in tests, which an element without a score cannot open", ({
  lab,
}) => {
  const tests = (query: string) =>
    [...search(lab, query).found.keys()].filter((name) => `${name}`.startsWith("#course."));
  expect(tests("CS3700")).toEqual([]);
  lab.controller.set({ fillsWindow: true });
  for (const query of ["CS3700", "3700", "networks course", "score"]) {
    expect(search(lab, query).status, query).toBe("16 scenarios");
  }
  expect(tests("course")).toContain("#course.simple-reads");
  expect(tests("crash-leader")).toEqual(["#course.crash-leader", "#course.crash-leaders"]);
  expect([...search(lab, "partition").found.keys()][0]).toBe("partition");
});
