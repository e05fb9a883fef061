/** Runs by hand, in which the reader delivers each message. */

import { type Action, checkFigure, MessageField, type Offers } from "../../pkg/raftarium.js";
import { branchName } from "../../src/base/text/branches.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { narratedStepsOf, stepsOf, suggestedCaptions } from "../../src/cluster/captions/moments.js";
import { Work } from "../../src/cluster/captions/work.js";
import { RaftSituation } from "../../src/cluster/controls/situation.js";
import { menuFor } from "../../src/cluster/stage/menu-items.js";
import { COMMANDS } from "../../src/model/commands.js";
import { perform, suits } from "../../src/model/demonstrations.js";
import { pictureFor } from "../../src/model/describe/narrator-picture.js";
import { sceneOf as simulatedScene } from "../../src/model/describe/simulated.js";
import { moveText } from "../../src/model/narrator/move-text.js";
import { DetailCache } from "../../src/model/world/detail-cache.js";
import { expect } from "../cluster.js";
import { textIn } from "../rendered.js";
import { EVERY_CASE, generator, seeds } from "../wide.js";
import { type Laboratory, test } from "./model.js";
import { ELECT_R1, FIGURE_8, makeMove, PUT_ANSWERED, SPLIT_VOTE } from "./moves.js";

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

function sceneOf({ controller }: Laboratory) {
  const { run, frame } = controller;
  const setting = { parts: undefined, reducedMotion: false };
  return run && frame && pictureFor(controller)(controller, run, frame, setting).scene;
}

function drawnIds(lab: Laboratory): number[] {
  return sceneOf(lab)?.messages.map(({ id }) => id) ?? [];
}

function toldLines({ controller }: Laboratory): string[] {
  return (controller.state.told ?? []).flatMap(({ fact }) =>
    fact.kind === "move" ? moveText(fact).replaceAll("\u00a0", " ") : [],
  );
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
    expect(suits(name, lab.view.offers), `“Help” offers ${name}`).toBe(name === "back");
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
    "R1 times out, so it starts term 1, votes for itself and asks for votes.",
    "R2 votes for R1 in term 1, because it has voted for no rival and R1's log is at least as up to date (§5.4.1).",
    "R2's vote arrives, so R1 has 2 of 3 needed votes.",
  ]);
  expect(lines[6]).toMatch(/R1 appends the request to its log, as entry 1\. .* press “Heartbeat”/);
  expect(lines[9]).toContain("R1 cannot commit entry 1: it counts only 2 of 3 needed copies.");
  expect(lines[12]).toBe("R1 answers that x = 1 is saved.");
  expect(lines.at(-1)).toContain("R4 is already in term 2, so it rejects R1's message of term 1");
  expect(lab.answer).toBe("Saved x = 1");
  expect(lab.view.now_us).toBe(lines.length * lab.simulation.moveUs);
});

test("the line explains a redirect, a late entry, and why Figure 8's entry is not committed", ({
  lab,
}) => {
  begin(lab);
  expect(play(lab, "p2 0>2 2>0").at(-1)).toContain("asks again only if you make it time out");
  begin(lab);
  expect(play(lab, `${ELECT_R1} p1 0>1 1>2 2>1`).at(-1)).toContain(
    "sends the entries that R2 lacks",
  );
  begin(lab);
  const lines = play(lab, `${FIGURE_8} 5>2 2>5 5>2`);
  expect(lines[31]).toContain("cannot commit entry 1, although a majority has it");
  expect(lines[34]).toMatch(/R5 can no longer win term 3\. A new timeout helps/);
  expect(lines[42]).toMatch(/^R3 overwrites x = 1 .* A majority held that entry/);
  expect(lines.at(-1)).toMatch(/^R2 overwrites x = 1 [^.]*\.$/);
});

test("the line names a split vote as soon as no candidate can win, and says what helps", ({
  lab,
}) => {
  begin(lab);
  const lines = play(lab, `${SPLIT_VOTE} >> >> t1`);
  const isSplit = (line: string) => /R1, R2 and R3 have split .* A new timeout helps,/.test(line);
  expect(lines.map(isSplit)).toEqual([false, false, false, false, true, true, true, false]);
  begin(lab);
  expect(play(lab, "c5 t1 t2 1>3 2>4").at(-1)).toMatch(/have split .* restarting R5/);
  begin(lab);
  expect(play(lab, "c3 c4 c5 t1").at(-1)).toContain("restart some first");
  begin(lab);
  const [defeat, next] = play(lab, `${ELECT_R1} t5 h1`).slice(-2);
  expect(defeat).toContain("R5 cannot win term 1, which R1 already leads");
  expect(next).not.toContain("cannot win");
});

test("the line blames lost messages and crashes on no split vote", ({ lab }) => {
  begin(lab);
  expect(play(lab, "t1 t2 xx").at(-1)).toContain("R1 and R2 can no longer win term 1. A new");
  begin(lab);
  expect(play(lab, "c3 c4 c5 t1 t2").at(-1)).toMatch(
    /R1 and R2 cannot win term 1 with the votes of the running replicas\. .* restart some/,
  );
});

test("neither a flaw in commits nor an earlier term's candidate hides a split vote", ({ lab }) => {
  begin(lab);
  lab.controller.attempt({ break_rule: { flaw: "commits-older-term" } });
  expect(play(lab, SPLIT_VOTE).at(-1)).toContain("have split the votes of term 1");
  begin(lab);
  expect(play(lab, "t1 1>4 1>5 t2 t2 t3 t3 t4 2>5 2x1").at(-1)).toContain(
    "split the votes of term 2",
  );
});

test("beside the leader of an earlier term, the line names a candidate's defeat once", ({
  lab,
}) => {
  for (const defeat of ["xx", "5x1 5x2 5x3"]) {
    begin(lab);
    play(lab, "t1 >> >> >> >> t5");
    const lines = play(lab, `${defeat} p1 0>1 1>2 2>1 1x3`);
    const told = lines.flatMap((line, at) => (line.includes("R5 can no longer win") ? at : []));
    expect(told, defeat).toEqual([defeat.split(" ").length - 1]);
  }
});

test("the line gives the rule for a second copy of a vote, and for stepping down", ({ lab }) => {
  begin(lab);
  play(lab, "t1 1>2");
  lab.controller.attempt({ duplicate: { message: 5 } });
  const [first, second] = play(lab, "2>1 2>1");
  expect([first, second].map((line) => line?.includes("counts only once"))).toEqual([false, true]);
  begin(lab);
  expect(play(lab, `${PUT_ANSWERED} t5 t5 5>1`).at(-1)).toMatch(
    /steps down, because a later term always wins .* refuses to vote for R5/,
  );
});

test("with “Deliver all”, an election and an answered put take nine presses, each with its outcome", ({
  lab,
}) => {
  begin(lab);
  const lines = play(lab, "t1 >> >> p1 >> >> >> >> >>");
  expect(lab.answer).toBe("Saved x = 1");
  expect(lines[1]).toBe("4 messages arrive. R2, R3, R4 and R5 vote for R1 in term 1.");
  expect(lines[2]).toBe("4 messages arrive. R1 wins the election, and leads term 1.");
  expect(lines[7]).toContain("commits and applies entry 1");
  lab.controller.set({ hasExplain: true });
  lab.controller.undo();
  lab.drawFrame();
  expect([lab.view.events, lineOf(lab)]).toEqual([8, lines[7]]);
  play(lab, "c2");
  expect(lab.controller.state.status).toBe("");
});

test("“Narration” keeps the moves' sentences, through steps, “Undo” and a link", ({ lab }) => {
  begin(lab);
  const lines = play(lab, ELECT_R1);
  expect(toldLines(lab)).toEqual(lines);
  lab.controller.steps.previous();
  lab.controller.steps.previous();
  lab.drawFrame();
  expect(toldLines(lab)).toEqual(lines);

  // “Undo” takes back the move that is shown, and not the last one.
  lab.controller.undo();
  lab.drawFrame();
  expect(lab.view.events).toBe(2);
  const expected = [...lines.slice(0, 2), ...play(lab, "1>4")];
  expect(toldLines(lab)).toEqual(expected);
  lab.reload();
  lab.awaitSeek();
  expect(toldLines(lab)).toEqual(expected);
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

test("the picture has the current messages, counts the old ones, and shows one that the reader points at", ({
  lab,
}) => {
  begin(lab);
  play(lab, "t1 1>2");
  expect(drawnIds(lab)).toEqual([2, 3, 4, 5]);
  play(lab, "t2");
  expect(drawnIds(lab)).toEqual([6, 7, 8, 9]);
  expect(sceneOf(lab)?.backlogs).toEqual([2, 3, 4, 5].map((to) => ({ from: 1, to, count: 1 })));
  lab.controller.pointAtMessage(3);
  expect(drawnIds(lab)).toEqual([3, 6, 7, 8, 9]);
});

test("a scene decodes each waiting message once", ({ lab }) => {
  begin(lab);
  play(lab, "t1 t2 t2 t3 t3 t3");
  const { simulation } = lab;
  const rows = simulation.messages();
  let reads = 0;
  const messages = new Proxy(rows, {
    get: (_, key) => {
      reads += Number(key === String(MessageField.Id));
      return Reflect.get(rows, key);
    },
  });
  const frame = { view: lab.view, messages, nowUs: simulation.nowUs, recent: [] };
  const { backlogs } = simulatedScene(frame, new DetailCache((look) => look(simulation)));
  expect(backlogs).toContainEqual({ from: 2, to: 3, count: 4 });
  expect(reads).toBe(1);
});

test("a dropped message's cross goes at the next move", ({ lab }) => {
  begin(lab);
  play(lab, "t1 1x2");
  expect(sceneOf(lab)?.flashes).toMatchObject([{ kind: "lost", to: 2 }]);
  play(lab, "1>3");
  expect(sceneOf(lab)?.flashes).toEqual([]);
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
      if (below(8) === 0 && !lab.simulation.refusal({ deliver_all: {} })) {
        makeMove(controller, ">>");
      } else if (action) {
        controller.attempt(action);
      } else {
        makeMove(controller, `p${1 + below(5)}`);
      }
      lab.drawFrame();
      expect(lineOf(lab)).not.toBe("");
      const texts = [lineOf(lab), lab.answer, lab.journal, textIn(lab.render(RaftSituation))];
      expect(texts.join(" ")).not.toMatch(
        /message \d|will run out|press Play|\d ms|the timeout|stuck|undefined|NaN/i,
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
