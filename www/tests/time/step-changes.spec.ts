/** A step by events gives its replica's decision, and the changes of the variables in the paper's Figure 2. */
import decisions from "../../../src/text/en/decisions.json" with { type: "json" };
import notices from "../../../src/text/en/notices.json" with { type: "json" };
import type { Simulation } from "../../pkg/raftarium.js";
import { decisionText } from "../../src/base/text/events/decisions.js";
import { nextEventText } from "../../src/base/text/events/next-event.js";
import { say } from "../../src/base/text/say.js";
import { expect } from "../cluster.js";
import { randomRun } from "../element/random-run.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { CHINESE, inLanguage, PSEUDO, strayEnglish } from "../languages.js";
import { seeds } from "../wide.js";

/** Reads Figure 2's variables from the simulator, by keys such as “R1 nextIndex[R2]”. A log is its entries' terms. */
function realState(world: Simulation): Map<string, string> {
  const state = new Map<string, string>();
  for (const { id } of world.view().replicas) {
    const { view, followers, entries } = world.replica(id, 1000);
    const set = (name: string, value: unknown) => state.set(`R${id} ${name}`, String(value));
    set("currentTerm", view.term);
    set("votedFor", view.voted_for ? `R${view.voted_for}` : "none");
    const terms = entries.flatMap(({ index, term }) => (index > view.snapshot_index ? term : []));
    set("log[]", [view.snapshot_index, ...terms]);
    set("commitIndex", view.commit_index);
    set("lastApplied", view.last_applied);
    for (const follower of followers) {
      set(`nextIndex[R${follower.id}]`, follower.next_index);
      set(`matchIndex[R${follower.id}]`, follower.match_index);
    }
  }
  return state;
}

const LOG = String.raw`\d+ entr(?:y|ies)(?: after index \d+)?(?: \(last term \d+\))?`;
const VALUE = String.raw`${LOG}|R?\d+|none`;
const REPLICA_OR_CHANGE = new RegExp(
  String.raw`(R\d+): |(\w+(?:\[\w*\])?) (${VALUE}) → (${VALUE})`,
  "g",
);

/** Reads a step's text as a reader does: a change belongs to the replica that was last named before a colon. */
function toldIn(text: string) {
  let replica = "";
  const named = [...text.matchAll(REPLICA_OR_CHANGE)].flatMap(([, label, name, old, value]) => {
    replica = label ?? replica;
    return name ? [{ key: `${replica} ${name}`, old, value }] : [];
  });
  return { named, counted: Number(/and (\d+) more change/.exec(text)?.[1] ?? 0) };
}

/** Returns the wordings that are true of a real value. */
function wordings(key: string, real = "none"): string[] {
  if (!key.endsWith("log[]")) {
    return [real];
  }
  const [snapshot, ...terms] = real.split(",");
  const length = `${terms.length} ${terms.length === 1 ? "entry" : "entries"}`;
  const log = snapshot === "0" ? length : `${length} after index ${snapshot}`;
  return [log, `${log} (last term ${terms.at(-1)})`];
}

/** Takes a step, compares its text with the replicas, and returns the names of the variables that it named. */
function checkStep(lab: Laboratory, step: () => void, where: string): string[] {
  const before = realState(lab.simulation);
  step();
  const after = realState(lab.simulation);
  const { status } = lab.controller.state;
  const { named, counted } = toldIn(status);
  const keys = new Set([...before.keys(), ...after.keys()]);
  const changed = [...keys].filter((key) => before.get(key) !== after.get(key));
  const isTrue = named.every(
    ({ key, old = "", value = "" }) =>
      changed.includes(key) &&
      old !== value &&
      wordings(key, before.get(key)).includes(old) &&
      wordings(key, after.get(key)).includes(value),
  );
  const isComplete =
    new Set(named.map(({ key }) => key)).size === Math.min(3, changed.length) &&
    named.length + counted === changed.length;
  // An `expect` for each of thousands of steps would be slow.
  if (!isTrue || !isComplete) {
    const real = changed.map((key) => `${key}: ${before.get(key)} → ${after.get(key)}`);
    throw new Error(`${where}: “${status}”, but these changed: ${real.join("; ")}`);
  }
  return named.map(({ key }) => key.replace(/^R\d+ |\[.*/g, ""));
}

test("in random runs, each change that a step names is real, and each real change is named or counted", {
  tag: "@wide",
}, ({ lab }) => {
  const { controller } = lab;
  const steps = [
    () => controller.step(),
    () => controller.steps.forwards("visible"),
    () => controller.stepOverTicks(),
  ];
  const names = new Set<string>();
  for (const seed of seeds(8, 1)) {
    // Neighbouring seeds would all draw the same number of replicas.
    const { scenario, moves, draw } = randomRun(seed * 1000);
    const disk = { write_latency: { fixed: { us: draw(2) * 3000 } } };
    lab.open({ ...scenario, disk, snapshots: { every_entries: 2 + draw(6) } }, 140_000);
    for (const [, action] of moves) {
      for (let count = 0; count < 40; count += 1) {
        // One replica alone may have nothing but ticks left.
        const step = steps[scenario.replicas > 1 ? draw(steps.length) : 0] ?? (() => undefined);
        for (const name of checkStep(lab, step, `Seed ${seed}, event ${lab.simulation.events}`)) {
          names.add(name);
        }
      }
      controller.attemptQuietly(action);
    }
  }
  expect([...names]).toEqual(
    expect.arrayContaining(["currentTerm", "votedFor", "log", "commitIndex", "nextIndex"]),
  );
});

/** Steps by single events, and returns the texts of those that changed a variable or made a decision. */
function textsUntil(lab: Laboratory, us: number): string[] {
  const texts = [];
  while (lab.simulation.nowUs < us) {
    lab.controller.step();
    texts.push(lab.controller.state.status);
  }
  return texts.filter((text) => /→|§/.test(text));
}

test("the steps of a repair give the rejection's reason, the new nextIndex, the deleted entries and the commit", ({
  lab,
}) => {
  lab.open("log-repair", 545_000);
  const texts = textsUntil(lab, 600_000);
  const conflict = { leader: "R1", prev_log: "index 3 from term 2", term: 1, first_index: 1 };
  expect(texts[0]).toContain(`R2: ${say(decisions.log_conflict_in_full, conflict)}`);
  expect(texts[1]).toMatch(/^A message arrives: rejection .* R1: nextIndex\[R2\] 4 → 2\.$/);
  expect(texts[2]).toContain(say(notices.log_truncated_in_full, { replica: "R2", last_index: 1 }));
  expect(texts[2]).toContain("R2: log[] 3 entries → 4 entries");
  const commit = say(decisions.commit_advanced_in_full, { to: 4 });
  expect(texts[3]).toMatch(/^R2's disk .* R2: lastApplied 1 → 3\.$/);
  expect(texts[4]).toContain(`R1: ${commit} commitIndex 3 → 4, `);
});

test("a step gives the reason for a refused vote, also in Chinese, and “Step back” names the event", async ({
  lab,
}) => {
  const refusal = () => {
    lab.open("refused-vote", 500_000);
    const last = () => lab.simulation.replica(1, 0).decisions.at(-1)?.decision;
    const before = JSON.stringify(last());
    while (JSON.stringify(last()) === before) {
      lab.controller.step();
    }
    const decision = last();
    expect(decision).toMatchObject({ vote: { decision: { log_out_of_date: {} } } });
    const { status } = lab.controller.state;
    expect(status).toContain(decision && decisionText(decision, undefined));
    expect(status).toMatch(/^R1.*currentTerm 2 → 3/);
    return status;
  };
  expect(await inLanguage(CHINESE, refusal)).toMatch(/\p{sc=Han}/u);
  refusal();
  lab.controller.steps.back();
  lab.awaitSeek();
  expect(lab.controller.state.status).toBe(nextEventText(lab.simulation));
});

test("no word of a step is outside the catalogue", async ({ lab }) => {
  lab.open("log-repair");
  const texts = await inLanguage(PSEUDO, () => textsUntil(lab, 600_000));
  expect(texts.length).toBeGreaterThan(10);
  expect(strayEnglish(texts.join("\n"))).toEqual([]);
});

test("a step shows that entries were replaced by as many others", ({ lab }) => {
  // R1 appends a put that reaches no other replica, and R2's opening no-op replaces it.
  const put = { put: { key: "x", value: "1" } };
  lab.open({
    replicas: 3,
    seed: 1,
    actions: [
      { at_us: 1_000, do: { time_out: { replica: 1 } } },
      { at_us: 100_000, do: { isolate: { replica: 1 } } },
      { at_us: 100_000, do: { mislead: { client: 1, replica: 1 } } },
      { at_us: 100_000, do: { request: { client: 1, operation: put } } },
      { at_us: 130_000, do: { leave: { client: 1 } } },
      { at_us: 130_000, do: { time_out: { replica: 2 } } },
      { at_us: 250_000, do: { heal_all: {} } },
    ],
  });
  expect(textsUntil(lab, 500_000).join()).toContain(
    "log[] 2 entries (last term 1) → 2 entries (last term 2)",
  );
});
