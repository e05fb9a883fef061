/** The answers of “Why?”, and the reasons in the inspector. */

import { readFileSync } from "node:fs";
import words from "../../../src/text/en/decisions.json" with { type: "json" };
import inspectorWords from "../../../src/text/en/inspector.json" with { type: "json" };
import { say } from "../../src/base/text/say.js";
import { strandedNote } from "../../src/cluster/controls/flaw.js";
import { RaftInspector } from "../../src/cluster/panels/inspector/inspector.js";
import { questionsOf } from "../../src/cluster/panels/inspector/questions.js";
import { RaftWhy } from "../../src/cluster/panels/inspector/raft-why.js";
import { Trace } from "../../src/model/world/trace.js";
import { rowText } from "../../src/model/world/trace-text.js";
import type { Subject } from "../../src/picture/scene/subject.js";

import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { textIn } from "../rendered.js";

/** Inspects a subject, and returns the answer to its first question that matches. */
function answerAbout(lab: Laboratory, subject: Subject, question = /./): string {
  lab.controller.selection.inspect(subject);
  const questions = questionsOf(lab.controller.state).filter(({ label }) => question.test(label));
  return textIn(lab.render(RaftWhy, { questions }));
}

test("under a broken rule its decision gets no clean bill", ({ lab }) => {
  lab.open("commits-older-term", 864_000);
  const answer = answerAbout(lab, { kind: "replica", id: 1 }, /Why is entry 2 /);
  expect(answer).toContain("A rule is broken on purpose here (commits-older-term");
  expect(answer).toContain("§5.4.2");
});

test("a commit's reason is the whole rule, and is not claimed if a flaw broke that rule", ({
  lab,
}) => {
  for (const [scenario, atUs, id, sentence] of [
    ["replicated-put", 666_000, 3, words.commit_advanced_in_full],
    ["commits-older-term", 864_000, 1, words.commit_by_broken_rule_in_full],
  ] as const) {
    lab.open(scenario, atUs);
    lab.controller.selection.inspect({ kind: "replica", id });
    const inspector = lab.render(RaftInspector, { open: new Set([inspectorWords.decisions]) });
    const run = lab.controller.session.world();
    const trace = Trace.upTo(run, 0, atUs, lab.view.events);
    trace?.advance(run, atUs);
    const rows = trace
      ? Array.from({ length: trace.count }, (_, row) => rowText(run, trace, row))
      : [];
    for (const text of [textIn(inspector), rows.join(" ")]) {
      const reason = /Committed up to index 2[^(.]*/.exec(text)?.[0] ?? "";
      expect(/majority.*term/.test(reason), reason).toBe(scenario === "replicated-put");
      expect(text).toContain(say(sentence, { to: 2 }));
    }
  }
});

test("a step says what comes, whoever acts", ({ lab }) => {
  lab.open("leader-crash", 995_000);
  const said = Array.from({ length: 25 }, () => {
    lab.controller.steps.forwards("no_tick");
    return lab.controller.state.status;
  });
  expect(said.filter((text) => /acts\.$/.test(text))).toEqual([]);
  expect(said.some((text) => /crashes/.test(text))).toBe(true);
});

test("a message says what becomes of it", ({ lab }) => {
  lab.open("leader-crash", 1_150_000);
  const [id = 0] = lab.simulation.messages();
  expect(id).toBeGreaterThan(0);
  const answer = answerAbout(lab, { kind: "message", id });
  expect(answer).toMatch(/If it arrived now|It will be lost|It is on its way/);
});

test("a follower that has less than it acknowledged is explained until a new term repairs it", ({
  lab,
}) => {
  const file =
    "../../../tests/worlds/why/reports/etcd-10166-follower-loses-acknowledged-entries.json";
  const note = () => textIn(strandedNote(lab.controller));
  lab.controller.selection.showPanel();
  lab.open(readFileSync(new URL(file, import.meta.url), "utf8"), 900_000);
  expect(lab.simulation.scenario().title).toContain("etcd#10166");
  expect(note()).toBe("");
  lab.goTo(3_000_000);
  expect(note()).toContain("R3 is stranded. It lacks entries that it has acknowledged");
  expect(note()).toContain("R1 will not send them again in term 1. A new term repairs it.");
  const answer = answerAbout(lab, { kind: "replica", id: 3 });
  expect(answer).toContain("R1 will never send the missing entries again");
  lab.apply({ transfer_leadership: { to: 2 } });
  lab.goTo(4_000_000);
  expect(note()).toBe("");
});
