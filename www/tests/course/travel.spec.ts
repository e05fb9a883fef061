/** Every kind of run survives every way out and back. A way changes only what it names, or else it says why it can't. */
import score from "../../../src/text/en/score.json" with { type: "json" };
import settings from "../../../src/text/en/settings.json" with { type: "json" };
import status from "../../../src/text/en/status.json" with { type: "json" };
import type { Action, Recording } from "../../pkg/raftarium.js";
import { CONTROLS, partsIn } from "../../src/app/element/options.js";
import { say } from "../../src/base/text/say.js";
import { snippet } from "../../src/base/text/snippets.js";
import { gradedScenario } from "../../src/base/wasm/load.js";
import { revise } from "../../src/cluster/captions/revise.js";
import { Work } from "../../src/cluster/captions/work.js";
import { restart, withShownSettings } from "../../src/cluster/panels/settings/restart.js";
import { basisOf, fileOf, freshDraft } from "../../src/features/guide/exercise/draft.js";
import { COMMANDS } from "../../src/model/commands.js";
import { expect } from "../cluster.js";
import { measureWithoutCanvas } from "../element/reviser.js";
import { test } from "../site/downloaded.js";
import { SHORT } from "./pinned.js";
import { SITE, Traveller } from "./traveller.js";

measureWithoutCanvas();

const CRASH: Action = { crash: { replica: 2 } };
const ownTest = (file: object = SHORT) => gradedScenario(JSON.stringify(file), "Mine");

async function at(us: number, ...opened: Parameters<typeof Traveller.at>): Promise<Traveller> {
  const traveller = await Traveller.at(...opened);
  traveller.seekTo(us);
  return traveller;
}

/** Acts, and goes on for a while. */
function acted(traveller: Traveller, action = CRASH): Traveller {
  traveller.apply(action);
  traveller.seekTo(traveller.run.now.at_us + 400_000);
  return traveller;
}

function exerciseOf(traveller: Traveller): string {
  const basis = basisOf(traveller.simulation.recording(), traveller.run.now.at_us);
  return fileOf(basis, freshDraft(basis));
}

/** Each kind is in the middle of its run. */
const KINDS: Record<string, () => Promise<Traveller>> = {
  "a timed run": async () => acted(await at(1_000_000, { title: "Mine", seed: 4 })),
  "a captioned run": () => at(700_000, "failover"),
  "a run by hand": async () =>
    acted(await Traveller.at({ by_hand: true, seed: 4 }), { time_out: { replica: 1 } }),
  "an exercise": async () => {
    using teacher = acted(await at(1_000_000, { title: "Mine", seed: 4 }));
    return await at(1_200_000, exerciseOf(teacher));
  },
  // Its actions do not fit into a link.
  "a built-in test": () => at(16_000_000, "advanced-all"),
  "an own test": () => at(6_000_000, ownTest(), 4),
  "a test in which the reader has acted": async () => acted(await at(5_100_000, ownTest(), 4)),
};

const WAYS: Record<string, (from: Traveller) => Promise<void>> = {
  async "the address"(from) {
    using to = await Traveller.at(from.controller.sharing.source() ?? "");
    expect(from.controller.sharing.address()?.whole).toBe(true);
    expect(to.seen).toEqual(from.seen);
  },
  async "a link"(from) {
    from.controller.selection.showTab("events");
    await from.controller.sharing.copyLink();
    expect(from.controller.state.status).toBe(status.link_copied);
    using to = await Traveller.at(from.carried ?? "");
    expect(to.seen).toEqual(from.seen);
    expect(to.controller.sharing.view).toEqual(from.controller.sharing.view);
  },
  async "a file"(from) {
    from.controller.sharing.save();
    using to = await Traveller.at(from.carried ?? "");
    expect(to.seen).toEqual(from.seen);
  },
  async "“Embed” at this moment"(from) {
    using to = await Traveller.embedded(from.embeddings.atMoment());
    expect(to.seen).toEqual(from.seen);
  },
  async "“Embed” from its start"(from) {
    using to = await Traveller.embedded(from.embeddings.fromStart());
    expect(to.run.now.events).toBe(0);
    to.seekTo(from.run.now.at_us);
    expect(to.seen).toEqual(from.seen);
  },
  async "a pasted tag"(from) {
    using to = await Traveller.at("{}");
    const code = snippet("jupyter", from.embeddings.atMoment());
    expect(await revise(to.controller, code)).toMatchObject({ isOpen: true });
    await to.arrive();
    expect(to.seen).toEqual(from.seen);
  },
  async "“Embed” with own captions"(from) {
    const embedding = from.embeddings.withCaptions(Work.of(from.controller).draftFor(from.run));
    expect(from.embeddings.hasTest).toBe(from.kind.hasScore);
    if (embedding.isTooLarge) {
      expect(from.kind.title).toBe("advanced-all");
      return;
    }
    using to = await Traveller.embedded(embedding);
    to.seekTo(from.run.now.at_us);
    const { by_hand, digest } = from.seen;
    expect(to.seen).toMatchObject({ by_hand, digest, test: undefined, hasScore: false });
  },
  async "“Make an exercise”"(from) {
    const file = exerciseOf(from);
    const { recording, steps } = JSON.parse(file);
    expect(file).not.toMatch(/"(by_)?test"/);
    using to = await Traveller.at(file);
    expect([to.kind.by_hand, to.kind.hasScore]).toEqual([from.kind.by_hand, false]);
    // The exercise begins before the teacher's action, with all that a test has done until then.
    const { interventions = [] } = from.simulation.recording();
    const made = interventions.filter((it) => it.by_test && it.at_us <= steps[0].at_us);
    expect(recording.interventions).toEqual(made.map(({ by_test, ...action }) => action));
    expect(made.length > 0).toBe(from.kind.hasScore);
  },
  async "a saved scenario"(from) {
    from.controller.sharing.saveScenario();
    const said = from.controller.state.status;
    if (from.kind.hasScore) {
      // Each of these tests has had a redirect.
      expect([said, from.carried]).toEqual([status.no_timed_test, undefined]);
      return;
    }
    using to = await at(from.run.now.at_us, from.carried ?? "");
    const { by_hand, digest } = from.seen;
    expect(to.seen).toMatchObject({ by_hand, digest, test: undefined, hasScore: false });
  },
  async "an action and “Undo”"(from) {
    const before = from.seen;
    from.apply({ request: { operation: { get: { key: "x" } } } });
    expect(from.seen.score).toBeUndefined();
    from.controller.undo();
    from.awaitSeek();
    expect(from.seen).toEqual(before);
  },
  async "“Start again”"(from) {
    using linked = await Traveller.at(from.controller.sharing.source() ?? "");
    for (const traveller of [from, linked]) {
      const { kind } = traveller;
      COMMANDS.restart.run(traveller.controller);
      await traveller.arrive();
      expect(traveller.seen).toMatchObject({ ...kind, now: { events: 0 }, readersActions: 0 });
      expect(traveller.seen.score !== undefined).toBe(kind.hasScore);
    }
  },
  async "a new seed"(from) {
    from.controller.sharing.save();
    using saved = await Traveller.at(from.carried ?? "");
    for (const traveller of [from, saved]) {
      const { kind } = traveller;
      traveller.controller.openWithSeed(5);
      await traveller.arrive();
      expect(traveller.seen).toMatchObject({ ...kind, seed: 5, readersActions: 0 });
      expect(traveller.seen.score !== undefined).toBe(kind.hasScore);
    }
  },
  async "new settings"(from) {
    const { kind } = from;
    const messages = from.controller.state.opening?.graded?.final_totals.total_msgs ?? 0;
    const scenario = withShownSettings(from.run, from.view);
    const timing = { ...scenario.timing, heartbeat_ticks: 3 };
    expect(restart(from.controller, { ...scenario, timing })?.()).toBeUndefined();
    await from.arrive();
    expect(from.seen).toMatchObject({ ...kind, story: "", readersActions: 0 });
    expect(from.view.timing.heartbeat_ticks).toBe(3);
    expect((from.seen.score?.total_msgs ?? 0) > messages).toBe(kind.hasScore);
  },
};

for (const [kind, open] of Object.entries(KINDS)) {
  for (const [way, travel] of Object.entries(WAYS)) {
    test(`${kind} survives ${way}`, async ({ lab: _ }) => {
      using from = await open();
      await travel(from);
      expect(from.controller.state.failure).toBeUndefined();
    });
  }
}

test("a built-in test has a short link and the manual's tag, with a seed only if it needs one", async ({
  lab: _,
}) => {
  for (const seed of [1, 7]) {
    using from = await at(6_000_000, "simple-reads", seed);
    await from.controller.sharing.copyLink();
    const { events } = from.run.now;
    expect(from.carried).toContain(`${SITE}#course.simple-reads.${seed}.${events}-6000000`);
    const embedding = from.embeddings.fromStart();
    const attributes = `parts="ring logs score narration" paused`;
    expect(snippet("reveal", embedding)).toContain(
      `<raft-cluster scenario="simple-reads"${seed === 1 ? "" : ' seed="7"'} ${attributes}>`,
    );
    using author = await Traveller.at("{}");
    const code = snippet("jupyter", embedding);
    expect(await revise(author.controller, code)).toMatchObject({ isOpen: true });
    expect(author.kind).toEqual(from.kind);
    expect(snippet("jupyter", author.embeddings.fromStart())).toBe(code);
  }
});

test("a graded run that is too long for a link gets none, and its file is offered", async ({
  lab: _,
}) => {
  // These 3,058 actions fit only without their digests.
  using shorter = acted(await at(36_000_000, "crash-leader"), { heal_all: {} });
  expect(shorter.controller.sharing.address()?.whole).toBe(true);

  using from = acted(await at(36_000_000, "advanced-all"), { heal_all: {} });
  await from.controller.sharing.copyLink();
  expect([from.carried, from.controller.state.statusLine?.kind]).toEqual([undefined, "no_link"]);
  using to = await Traveller.at(from.controller.sharing.source() ?? "");
  expect(to.seen).toEqual(from.seen);
});

test("“Undo” stops at the test's actions, also after the test's end and in a link of one branch", async ({
  lab: _,
}) => {
  for (const us of [5_100_000, 9_500_000]) {
    using from = await at(us, ownTest());
    const graded = from.seen;
    acted(acted(from), { restart: { replica: 2 } });
    using linked = await Traveller.embedded(from.embeddings.fromStart());
    for (const traveller of [from, linked]) {
      const { controller } = traveller;
      for (const isEnabled of [true, true, false]) {
        expect(COMMANDS.undo.enabled(controller.state)).toBe(isEnabled);
        controller.undo();
        traveller.awaitSeek();
        // The run's list of actions follows after a pause.
        traveller.drawFrame(60_000);
      }
      expect(controller.state.status).toBe(status.tests_action);
      expect(traveller.seen).toEqual(graded);
    }
  }
});

test("a run whose marked actions are not its test's plays without a score, and says so", async ({
  lab: _,
}) => {
  using from = await at(4_000_000, ownTest());
  const saved = from.simulation.tree();
  const withTest = (fields: object) => ({
    scenario: { ...saved.scenario, test: JSON.stringify({ ...SHORT, ...fields }) },
  });
  const changes: [Partial<Recording>, string][] = [
    [{ interventions: saved.interventions?.slice(0, -2) ?? [], digests: [] }, score.no_score],
    [withTest({ replicas: 5 }), say(score.not_graded, { reason: "replicas: " })],
    [withTest({ lifetime: 1 }), say(score.not_graded, { reason: "test.lifetime: " })],
  ];
  for (const [change, remark] of changes) {
    using to = await Traveller.at({ ...saved, ...change });
    expect(to.seen).toMatchObject({ digest: from.digest, test: undefined, hasScore: false });
    expect(to.controller.state.status).toContain(remark);
  }
});

test("a graded run without a redirect can be saved as a scenario, and leaves its score behind", async ({
  lab: _,
}) => {
  const kill = { type: "kill_non_leader", time: 1 };
  using from = await at(6_000_000, ownTest({ ...SHORT, requests: 0, events: [kill] }));
  from.controller.sharing.saveScenario();
  expect(from.controller.state.status).toContain(status.score_stays);
  using to = await at(6_000_000, from.carried ?? "");
  expect(to.seen).toMatchObject({ digest: from.digest, test: undefined, hasScore: false });
});

test("a pasted test that is abandoned during its grading replaces no run", async ({ lab: _ }) => {
  using author = await Traveller.at("{}");
  const { run } = author;
  const reading = new AbortController();
  const outcome = revise(author.controller, "player.html?scenario=crash-leader", reading.signal);
  reading.abort();
  expect(await outcome).toMatchObject({ isOpen: false });
  expect(author.run === run).toBe(true);
});

test("only a score or a missing action needs the grading, and its result is reused", async ({
  lab: _,
}) => {
  using from = await at(4_000_000, ownTest());
  const link = from.controller.sharing.source() ?? "";
  using plain = await Traveller.at(link, undefined, "absent");
  expect(plain.seen).toMatchObject({ digest: from.digest, hasScore: false });
  using named = await Traveller.at("simple-reads", undefined, "absent");
  expect(named.run.openedActions.length).toBeGreaterThan(100);
  using raw = await Traveller.at(JSON.stringify(SHORT));
  expect([raw.kind.test, raw.run.scenario.actions.length]).toEqual([undefined, SHORT.requests]);

  from.open("failover");
  from.controller.open(link);
  expect([from.controller.wanted.isPending, from.kind.hasScore]).toEqual([false, true]);
});

test("a long grading shows its progress until its run opens", async ({ lab: _ }) => {
  using from = await Traveller.at("{}");
  const said = new Set<string>();
  from.controller.observe({ stateChanged: (_before, { status }) => void said.add(status) });
  from.controller.open(ownTest({ lifetime: 300, replicas: 5, requests: 5000 }));
  await from.arrive();
  const steps = [0, 20, 40, 60, 80].map((it) => say(score.grading, { title: "Mine", percent: it }));
  expect(steps.filter((step) => said.has(step)).length).toBeGreaterThan(1);
  expect(steps).not.toContain(from.controller.state.status);
});

test("new settings ignore the clients that a test has added, and name a field that it can't run with", async ({
  lab: _,
}) => {
  // Without a majority, more requests wait than the test has clients.
  const kill = { type: "kill_non_leader", time: 1 };
  using from = await at(8_900_000, ownTest({ ...SHORT, requests: 60, events: [kill, kill] }));
  expect(from.view.workload.clients).toBeGreaterThan(from.run.scenario.workload.clients);
  const scenario = withShownSettings(from.run, from.view);
  const refused = (field: string) => say(settings.test_refuses, { field });
  expect(restart(from.controller, { ...scenario, replicas: 5 })?.()).toBe(
    refused(settings.replicas),
  );
  from.apply({ set_workload: { workload: { ...from.view.workload, operations_per_second: 5 } } });
  expect(restart(from.controller, withShownSettings(from.run, from.view))?.()).toBe(
    refused(settings.workload),
  );
  expect(restart(from.controller, scenario)).toBeUndefined();
});

test("a run brings its parts at every level, unless the author has chosen some", async ({
  lab: _,
}) => {
  for (const level of CONTROLS) {
    expect([...partsIn(null, level)]).toEqual(expect.arrayContaining(["network", "score"]));
    expect([...partsIn("ring logs", level)]).toEqual(["ring", "logs"]);
  }
  const scenario = JSON.stringify({ by_hand: true, story: [{ at_us: 0, say: "Your turn." }] });
  using author = await Traveller.at("{}");
  revise(author.controller, `player.html?${new URLSearchParams({ scenario, level: "steps" })}`);
  const draft = Work.of(author.controller).draftFor(author.run);
  expect(author.embeddings.withCaptions(draft).attributes?.parts).toContain("network");
});
