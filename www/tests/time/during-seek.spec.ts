/** A press during a seek acts on the seek's target, and not on the moment that the seek is passing. */
import words from "../../../src/text/en/status.json" with { type: "json" };
import { COMMANDS } from "../../src/model/commands.js";
import { perform } from "../../src/model/demonstrations.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";

const PUT = { put: { key: "x", value: "1" } };
const CRASH = { crash: { replica: 1 } };

/** Makes four puts, two seconds apart, and opens their link on a slow computer. The link's seek is then in progress. */
function openLongRun(lab: Laboratory): void {
  lab.open(JSON.stringify({ seed: 1 }));
  for (const seconds of [2, 4, 6, 8]) {
    lab.goTo(seconds * 1_000_000);
    lab.submit(PUT);
  }
  lab.goTo(9_000_000);
  lab.slowDown();
  lab.reload();
  expect(lab.controller.state.seeking).toBeDefined();
}

const puts = (lab: Laboratory) =>
  lab.simulation.recording().interventions?.filter(({ action }) => "request" in action);

test("a quick second undo takes back one more action, and says so", ({ lab }) => {
  openLongRun(lab);
  lab.awaitSeek();
  // From the start, the first undo has a long way to go.
  lab.controller.goTo(0);
  lab.awaitSeek();
  lab.controller.undo();
  expect(lab.controller.state.seeking).toBeDefined();
  lab.controller.undo();
  lab.awaitSeek();
  expect(puts(lab)).toHaveLength(2);
  expect(lab.view.now_us).toBe(6_000_000);
  expect(lab.controller.state.statusLine?.kind).toBe("undone");
});

test("an undo during a seek that is too long to wait for is refused", ({ lab }) => {
  openLongRun(lab);
  lab.awaitSeek();
  lab.controller.time.seek({ to: { time_us: 36_000_000_000 } });
  lab.controller.undo();
  expect(puts(lab)).toHaveLength(4);
  expect(lab.controller.state.seeking).toBeDefined();
  expect(lab.controller.state.statusLine?.kind).toBe("message");
});

test("a script's calls in `raft-ready` act at the moment of a link or a file", ({ lab }) => {
  const { controller } = lab;
  openLongRun(lab);
  lab.awaitSeek();
  const sources = [lab.simulation.link({}).fragment ?? "", lab.simulation.tree()];
  controller.send = (name) => {
    if (name === "raft-ready") {
      void controller.ask(PUT, undefined, "host").catch(() => undefined);
    }
  };
  for (const source of sources) {
    controller.play();
    controller.open(source, undefined, "host");
    expect(puts(lab)?.map(({ at_us }) => at_us / 1e6)).toEqual([2, 4, 6, 8, 9]);
    expect(controller.playing).toBe(true);
  }
});

const COMMAND_NAMES = [
  "stepForward",
  "stepBack",
  "step",
  "stepOverTicks",
  "eventBack",
  "previousMark",
  "nextMark",
  "copyLink",
  "healAll",
] as const;
const PRESSES: Record<string, (lab: Laboratory) => unknown> = {
  ...Object.fromEntries(
    COMMAND_NAMES.map((name) => [name, (lab: Laboratory) => COMMANDS[name].run(lab.controller)]),
  ),
  put: (lab) => lab.submit(PUT),
  "a script's put": (lab) => void lab.controller.ask(PUT, undefined, "host").catch(() => undefined),
  "a script's apply": (lab) => lab.controller.actions.apply(CRASH, "host"),
  "a script's attempt": (lab) => lab.controller.attempt(CRASH, "host"),
  "the simulation's apply": (lab) => lab.simulation.apply(CRASH),
  putHere: (lab) => lab.controller.requests.putHere(1),
  rename: (lab) => lab.controller.time.rename(0, "mine"),
  save: (lab) => lab.controller.sharing.save(),
  saveScenario: (lab) => lab.controller.sharing.saveScenario(),
  demonstration: (lab) => perform("back", lab.controller),
};

test("no press and no script acts during a seek that is too long to wait for", async ({ lab }) => {
  const { controller } = lab;
  openLongRun(lab);
  lab.awaitSeek();
  controller.attempt({ set_network: { quality: lab.view.network } });
  const actions = lab.simulation.recording().interventions;
  const presses: typeof PRESSES = {
    ...PRESSES,
    getHere: () => controller.requests.getHere(1),
    attempt: () => controller.attempt(CRASH),
  };
  controller.time.seek({ to: { time_us: 36_000_000_000 } });
  const refusal = { name: "SimulationError", code: "refused", message: words.still_replaying };
  await expect(controller.ask(PUT, undefined, "host")).rejects.toMatchObject(refusal);
  expect(controller.attempt(CRASH, "host")).toBe(false);
  for (const [name, press] of Object.entries(presses)) {
    controller.say("");
    if (name.endsWith("apply")) {
      expect(() => press(lab), name).toThrow(words.still_replaying);
    } else {
      await press(lab);
    }
    expect(controller.state.seeking, name).toBeDefined();
    expect(controller.state.status, name).toBe(words.still_replaying);
    expect(lab.simulation.recording().interventions, name).toEqual(actions);
  }
});

for (const [name, press] of Object.entries(PRESSES)) {
  test(`“${name}” has the same result during a seek as after it`, async ({ lab }) => {
    openLongRun(lab);
    lab.awaitSeek();
    const link = lab.simulation.link({ paused: true }).fragment ?? "";
    const results = [];
    for (const waits of [true, false]) {
      const written: string[] = [];
      lab.controller.set({ linkBase: "" });
      lab.controller.platform.copy = async (text) => written.push(text) > 0;
      lab.controller.platform.download = (_name, _type, text) => `${written.push(`${text}`)}`;
      lab.controller.open(link);
      lab.controller.time.markKind = "message";
      if (waits) {
        lab.awaitSeek();
      }
      await press(lab);
      lab.awaitSeek();
      results.push({ events: lab.view.events, digest: lab.digest, written });
    }
    expect(results[1]).toEqual(results[0]);
  });
}
