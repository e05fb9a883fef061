/** A step by events gives its replica's decision, and the changes of the variables in the paper's Figure 2. */
import decisions from "../../../src/text/en/decisions.json" with { type: "json" };
import notices from "../../../src/text/en/notices.json" with { type: "json" };
import words from "../../../src/text/en/status.json" with { type: "json" };
import type { MessageKind, Question } from "../../pkg/raftarium.js";
import { actionText } from "../../src/base/text/actions.js";
import { decisionText } from "../../src/base/text/events/decisions.js";
import { happeningText } from "../../src/base/text/events/happenings.js";
import { nextEventText } from "../../src/base/text/events/next-event.js";
import { say, worded } from "../../src/base/text/say.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { tagOf } from "../../src/base/wasm/match.js";
import { menuVariables } from "../../src/cluster/stage/menu/variable-list.js";
import { choose, type MenuItem, menuFor } from "../../src/cluster/stage/menu-items.js";
import { COMMANDS } from "../../src/model/commands.js";
import type { Subject } from "../../src/picture/scene/subject.js";
import { expect } from "../cluster.js";
import { randomRun } from "../element/random-run.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { CHINESE, inLanguage, PSEUDO, strayEnglish } from "../languages.js";
import { FIRST_SEED, seeds } from "../wide.js";
import { changesIn, faultsOf, happeningsOf, type Step, takeStep } from "./told-steps.js";

/** These actions break what Raft assumes of a disk, so a run soon stops after them. */
const HARMFUL = ["corrupt", "format", "forget_vote", "lose_entries"];

/** Chooses a random item in the menu of a replica or a message. */
function actByHand(lab: Laboratory, draw: (limit: number) => number): Step | undefined {
  lab.drawFrame();
  const { controller } = lab;
  const messages = readMessages(lab.simulation.messages(), Infinity);
  const message = messages[draw(2 * messages.length)];
  const subject: Subject = message
    ? { kind: "message", id: message.id }
    : { kind: "replica", id: 1 + draw(lab.view.replicas.length) };
  const menu = controller.frame && menuFor(subject, controller.frame, controller.state);
  const items = (menu?.items ?? []).filter(
    (item) =>
      item.refused === undefined &&
      ("action" in item ? !HARMFUL.includes(tagOf(item.action)) : item.name !== undefined),
  );
  const item = items[draw(items.length)];
  return item && takeStep(lab, () => choose(item, subject, controller));
}

test("in random runs, each step and each action by hand tells what has really happened", {
  tag: "@wide",
}, ({ lab }) => {
  const { controller } = lab;
  const texts: string[] = [];
  for (const seed of seeds(12, 1)) {
    // Neighbouring seeds would all draw the same number of replicas.
    const { scenario, moves, draw } = randomRun(seed * 1000);
    const disk = { write_latency: { fixed: { us: draw(2) * 3000 } } };
    lab.open({ ...scenario, disk, snapshots: { every_entries: 2 + draw(6) } }, 140_000);
    const one = () => takeStep(lab, () => controller.steps.forwards("event"));
    const visible = () => takeStep(lab, () => controller.steps.forwards("visible"));
    const overTicks = () => takeStep(lab, () => controller.steps.forwards("no_tick"), true);
    const steps: Step[] = [];
    for (const [, action] of moves) {
      for (let count = 0; count < 50; count += 1) {
        // One replica alone may have nothing but ticks left.
        const running = lab.view.replicas.filter(({ status }) => status === "running");
        const step = running.length > 1 ? [one, visible, overTicks][draw(3)] : one;
        steps.push(...[draw(8) === 0 ? actByHand(lab, draw) : step?.()].flatMap((it) => it ?? []));
      }
      controller.actions.attemptQuietly(action);
    }
    const happenings = happeningsOf(lab.simulation);
    const wrong = steps.flatMap((step) =>
      faultsOf(step, happenings).map((fault) => `Event ${step.last}, ${fault}: ${step.text}`),
    );
    expect(wrong, `Seed ${seed}`).toEqual([]);
    texts.push(...steps.map(({ text }) => text));
  }
  const names = texts.flatMap((text) => changesIn(text).named.map(({ key }) => key));
  expect([...new Set(names.map((key) => key.replace(/^R\d+ |\[.*/g, "")))]).toEqual(
    expect.arrayContaining(["currentTerm", "votedFor", "log", "commitIndex", "nextIndex"]),
  );
  // Other seeds need not reach every kind of step.
  const kinds = [
    /ran out.* write/,
    /Rejected R\d+'s message from term/,
    /messages leave/,
    /has lost/,
    /times out early/,
  ];
  expect(kinds.filter((kind) => !FIRST_SEED && !texts.some((text) => kind.test(text)))).toEqual([]);
});

test("a step over ticks gives a timeout as the cause of the new term, before its own event", ({
  lab,
}) => {
  lab.open("first-election");
  lab.controller.steps.forwards("no_tick");
  const timeout = say(decisions.election_start_in_full, { term: 1 });
  expect(lab.controller.state.status).toContain(
    `R2: ${timeout} currentTerm 0 → 1, votedFor none → R2. R2's disk`,
  );
});

/** Chooses the item with this label, as a click in the subject's menu does. Returns the status. */
function click(lab: Laboratory, subject: Subject, label: string): string {
  lab.drawFrame();
  const { controller } = lab;
  const menu = controller.frame && menuFor(subject, controller.frame, controller.state);
  const item = menu?.items.find((it) => it.label === label);
  expect(item, label).toBeDefined();
  choose(item as MenuItem, subject, controller);
  lab.drawFrame();
  return controller.state.status;
}

function messageTo(lab: Laboratory, replica: number, kind: MessageKind): Subject {
  const all = readMessages(lab.simulation.messages(), Infinity);
  return { kind: "message", id: all.find((it) => it.to === replica && it.kind === kind)?.id ?? 0 };
}

const R1: Subject = { kind: "replica", id: 1 };

function changedIn({ controller }: Laboratory): string[] {
  return menuVariables(R1, controller.state).flatMap(({ name, follower, old, value }) =>
    old === undefined || follower ? [] : `${name} ${old} → ${value}`,
  );
}

test("“Deliver now” gives the decision and marks the changes, and so does a later step over it", ({
  lab,
}) => {
  lab.open("refused-vote", 571_000);
  const text = click(lab, messageTo(lab, 1, "request_vote"), "Deliver now");
  expect(text).toMatch(/^R1: No vote for R2.* currentTerm 2 → 3/);
  expect(changedIn(lab)).toContain("currentTerm 2 → 3");
  lab.controller.steps.back();
  lab.awaitSeek();
  lab.controller.steps.forwards("event");
  expect(lab.controller.state.status).toBe(text);
});

test("a crash names the lost variables, and marks them", ({ lab }) => {
  const lost = (names: string) => say(words.variables_lost, { replica: "R1", names });
  const ofLeader = lost("commitIndex, lastApplied, nextIndex[] and matchIndex[]");
  lab.open("log-repair", 545_000);
  expect(click(lab, R1, "Crash")).toBe(`R1 crashes. ${ofLeader}`);
  expect(changedIn(lab)).toEqual(["commitIndex 3 → none", "lastApplied 3 → none"]);
  expect(click(lab, R1, "Restart")).toMatch(/^R1 restarts\. R1: commitIndex none → 0/);
  lab.open("log-repair", 545_000);
  expect(click(lab, R1, "Crash and restart")).toContain(
    `R1 crashes. R1 restarts. ${ofLeader} R1: commitIndex 3 → 0`,
  );
});

test("“Heal all links” is told alike from its key and from a replica's menu", ({ lab }) => {
  const healed = actionText({ heal_all: {} });
  lab.open("log-repair", 400_000);
  COMMANDS.healAll.run(lab.controller);
  expect(lab.controller.state.status).toBe(healed);
  lab.open("log-repair", 400_000);
  expect(click(lab, R1, COMMANDS.healAll.label())).toBe(healed);
});

test("an action is no step while the run plays, while the narrator is on, or in a lesson", ({
  lab,
}) => {
  const { controller } = lab;
  for (const prepare of [
    () => controller.play(),
    () => Object.assign(controller.pace, { speed: 0.1 }),
    () => controller.set({ room: undefined }),
  ]) {
    controller.pace.speed = 1;
    lab.open("log-repair", 545_000);
    prepare();
    expect(click(lab, R1, "Crash"), String(prepare)).toBe("");
  }
});

test("an action in the past is told as a step, and still says where the old future is", ({
  lab,
}) => {
  lab.controller.set({ hasExplain: true });
  lab.open("log-repair", 600_000);
  click(lab, R1, "Freeze");
  lab.goTo(545_000);
  expect(click(lab, R1, "Crash")).toMatch(new RegExp(`^R1 crashes.* ${words.new_branch}$`));
});

function answerTo(lab: Laboratory, question: Question): string {
  return worded(lab.simulation.explain(question)?.answer ?? "");
}

function rejection(replica: string): string {
  return `${replica}: ${say(decisions.old_rejected_in_full, { from: "R1", term: 1, current: 2 })}`;
}

for (const rules of [[], [{ name: "accepts-older-term", replica: 2 }]]) {
  test(`with ${rules.length} changed rules, a step and “Why?” agree on an old leader's heartbeat`, ({
    lab,
  }) => {
    const actions = [{ at_us: 1_000, do: { time_out: { replica: 1 } } }];
    lab.open({ replicas: 3, seed: 1, actions, rules }, 100_000);
    while (!readMessages(lab.simulation.messages(), 9).some(({ kind }) => kind === "heartbeat")) {
      lab.controller.steps.forwards("event");
    }
    const [old, other] = [messageTo(lab, 2, "heartbeat"), messageTo(lab, 3, "heartbeat")];
    const question = { message: { message: "id" in old ? old.id : 0 } };
    for (const replica of [2, 3]) {
      lab.apply({ time_out: { replica } });
    }
    // A delivery by hand passes a cut.
    lab.apply({ cut: { from: 1, to: 3 } });
    expect(click(lab, other, "Deliver now")).toContain(rejection("R3"));

    const rejects = rules.length === 0;
    const foretold = answerTo(lab, question);
    expect(foretold).toContain(rejects ? "would reject it" : "would not reject it");
    expect(click(lab, old, "Deliver now").includes(rejection("R2"))).toBe(rejects);
    const receipt = happeningsOf(lab.simulation)
      .get(lab.simulation.events)
      ?.find(({ what }) => "received" in what);
    expect(receipt && happeningText(receipt).includes("rejects it")).toBe(rejects);
    expect(answerTo(lab, question)).toContain(rejects ? "rejected it" : "received it");
  });
}

test("an old message that a changed rule lets through is still rejected for its log", ({ lab }) => {
  const actions = [
    { at_us: 0, do: { crash: { replica: 2 } } },
    { at_us: 1_000, do: { time_out: { replica: 1 } } },
    { at_us: 80_000, do: { time_out: { replica: 3 } } },
    { at_us: 150_000, do: { restart: { replica: 2 } } },
  ];
  lab.open({ replicas: 3, seed: 1, actions, rules: ["accepts-older-term"] }, 150_000);
  const probe = () => readMessages(lab.simulation.messages(), Infinity).find(({ to }) => to === 2);
  for (let count = 0; count < 1000 && !probe(); count += 1) {
    lab.controller.steps.forwards("event");
  }
  const id = probe()?.id ?? 0;
  for (let term = 1; term <= 3; term += 1) {
    lab.apply({ time_out: { replica: 2 } });
  }
  const step = click(lab, { kind: "message", id }, "Deliver now");
  expect(step).toMatch(/by a changed rule.*Rejected R3's entries/);
  // “Why?” finds an arrived message only in a trace.
  happeningsOf(lab.simulation);
  expect(answerTo(lab, { message: { message: id } })).toMatch(/a changed rule let.*rejected it/);
});

test("an old leader's snapshot is rejected, even where a changed rule accepts old entries", ({
  lab,
}) => {
  const actions = [
    { at_us: 0, do: { crash: { replica: 2 } } },
    { at_us: 1_000, do: { time_out: { replica: 1 } } },
    { at_us: 60_000, do: { take_snapshot: { replica: 1 } } },
    { at_us: 70_000, do: { restart: { replica: 2 } } },
  ];
  const settings = { rules: ["accepts-older-term"], snapshots: { retain_entries: 0 } };
  lab.open({ replicas: 3, seed: 1, actions, ...settings }, 70_000);
  const snapshot = () =>
    readMessages(lab.simulation.messages(), Infinity).find((it) => it.kind === "install_snapshot");
  for (let count = 0; count < 1000 && !snapshot(); count += 1) {
    lab.controller.steps.forwards("event");
  }
  const id = snapshot()?.id ?? 0;
  // R2 has not heard of term 1, so it takes two timeouts to pass it.
  lab.apply({ time_out: { replica: 2 } });
  lab.apply({ time_out: { replica: 2 } });
  expect(answerTo(lab, { message: { message: id } })).toContain("would reject it");
  expect(click(lab, { kind: "message", id }, "Deliver now")).toContain(rejection("R2"));
});

/** Steps by single events, and returns the texts of those that changed a variable or made a decision. */
function textsUntil(lab: Laboratory, us: number): string[] {
  const texts = [];
  while (lab.simulation.nowUs < us) {
    lab.controller.steps.forwards("event");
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
    const last = () =>
      lab.simulation.replica(1, 0).decisions.findLast((it) => "vote" in it.decision)?.decision;
    const before = JSON.stringify(last());
    while (JSON.stringify(last()) === before) {
      lab.controller.steps.forwards("event");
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
