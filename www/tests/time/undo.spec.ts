/** “Undo” takes back one press of the user, on a branch of its own. */
import { choose, menuFor } from "../../src/cluster/stage/menu-items.js";
import { COMMANDS } from "../../src/model/commands.js";
import { perform } from "../../src/model/demonstrations.js";
import { captionsAt } from "../../src/model/state/captions.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";

test("an undone crash does not happen again, also after a reload, and its branch stays", ({
  lab,
}) => {
  const leader = lab.elect();
  const { source } = lab.controller;
  const before = [lab.view.now_us, lab.simulation.digest()];
  expect(COMMANDS.undo.enabled(lab.controller.state)).toBe(false);
  lab.apply({ crash: { replica: leader } });
  lab.playUntil(() => lab.view.now_us > 1_000_000);
  lab.controller.play();
  lab.controller.undo();
  lab.drawFrame();
  expect([lab.view.now_us, lab.simulation.digest()]).toEqual(before);
  expect(lab.controller.state).toMatchObject({
    playing: false,
    source,
    statusLine: { kind: "undone" },
  });
  lab.reload();
  lab.playUntil(() => lab.view.now_us > 2_000_000);
  expect(lab.view.leader).toBe(leader);
  expect(lab.simulation.branches().branches.map(({ interventions }) => interventions)).toEqual([
    1, 0,
  ]);
});

test("each undo takes back one click, however many actions that click made", ({ lab }) => {
  const leader = lab.elect();
  const clicks = [
    () => lab.submit({ put: { key: "x", value: "1" } }),
    () => lab.controller.requests.putHere(leader),
    () => lab.apply({ crash: { replica: 4 } }),
    () => lab.apply({ crash: { replica: 5 } }),
  ];
  // Each round keeps its actions on a branch, and only one branch is empty.
  for (const branches of [2, 3, 4]) {
    const digests = clicks.map((click) => {
      const before = lab.simulation.digest();
      click();
      lab.drawFrame();
      return before;
    });
    for (const digest of [...digests.toReversed(), digests[0]]) {
      lab.controller.undo();
      lab.drawFrame();
      expect(lab.simulation.digest()).toBe(digest);
    }
    expect(lab.simulation.branches().branches).toHaveLength(branches);
  }
});

function crashAndRestart({ controller }: Laboratory, id: number): void {
  const subject = { kind: "replica", id } as const;
  const menu = controller.frame && menuFor(subject, controller.frame, controller.state);
  const item = menu?.items.find((item) => "name" in item && item.name === "reboot");
  expect(item).toBeDefined();
  if (item) {
    choose(item, subject, controller);
  }
}

for (const reloads of [false, true]) {
  test(`presses at one instant are undone one by one${reloads ? " after a reload" : ""}`, ({
    lab,
  }) => {
    const leader = lab.elect();
    const presses = [
      () => crashAndRestart(lab, leader),
      () => lab.controller.attempt({ crash: { replica: 1 } }),
      () => lab.controller.attempt({ restart: { replica: 1 } }),
      () => lab.controller.attempt({ crash: { replica: 1 } }),
      () => lab.controller.attempt({ pause: { replica: 3 } }),
      () => perform("repair", lab.controller),
    ];
    const digests = presses.map((press) => {
      const { digest } = lab;
      press();
      lab.controller.pause();
      lab.drawFrame();
      return digest;
    });
    if (reloads) {
      lab.reload();
    }
    for (const digest of digests.toReversed()) {
      lab.controller.undo();
      lab.drawFrame();
      expect(lab.digest).toBe(digest);
    }
    expect(lab.controller.state.status).toMatch(/crashes.*restarts/);
  });
}

test("a put is told as a step, and a refused one records nothing", ({ lab }) => {
  const leader = lab.elect();
  const tooLong = "1".repeat(4097);
  const form = lab.form(() => tooLong);
  lab.submit({ put: { key: "x", value: tooLong } });
  form.putHere(leader);
  expect(lab.simulation.recording().interventions).toEqual([]);

  lab.submit({ put: { key: "x", value: "1" } });
  expect(lab.controller.state.statusLine?.kind).toBe("step_forwards");
  // The value is too long for a further client too.
  form.putHere(leader);
  expect(lab.simulation.recording().interventions).toHaveLength(1);
});

test("a refused put is no news to the narrator, who still offers a link's start", ({ lab }) => {
  lab.apply({ crash: { replica: lab.elect() } });
  lab.reload();
  lab.submit({ put: { key: "k".repeat(300), value: "1" } });
  expect(lab.controller.state.hasUnseenStart).toBe(true);
  lab.submit({ put: { key: "x", value: "1" } });
  expect(lab.controller.state.hasUnseenStart).toBe(false);
});

test("an undo replays about as many events as a step back, and keeps the side panel's tab", ({
  lab,
}) => {
  const { controller } = lab;
  const eventsReplayedBy = (press: () => void) => {
    const { simulation } = lab;
    const before = simulation.replayed;
    press();
    lab.awaitSeek();
    return lab.simulation.replayed - (lab.simulation === simulation ? before : 0);
  };
  lab.goTo(120_000_000);
  lab.awaitSeek();
  controller.selection.askWhyNow();
  lab.submit({ put: { key: "x", value: "1" } });
  const stepBack = eventsReplayedBy(() => controller.steps.back());
  controller.steps.forwards("event");
  const undo = eventsReplayedBy(() => controller.undo());
  expect(lab.simulation.recording().interventions).toEqual([]);
  expect(lab.view.events).toBeGreaterThan(20 * stepBack);
  expect(undo).toBeLessThanOrEqual(stepBack);
  expect(controller.state.tab).toBe("inspect");
});

test("an undo revives no captions", ({ lab }) => {
  lab.open(JSON.stringify({ seed: 1, story: [{ say: "All run.", at_us: 900_000 }] }), 500_000);
  lab.apply({ crash: { replica: 3 } });
  lab.apply({ crash: { replica: 1 } });
  lab.controller.undo();
  lab.goTo(900_001);
  expect(lab.controller.state.line?.text).not.toBe("All run.");
});

test("an undo takes only the last action, also after a rewind in a reopened run", ({ lab }) => {
  for (const replica of [1, 3, 4]) {
    lab.goTo(replica * 100_000);
    lab.apply({ crash: { replica } });
  }
  lab.goTo(200_000);
  lab.reload();
  lab.controller.undo();
  expect(lab.controller.state.status).toContain("R4");
  expect(lab.simulation.recording().interventions).toHaveLength(2);
});

test("an author's captions end where the reader has undone the author's action", ({ lab }) => {
  const { controller } = lab;
  lab.open(
    { seed: 1, story: [{ say: "Watch." }, { say: "R1 crashes.", at_us: 500_000 }] },
    500_000,
  );
  lab.apply({ crash: { replica: 1 } });
  lab.open(lab.simulation.recording(), 600_000);
  const counts = () => [0, Infinity].map((events) => captionsAt(controller.state, events).length);
  expect(counts()).toEqual([2, 2]);
  controller.undo();
  lab.drawFrame();
  expect(counts()).toEqual([2, 0]);
  lab.apply({ crash: { replica: 2 } });
  expect(counts()).toEqual([2, 0]);
});
