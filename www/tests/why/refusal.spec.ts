/** “Why?” on a replica begins with its refusal, for as long as that is the question at hand. */
import { decisionText } from "../../src/base/text/events/decisions.js";
import { seconds } from "../../src/base/text/names.js";
import { RaftInspector } from "../../src/cluster/panels/inspector/inspector.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { textsIn } from "../rendered.js";

/** Asks “Why?” on a replica, and returns the first paragraph if it is a refusal. */
function refusalShown(lab: Laboratory, id: number): string | undefined {
  lab.controller.selection.askWhyOf({ kind: "replica", id });
  lab.drawFrame();
  const panel = lab.render(RaftInspector);
  const [refusal] = textsIn(panel, "p.refusal");
  return refusal === textsIn(panel, "p")[0] ? refusal : undefined;
}

function lastDecision(lab: Laboratory, id: number): string | undefined {
  const made = lab.simulation.replica(id, 0).decisions.at(-1);
  return made && `${seconds(made.at_us)} ${decisionText(made.decision, undefined)}`;
}

test("a refused vote comes first until the voter's term changes", ({ lab }) => {
  lab.open("refused-vote", 500_000);
  expect(refusalShown(lab, 1)).toBeUndefined();
  lab.playUntil(() => lastDecision(lab, 1)?.includes("No vote for R2"));
  expect(refusalShown(lab, 1)).toBe(lastDecision(lab, 1));
  const { log } = lab.simulation.replica(1, 0).view;
  lab.apply({ time_out: { replica: 1 } });
  expect(lab.simulation.replica(1, 0).view.log).toEqual(log);
  expect(refusalShown(lab, 1)).toBeUndefined();
});

test("a rejection comes first until the follower's log changes", ({ lab }) => {
  lab.open("log-repair", 555_000);
  const rejection = lastDecision(lab, 2);
  expect(rejection).toContain("Rejected");
  const { term, log } = lab.simulation.replica(2, 0).view;
  while (lab.view.replicas[1]?.log.last_index === log.last_index) {
    expect(refusalShown(lab, 2)).toBe(rejection);
    lab.controller.steps.forwards("event");
  }
  expect(lab.view.replicas[1]?.term).toBe(term);
  expect(refusalShown(lab, 2)).toBeUndefined();
});

test("a replica with an empty log is asked about its refusal, and not about the latest event", ({
  lab,
}) => {
  const timeOut = (replica: number) => ({ at_us: 1_000, do: { time_out: { replica } } });
  lab.open({ replicas: 2, seed: 1, actions: [timeOut(1), timeOut(2)] }, 50_000);
  expect(refusalShown(lab, 1)).toContain("No vote for R2");
});
