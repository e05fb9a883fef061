/** Runs by hand, in which the reader delivers each message. */

import { type Action, checkFigure, type Offers } from "../../pkg/raftarium.js";
import { branchName } from "../../src/base/text/branches.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { narratedStepsOf, stepsOf, suggestedCaptions } from "../../src/cluster/captions/moments.js";
import { Work } from "../../src/cluster/captions/work.js";
import { RaftSituation } from "../../src/cluster/controls/situation.js";
import { menuFor } from "../../src/cluster/stage/menu-items.js";
import { COMMANDS } from "../../src/model/commands.js";
import { perform } from "../../src/model/demonstrations.js";
import { pictureFor } from "../../src/model/describe/narrator-picture.js";
import { expect } from "../cluster.js";
import { textIn } from "../rendered.js";
import { EVERY_CASE, generator, seeds } from "../wide.js";
import { type Laboratory, test } from "./model.js";
import { ELECT_R1, FIGURE_8, makeMove, PUT_ANSWERED } from "./moves.js";

function begin(lab: Laboratory, source: Parameters<Laboratory["open"]>[0] = "by-hand"): void {
  lab.controller.pace.speed = 0.1;
  lab.controller.open(source);
  lab.drawFrame();
}

/** Makes the moves, and returns the line after each. */
function play(lab: Laboratory, moves: string): string[] {
  return moves.split(" ").map((move) => {
    makeMove(lab.controller, move);
    lab.drawFrame();
    return lineOf(lab);
  });
}

function lineOf(lab: Laboratory): string {
  return (lab.controller.state.line?.text ?? "").replaceAll("\u00a0", " ");
}

function drawnIds({ controller }: Laboratory): number[] {
  const { run, frame } = controller;
  const setting = { parts: undefined, reducedMotion: false };
  const picture = run && frame && pictureFor(controller)(controller, run, frame, setting);
  return picture?.scene.messages.map(({ id }) => id) ?? [];
}

test("a run offers exactly the features whose actions it accepts", ({ lab }) => {
  const actions: Record<keyof Offers, Action> = {
    clocks: { jump_clock: { replica: 1, ticks: 1 } },
    links: { isolate: { replica: 1 } },
    slow_disks: { set_disk: { replica: undefined, disk: {} } },
    workload: { set_workload: { workload: {} } },
    timed_extensions: { set_protocol: { replica: undefined, protocol: { pre_vote: true } } },
  };
  for (const source of ["first-election", "by-hand"]) {
    begin(lab, source);
    for (const [feature, isOffered] of Object.entries(lab.view.offers)) {
      const isAccepted = lab.controller.attempt(actions[feature as keyof Offers]);
      expect([isOffered, isAccepted], feature).toEqual(Array(2).fill(source !== "by-hand"));
    }
  }
});

test("a demonstration that needs clocks or links opens a cluster that has them", ({ lab }) => {
  for (const name of ["crash", "drop", "repair", "back"] as const) {
    begin(lab);
    play(lab, ELECT_R1);
    perform(name, lab.controller);
    expect(lab.controller.run?.offers.clocks, name).toBe(name !== "back");
  }
});

test("the line says what each receiver decided, and why", ({ lab }) => {
  begin(lab);
  expect(lab.controller.playing).toBe(false);
  expect(lineOf(lab)).toContain("Nothing happens by itself");
  const lines = play(lab, `${PUT_ANSWERED} 1x4 t2 2>4 4>2 1>4`);
  expect(lines.slice(0, 3)).toEqual([
    "R1's timer runs out. It starts term 1, votes for itself and asks for votes.",
    "R2 receives RequestVote (term 1) from R1. R2: Voted for R1 in term 1: its log is at least as up to date (§5.4.1).",
    "R2's vote arrives, so R1 has 2 of 3 needed votes.",
  ]);
  expect(lines[6]).toMatch(/R1 appends it to its log, as entry 1\. .* press “Heartbeat”/);
  expect(lines[9]).toContain("R1 cannot commit entry 1: it counts only 2 of 3 needed copies.");
  expect(lines[12]).toBe("R1 answers that x = 1 is saved.");
  expect(lines.at(-1)).toContain(
    "R4 receives heartbeat (term 1) from R1, and rejects it: its term is over",
  );
  expect(lab.answer).toBe("Saved x = 1");
  expect(lab.view.now_us).toBe(lines.length * lab.simulation.moveUs);
});

test("the line explains a redirect, a late entry, and why Figure 8's entry is not committed", ({
  lab,
}) => {
  begin(lab);
  expect(play(lab, "p2 0>2 2>0").at(-1)).toContain("asks again only if you make it time out");
  begin(lab);
  expect(play(lab, `${ELECT_R1} p1 0>1 1>2 2>1`).at(-1)).toContain("R1 sends R2 entries");
  begin(lab);
  expect(play(lab, FIGURE_8)[31]).toContain("cannot commit index 1, though a majority has it");
});

test("“Play” replays the recorded moves with their sentences, and then says whose turn it is", ({
  lab,
}) => {
  begin(lab);
  const lines = play(lab, PUT_ANSWERED);
  const { digest } = lab;
  lab.goTo(0);
  COMMANDS.play.run(lab.controller);
  const replayed = new Set<string>();
  for (let frame = 0; lab.controller.playing && frame < 2000; frame += 1) {
    lab.drawFrame();
    if (lab.view.events > 0) {
      replayed.add(lineOf(lab));
    }
  }
  expect([...replayed]).toEqual([...new Set(lines)]);
  expect(lab.digest).toBe(digest);
  expect(lab.controller.state.status).toContain("it is your turn");

  // A move during a replay ends it.
  lab.goTo(0);
  COMMANDS.play.run(lab.controller);
  lab.drawFrame();
  play(lab, "c4");
  expect(lab.controller.playing).toBe(false);
  expect(lab.controller.state.frame?.nowUs).toBe(lab.view.now_us);
});

test("steps, “Undo”, branches and links go move by move", ({ lab }) => {
  const { controller } = lab;
  begin(lab);
  const lines = play(lab, ELECT_R1);
  controller.undo();
  lab.drawFrame();
  expect(controller.state.status).toBe(
    "Undone: The message “vote granted” from R3 to R1 is delivered.",
  );
  expect([lab.view.now_us, lab.view.leader]).toEqual([40_000, undefined]);

  controller.steps.previous();
  lab.drawFrame();
  expect(lineOf(lab)).toBe(lines[2]);
  controller.steps.next();
  lab.drawFrame();
  expect(lineOf(lab)).toBe(lines[3]);
  controller.steps.next();
  expect(controller.state.status).toContain("it is your turn");

  play(lab, "3x1");
  const { branches, shown } = controller.state.branches ?? {};
  expect(branches?.filter(({ id }) => id === shown).map(branchName)).toEqual([
    "The message “vote granted” from R3 to R1 is dropped",
  ]);
  const [digest, line] = [lab.digest, lineOf(lab)];
  lab.reload();
  lab.awaitSeek();
  expect([lab.digest, lineOf(lab)]).toEqual([digest, line]);
});

test("the picture has the latest move's messages, and the one that the reader points at", ({
  lab,
}) => {
  begin(lab);
  play(lab, "t1");
  const [, second = 0] = drawnIds(lab);
  expect(drawnIds(lab)).toHaveLength(4);
  play(lab, "1>2");
  const [reply] = drawnIds(lab);
  expect(drawnIds(lab)).toHaveLength(1);
  lab.controller.pointAtMessage(second);
  expect(drawnIds(lab)).toEqual([second, reply]);
});

test("with the flaw, Figure 8 breaks leader completeness when R5 wins", ({ lab }) => {
  begin(lab);
  lab.controller.attempt({ break_rule: { flaw: "commits-older-term" } });
  const moves = FIGURE_8.split(" ");
  play(lab, moves.slice(0, -4).join(" "));
  expect(lab.controller.state.failure).toBeUndefined();
  play(lab, "4>5");
  expect(lab.controller.state.failure).toMatch(/leader completeness/i);
  lab.controller.undo();
  lab.drawFrame();
  expect(lab.controller.state.failure).toBeUndefined();
});

test("each move can have a caption, which appears with it", ({ lab }) => {
  begin(lab);
  const lines = play(lab, ELECT_R1);
  const run = lab.controller.session.world();
  const captions = suggestedCaptions(run);
  expect(captions.slice(1).map(({ text }) => text.replaceAll("\u00a0", " "))).toEqual(lines);

  const recording = lab.simulation.recording();
  const own = captions.map((caption, at) => ({ ...caption, text: `Caption ${at}` }));
  const steps = narratedStepsOf(own.toSpliced(2, 1), recording);
  lab.controller.set({ room: { line: "reserved", ends: true } });
  begin(
    lab,
    JSON.stringify({ title: "Mine", recording: { ...recording, shown: undefined }, steps }),
  );
  lab.goTo(0);
  COMMANDS.play.run(lab.controller);
  const seen = new Set([lineOf(lab)]);
  for (let frame = 0; lab.controller.playing && frame < 2000; frame += 1) {
    lab.drawFrame();
    seen.add(lineOf(lab));
  }
  expect([...seen]).toEqual([
    "Caption 0",
    "Caption 1",
    lines[1],
    "Caption 3",
    "Caption 4",
    "Caption 5",
  ]);
  expect(lab.controller.state.hasEnded).toBe(true);
});

test("the scenario's own caption stays at its move in a figure for the guide", ({ lab }) => {
  begin(lab);
  const { rows } = Work.of(lab.controller).draftFor(lab.controller.session.world());
  const steps = stepsOf(rows.filter(({ text, isRemoved }) => text && !isRemoved));
  expect(steps.map(({ at_us }) => at_us)).toEqual([0]);
  const figure = JSON.stringify({ title: "Mine", recording: lab.simulation.recording(), steps });
  expect(checkFigure(figure, 1, true, false)).toEqual([]);
});

for (const seed of seeds(EVERY_CASE ? 3 : 1, 1)) {
  test(`random moves are all told, and no sentence has a number or a promise, with seed ${seed}`, {
    tag: "@wide",
  }, ({ lab }) => {
    const below = generator(seed);
    const { controller } = lab;
    begin(lab);
    for (let move = 0; move < 150; move += 1) {
      const { frame, state } = controller;
      const waiting = readMessages(lab.simulation.messages(), Infinity).slice(-6);
      const message = below(3) > 0 ? waiting[below(6)] : undefined;
      const subject = message
        ? ({ kind: "message", id: message.id } as const)
        : below(6) === 0
          ? ({ kind: "client", id: 1 } as const)
          : ({ kind: "replica", id: 1 + below(5) } as const);
      const items = (frame && menuFor(subject, frame, state)?.items) ?? [];
      expect(items.flatMap(({ refused }) => refused ?? []).join()).not.toContain("by hand");
      const wanted = [
        "deliver",
        "deliver",
        "deliver",
        "duplicate",
        "drop",
        "time_out",
        "heartbeat",
        "wake",
        "crash",
        "restart",
      ];
      const actions = wanted.flatMap((name) =>
        items.flatMap((item) =>
          "action" in item && name in item.action && !item.refused ? [item.action] : [],
        ),
      );
      const action = actions[below(actions.length + (subject.kind === "replica" ? 1 : 0))];
      if (action) {
        controller.attempt(action);
      } else {
        makeMove(controller, `p${1 + below(5)}`);
      }
      lab.drawFrame();
      expect(lineOf(lab)).not.toBe("");
      const texts = [lineOf(lab), lab.answer, lab.journal, textIn(lab.render(RaftSituation))];
      expect(texts.join(" ")).not.toMatch(
        /message \d|will run out|press Play|\d ms|the timeout|stuck/i,
      );
    }
    expect(lab.view.violation).toBeUndefined();
  });
}

test("a delivery in a timed run is told by its kind, sender and receiver", ({ lab }) => {
  lab.elect();
  lab.playUntil(() => lab.simulation.messages().length > 0);
  const [message] = readMessages(lab.simulation.messages(), 1);
  lab.apply({ deliver: { message: message?.id ?? 0 } });
  expect(lab.journal).toMatch(
    new RegExp(`The message “.+” from R${message?.from} to R${message?.to} is delivered`),
  );
});
