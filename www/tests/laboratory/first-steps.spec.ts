/** The first steps of a newcomer, and the sentences that describe them. */

import { type JournalLine, withNotices } from "../../src/base/text/events/journal.js";
import { RaftSituation } from "../../src/cluster/controls/situation.js";
import { RaftLegend } from "../../src/cluster/panels/legend.js";

import { expect, leadersIn } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { test } from "./model.js";
import { Panel } from "./panel.js";

test("the leader crashes, and another is elected", async ({ lab }) => {
  const first = lab.elect();
  const { term } = lab.view.replicas[first - 1] ?? { term: 0 };
  lab.choose(first, "Crash");
  expect(lab.label(first)).toMatch(/crashed/);
  expect(lab.journal).toContain(`R${first} crashes.`);
  lab.playUntil(() => (lab.view.leader ?? first) !== first);
  expect(leadersIn(lab.view)[0]?.term).toBeGreaterThan(term);
  expect(await lab.send({ put: { key: "after", value: "crash" } })).toContain("Saved");

  lab.choose(first, "Restart");
  lab.playUntil(() => lab.stores[first - 1]?.after);
  expect(lab.stores[first - 1]).toEqual({ after: "crash" });
});

test("the line above the stage says who leads, and what stands in the way of saving", ({ lab }) => {
  const line = () => textIn(lab.render(RaftSituation));
  lab.open("minority-partition");
  lab.goTo(50_000);
  expect(line()).toBe("No leader. The first replica whose timer runs out will ask for votes.");
  lab.goTo(900_000);
  expect(line()).toBe("R5 leads term 1.");
  lab.goTo(2_000_000);
  expect(line()).toBe(
    "Two leaders, of terms 1 and 2. Only R4 can commit anything: R5 reaches no majority.",
  );
  lab.apply({ heal_all: {} });
  expect(line()).toBe("Two leaders, of terms 1 and 2. R5 doesn't know yet that R4 leads term 2.");
  lab.apply({ crash: { replica: 4 } });
  lab.apply({ crash: { replica: 3 } });
  lab.apply({ crash: { replica: 2 } });
  expect(line()).toBe("R5 leads term 1. It can't commit anything: it reaches no majority.");
  lab.apply({ crash: { replica: 5 } });
  expect(line()).toBe("No leader. 1 of 5 replicas is running, and an election needs 3 votes.");
});

test("the legend explains what is on the stage, and on demand everything", ({ lab }) => {
  lab.open("leader-crash", 500_000);
  const legend = new Panel(lab, RaftLegend);
  const count = (meaning: RegExp) =>
    textsIn(legend.template, "li").filter((text) => meaning.test(text)).length;
  const crashed = /only its disk is left/;
  const cut = /nothing arrives, either way/;
  expect([/^leader$/, crashed, cut].map(count)).toEqual([1, 0, 0]);
  lab.apply({ crash: { replica: 2 } });
  expect([crashed, cut].map(count)).toEqual([1, 0]);
  legend.check(/include symbols that are not shown/);
  expect(count(cut)).toBe(1);
});

test("what is told stays as short, however much happens", () => {
  let lines: readonly JournalLine[] = [];
  for (let event = 0; event < 200_000; event += 500) {
    const notices = Array.from({ length: 500 }, (_, more) => {
      const data = { replica: 1 + (event % 5), term: event };
      const what = more % 2 === 0 ? { leader_elected: data } : { election_started: data };
      return { event: event + more, at_us: event + more, what };
    });
    lines = withNotices(lines, notices);
  }
  expect(lines.length).toBeGreaterThan(50);
  expect(lines.length).toBeLessThanOrEqual(300);
  expect(lines.at(-1)?.event).toBe(199_999);
});
