/** The answers of the tab “Search”, also when the run changes during or after a search. */
import type { Question } from "../../src/features/lab/search/questions.js";
import { condition } from "../../src/features/lab/search/questions.js";
import { expect, leadersIn } from "../cluster.js";
import type { Laboratory } from "../laboratory/model.js";
import { type SearchTab, test } from "./model/search.js";

test("two leaders exist, but never in one term", async ({ lab, search }) => {
  search.hunt.turnTo("goal");
  search.press("Can two leaders exist?");
  // This limits only the second search, which finds nothing in any time.
  search.hunt.choose({ searchS: 0.2 });
  await search.settle();
  expect(search.verdicts).toEqual([
    expect.stringMatching(/^Yes.*The terms differ/),
    expect.stringMatching(/^Not found in/),
  ]);
  expect(leadersIn(lab.view)).toHaveLength(2);
});

test("searching again takes a rule into account that was broken since", async ({ lab, search }) => {
  search.hunt.open("break");
  search.press("Stop");
  await search.settle();
  lab.apply({ break_rule: { flaw: "ignores-older-log" } });
  search.press("Search again");
  await search.settle();
  expect(search.verdicts[0]).toContain("Yes.");
});

test("an election is lost from the moment when its candidate stands alone", async ({
  lab,
  search,
}) => {
  lab.controller.wanted.open({ source: { replicas: 3, protocol: { pre_vote: false } } }, 1);
  lab.apply({ isolate: { replica: 2 } });
  lab.goTo(700_000);
  search.hunt.open("certainty");
  await search.settle();
  expect(search.text).toContain("R2 has lost the election");
  search.press("Go to that moment");
  lab.awaitSeek();
  expect(lab.view.events).toBe(1);
  expect(search.text).toMatch(/At that moment: R2/);
});

test("a bug that needs other settings leads to its own scenario", async ({ lab, search }) => {
  lab.controller.wanted.open({ source: { flaw: "lease-after-transfer" } }, 1);
  search.hunt.choose({ searchS: 0.1 });
  search.hunt.open("break");
  await search.settle();
  expect(lab.view.protocol.reads).not.toHaveProperty("lease");
  search.press("Open a scenario in which the flaw does harm");
  expect(lab.view.protocol.reads).toHaveProperty("lease");
});

/** Starts a search. R1 leads from the start. The scenario crashes it at 0.5 s, so another election needs no step. */
function askForAnElection(lab: Laboratory, search: SearchTab): void {
  const actions = [
    { at_us: 0, do: { time_out: { replica: 1 } } },
    { at_us: 500_000, do: { crash: { replica: 1 } } },
  ];
  lab.controller.wanted.open({ source: { replicas: 3, actions } }, 1);
  lab.goTo(400_000);
  const question: Question = { conditions: [condition("event")], join: "all" };
  void search.hunt.ask(question);
}

test("a find is not laid over what was done during its search", async ({ lab, search }) => {
  askForAnElection(lab, search);
  lab.apply({ crash: { replica: 2 } });
  await search.settle();
  search.press("Show it");
  lab.awaitSeek();
  expect(search.verdicts[0]).toContain("You have changed the run");
  expect(lab.view.now_us).toBe(400_000);
});

test("searching again knows what was done since the find", async ({ lab, search }) => {
  askForAnElection(lab, search);
  await search.settle();
  expect(search.text).toContain("No further step is needed");
  lab.apply({ crash: { replica: 2 } });
  search.press("Search again");
  await search.settle();
  expect(search.verdicts[0]).toMatch(/Found|Yes/);
  // The found path must leave the branch at once, or the crash would interfere.
  expect(search.texts("ol.steps")[0]).toMatch(/^0\.400 s/);
});

test("an earlier election does not make the one that was found certain", async ({
  lab,
  search,
}) => {
  askForAnElection(lab, search);
  await search.settle();
  search.press("Since when?");
  await search.settle();
  expect(search.verdicts[0]).toContain("Certain since");
  expect(search.texts("tr")[1]).toMatch(/\b0 of 100/);
});
