/** The user's client knows only what it has heard, one press is one action, and each client shows its own answer. */
import { readFileSync } from "node:fs";
import formWords from "../../../src/text/en/form.json" with { type: "json" };
import narratorWords from "../../../src/text/en/tour.json" with { type: "json" };
import type { Action, Notice, Operation } from "../../pkg/raftarium.js";
import { branchNameOf } from "../../src/base/text/branches.js";
import { actionIn } from "../../src/base/text/events/journal.js";
import { say } from "../../src/base/text/say.js";
import { minorityHint, requestState } from "../../src/cluster/controls/request-state.js";
import { RaftNarrationPanel } from "../../src/cluster/panels/narration.js";
import { COMMANDS } from "../../src/model/commands.js";
import { sceneNow } from "../../src/model/describe/simulated.js";
import { endingIn } from "../../src/model/world/details.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { textIn } from "../rendered.js";
import { generator, seeds } from "../wide.js";
import { type Laboratory, test } from "./model.js";
import { type Reading, read } from "./reader.js";

const GET = { get: { key: "x" } };
const put = (value: string | number) => ({ put: { key: "x", value: String(value) } });
const kinds = (readings: Reading[]) => readings.map(({ fact }) => fact.kind);
const actions = (lab: Laboratory) => lab.simulation.recording().interventions ?? [];
const wait = (lab: Laboratory, us: number) => lab.goTo(lab.view.now_us + us);
const saved = (name: string) =>
  readFileSync(new URL(`../../../tests/saved/files/${name}`, import.meta.url), "utf8");

/** Returns the text on each drawn client's card, without spaces. */
function cards(lab: Laboratory): Record<number, string | undefined> {
  const drawn = sceneNow(lab.simulation).clients.filter(({ isHidden }) => !isHidden);
  return Object.fromEntries(drawn.map(({ id, state }) => [id, state?.text.replaceAll(/\s/g, "")]));
}

/** Sends a request, and returns its sentences and the wall time until its answer. */
function follow(lab: Laboratory, operation: Operation) {
  let ms = 0;
  const leave = lab.controller.observe({
    drawFrame({ view }) {
      ms += view.clients[0]?.current ? 100 : 0;
    },
  });
  lab.submit(operation);
  const told = read(lab).filter(({ fact }) => "operation" in fact);
  leave();
  return { told: kinds(told), ms };
}

function begin(lab: Laboratory, seed?: number): number {
  lab.open(seed ? JSON.stringify({ seed }) : "first-election", 1_000_000);
  lab.controller.pace.speed = FIRST_SPEED;
  return lab.view.leader ?? 0;
}

const AT_LEADER = ["entry", "replies", "commit", "answer"];

for (const fault of ["crash", "isolate"] as const) {
  test(`the first put is redirected, and after “${fault}” the first get times out at the old leader`, ({
    lab,
  }) => {
    const replica = begin(lab);
    const first = follow(lab, put(1));
    expect(first.told).toEqual(["request", "redirect", "request", ...AT_LEADER]);
    expect(first.ms).toBeLessThanOrEqual(14_000);
    lab.apply(fault === "crash" ? { crash: { replica } } : { isolate: { replica } });
    read(lab);
    const { told, ms } = follow(lab, GET);
    expect(told.slice(0, 2)).toEqual([fault === "crash" ? "to_down" : "to_deposed", "retry"]);
    expect(ms).toBeLessThanOrEqual(17_000);
    expect(lab.answer).toBe("Answer: x = 1");
    expect(requestState(lab.controller.state)?.took).toMatch(/^in 5\d\d\sms$/);
    // The answer to a get names no leader, but a redirect has.
    expect(follow(lab, put(2)).told.at(-1)).toBe("routine");
  });
}

test("a request's sentence distinguishes a frozen replica from one that is down", ({ lab }) => {
  for (const [fault, sentence] of [
    [{ crash: { replica: 2 } }, narratorWords.to_down],
    [{ pause: { replica: 2 } }, narratorWords.to_frozen],
  ] as const) {
    begin(lab);
    lab.tellLeader();
    lab.apply(fault);
    read(lab);
    lab.submit(GET);
    read(lab, "to_down");
    expect(lab.controller.state.line?.text).toContain(
      say(sentence, { request: "", replica: "R2" }),
    );
  }
});

test("a first request gains at most two sentences, and a later one is brief at the leader", ({
  lab,
}) => {
  let mostAttempts = 0;
  for (const seed of seeds(8, 1)) {
    const leader = begin(lab, seed);
    const down = [1, 2, 3, 4, 5].filter((id) => id !== leader).slice(2);
    for (const replica of down) {
      lab.apply({ crash: { replica } });
    }
    wait(lab, 100_000);
    const { told } = follow(lab, put(1));
    expect(told.slice(-4), `seed ${seed}`).toEqual(AT_LEADER);
    expect(told.length, `seed ${seed}: ${told}`).toBeLessThanOrEqual(7);
    lab.apply({ mislead: { client: 1, replica: down[0] ?? 0 } });
    const later = follow(lab, put(2)).told;
    expect(later.at(-1), `seed ${seed}`).toBe("routine");
    expect(later.length, `seed ${seed}: ${later}`).toBeLessThanOrEqual(4);
    const { what } = lab.view.clients[0]?.latest?.ending ?? {};
    const tookUs = what && "answered" in what ? what.answered.took_us : 0;
    mostAttempts = Math.max(mostAttempts, Math.ceil(tookUs / 500_000));
  }
  expect(mostAttempts).toBeGreaterThan(2);
});

test("without a leader, one sentence stands for all the replicas that are down", ({ lab }) => {
  for (const seed of seeds(4, 1)) {
    const leader = begin(lab, seed);
    for (const { id } of lab.view.replicas.filter(({ id }) => id !== 1 + (leader % 5))) {
      lab.apply({ crash: { replica: id } });
    }
    wait(lab, 100_000);
    lab.submit(put(1));
    const told = kinds(read(lab, undefined, 400).filter(({ fact }) => "operation" in fact));
    // A redirect sends the request to a second replica.
    const waits = told.filter((kind) => kind !== "request");
    expect(waits, `seed ${seed}`).toEqual([...new Set(waits)]);
  }
});

test("puts without a majority queue, say so, and keep their order", ({ lab }) => {
  lab.goTo(500_000);
  for (const replica of [1, 3, 4]) {
    lab.apply({ crash: { replica } });
  }
  lab.submit(put(1));
  lab.submit(GET);
  lab.drawFrame();
  expect(lab.answer + lab.controller.state.status).not.toContain("Put here");
  lab.submit(put(2));
  lab.drawFrame();
  expect([lab.answer, lab.controller.state.status]).toEqual(
    Array(2).fill(expect.stringContaining("Put here")),
  );
  // The two replicas that may hold the first entry crash too, and no put vanishes.
  wait(lab, 3_000_000);
  for (const replica of [2, 5]) {
    lab.apply({ crash: { replica } });
  }
  for (const replica of [1, 3, 4]) {
    lab.apply({ restart: { replica } });
  }
  wait(lab, 9_000_000);
  expect([lab.stores[0], lab.answer, cards(lab)]).toEqual([
    { x: "2" },
    "Saved x = 2",
    { 1: "✓x=2saved" },
  ]);
});

test("a further put is one sentence in the events, a step, its branch and a link", ({ lab }) => {
  const { controller } = lab;
  const expectOnce = (text: string) =>
    expect(text.match(/(C4|further client) asks R2 to put n\s=\s1/g), text).toHaveLength(1);
  lab.goTo(900_000);
  lab.goTo(500_000);
  controller.requests.putHere(2);
  lab.drawFrame();
  expectOnce(lab.journal);
  expectOnce(branchNameOf(controller.state.branches, 1));
  for (const step of [COMMANDS.stepBack, COMMANDS.stepForward]) {
    step.run(controller);
    lab.drawFrame();
    expectOnce(controller.state.status);
  }
  expectOnce(lab.journal);
  lab.open(lab.simulation.link({}).fragment ?? "", 5_000_000);
  expectOnce(lab.journal);
  expectOnce(textIn(lab.render(RaftNarrationPanel)));
});

test("a deposed leader does not confirm a put that its successor has committed", ({ lab }) => {
  lab.goTo(500_000);
  lab.controller.requests.putHere(2);
  lab.goTo(516_000);
  lab.apply({ isolate: { replica: 2 } });
  lab.goTo(1_500_000);
  expect(lab.answer).toMatch(/^C4: Saving n = 1/);
  // From a follower, R2 learns of the newer term, but not of the commit.
  lab.apply({ heal: { from: 2, to: lab.view.leader === 1 ? 3 : 1, both: true } });
  wait(lab, 5_000_000);
  expect([lab.stores[0], lab.answer]).toEqual([{ n: "1" }, "C4: n = 1 is not confirmed"]);
  expect(cards(lab)[4]).toBe("✕n=1notconfirmed");
});

test("“Put here” leaves a put on the minority's side, and the user's client stays free", ({
  lab,
}) => {
  const form = lab.form(() => "9");
  const hint = () => minorityHint(lab.controller.state)?.text;
  lab.goTo(500_000);
  lab.submit(put(1));
  wait(lab, 100_000);
  expect(hint()).toBeUndefined();
  lab.apply({ partition: { groups: [[1, 2]] } });
  expect(hint()).toBe(say(formWords.hint_minority, { replica: "R2" }));
  form.putHere(2);
  expect(lab.controller.state.status).toContain("R2 lacks a majority");
  wait(lab, 3_000_000);
  lab.submit(put(2));
  wait(lab, 3_000_000);
  expect([lab.simulation.logCommands(2, 3, 1), lab.answer]).toEqual([["x=9"], "Saved x = 2"]);
  lab.apply({ heal_all: {} });
  wait(lab, 3_000_000);
  expect(lab.stores).toEqual(Array(5).fill({ x: "2" }));
  expect([lab.simulation.logCommands(2, 1, 9).includes("x=9"), hint()]).toEqual([false, undefined]);
});

test("“Put here” takes a further client only at a leader that the picture marks, and in no exercise", ({
  lab,
}) => {
  const form = lab.form(() => "9");
  const crashes = [1, 3, 4].map((replica) => ({ crash: { replica } }));
  const deaf = [1, 3, 4].map((from) => ({ cut: { from, to: 2, both: false } }));
  const isolate = { isolate: { replica: 2 } };
  const isFurtherAfter = (faults: Action[], press: () => void) => {
    begin(lab);
    for (const fault of faults) {
      lab.apply(fault);
    }
    press();
    return Boolean(Object(actions(lab).at(-1)?.action).request.new_client);
  };
  const cases = [[isolate], deaf, crashes, [{ isolate: { replica: 1 } }], []];
  const atLeader = cases.map((faults) => isFurtherAfter(faults, () => form.putHere(2)));
  expect(atLeader).toEqual([true, true, false, false, false]);
  expect(isFurtherAfter([{ isolate: { replica: 1 } }], () => form.putHere(1))).toBe(false);
  const request = { operation: put(9) };
  expect(isFurtherAfter([isolate], () => lab.controller.requests.sendAt(2, { request }))).toBe(
    false,
  );
});

test("the form and “Replay” end with the user's own answer, after a further client's", ({
  lab,
}) => {
  begin(lab);
  lab.tellLeader();
  lab.apply({ isolate: { replica: 2 } });
  lab.submit(put(2));
  lab.playUntil(() => lab.view.leader !== 2);
  lab.form(() => "3").putHere(lab.view.leader ?? 0);
  wait(lab, 3_000_000);
  expect([cards(lab), lab.answer]).toEqual([{ 1: "✓x=2saved", 4: "✓x=3saved" }, "Saved x = 2"]);
  lab.controller.narrator.startReplay();
  expect(read(lab, "request").at(-1)?.fact).toMatchObject({ operation: put(2) });
});

/** Returns the pattern of a client's card, and of the form if that shows the client, by the notices alone. */
function truthOf(notices: readonly Notice[], id: number) {
  const sent = notices
    .flatMap((notice) => actionIn(notice) ?? [])
    .flatMap((action) =>
      "request" in action && action.request.client === id ? action.request.operation : [],
    );
  const endings = notices.filter((notice) => endingIn([notice], id));
  const { what } = endings.at(-1) ?? {};
  const waiting = sent[endings.length];
  const operation = waiting ?? sent.at(-1);
  const pair = operation && "put" in operation && `x=${operation.put.value}`;
  if (waiting) {
    const doing = pair ? `Saving${pair}` : "Readingx";
    return { card: `${doing}…`, form: new RegExp(`^(C${id}:)?${doing}(?!\\d)`), isWaiting: true };
  }
  if (!what || !("answered" in what)) {
    return {
      card: what && `✕${pair}notconfirmed`,
      form: what ? `C${id}:${pair}isnotconfirmed` : /^$/,
    };
  }
  const { value } = Object(Object(what.answered.answer).value);
  if (pair) {
    return { card: `✓${pair}saved`, form: new RegExp(`^(C${id}:)?Saved${pair}$`) };
  }
  return value
    ? { card: `✓xis${value}`, form: `Answer:x=${value}` }
    : { card: "✓xhasnovalue", form: "xhasnovalue" };
}

test("each random press is one action, and each card and the form show the latest answer", {
  tag: "@wide",
}, ({ lab }) => {
  const { controller } = lab;
  const seen = new Set<string | undefined>();
  for (const seed of seeds(12, 1)) {
    lab.open(JSON.stringify({ seed }), 500_000);
    const below = generator(seed);
    const replica = () => 1 + below(5);
    const anyLeader = () =>
      lab.view.replicas.find(({ role }) => role === "leader" && below(3))?.id ?? replica();
    let value = 0;
    const form = lab.form(() => String(++value));
    const presses = [
      () => lab.submit(put(++value)),
      () => lab.submit(GET),
      () => form.putHere(anyLeader()),
      () => form.putHere(anyLeader()),
      () => form.getHere(replica()),
    ];
    const faults = [
      () => controller.attempt({ crash: { replica: anyLeader() } }),
      () => controller.attempt({ restart: { replica: "crashed" } }),
      () => controller.attempt({ isolate: { replica: anyLeader() } }),
      () => controller.attempt({ heal_all: {} }),
    ];
    for (let turn = 0; turn < 40; turn += 1) {
      const trail = `seed ${seed}, turn ${turn}`;
      const before = actions(lab).length;
      if (below(3)) {
        presses[below(presses.length)]?.();
        expect(
          actions(lab)
            .slice(before)
            .map(({ action }) => Object.keys(action)),
          trail,
        ).toEqual([["request"]]);
      } else {
        faults[below(faults.length)]?.();
      }
      // Some moments are played to, and the others are sought.
      const untilUs = lab.view.now_us + ([0, 0, 15_000, 80_000, 900_000][below(5)] ?? 0);
      if (below(2)) {
        lab.playUntil(() => lab.view.now_us >= untilUs);
      } else {
        lab.goTo(untilUs);
      }
      const notices = lab.simulation.journal(10_000);
      const senders = notices
        .flatMap((notice) => actionIn(notice) ?? [])
        .flatMap((action) => ("request" in action ? (action.request.client ?? 1) : []));
      const expected = Object.fromEntries(
        [1, ...senders].map((id) => [id, truthOf(notices, id).card]),
      );
      expect(cards(lab), trail).toEqual(expected);
      const sinceRequest = notices.slice(
        notices.findLastIndex((it) => "request" in Object(actionIn(it))),
      );
      const isOwn = truthOf(notices, 1).isWaiting || endingIn(sinceRequest, 1);
      const shown = isOwn ? 1 : (senders.at(-1) ?? 1);
      expect(lab.answer.replaceAll(/\s/g, ""), trail).toMatch(truthOf(notices, shown).form);
      for (const id of senders.filter((id) => id > 1)) {
        seen.add(expected[id]?.[0]);
      }
    }
  }
  expect([...seen].sort()).toEqual(["S", "✓", "✕"]);
});

test("a press of seven actions from version 0.10.0 is listed and undone as its request", ({
  lab,
}) => {
  for (const file of ["0.10.0/two-puts.link", "0.10.0/two-puts.json"]) {
    expect(lab.controller.open(saved(file))).toBe(true);
    lab.drawFrame();
    expect(lab.digest).toBe("919d9e859f76b596");
    expect(cards(lab)).toEqual({ 1: "Savingx=1…" });
    COMMANDS.undo.run(lab.controller);
    lab.drawFrame();
    expect(actions(lab)).toHaveLength(5);
    expect(lab.controller.state.status).toMatch(/^Undone: C102 asks the cluster to put y\s=\s5\.$/);
  }
});

test("a link of version 0.8.0 keeps its requests at chosen replicas, and fixes no speed", ({
  lab,
}) => {
  lab.controller.pace.speed = 1 / 10;
  expect(lab.controller.open(saved("0.8.0/ask-here.link"))).toBe(true);
  lab.drawFrame();
  expect(lab.digest).toBe("abcb258230a115dc");
  expect(lab.answer).toBe("Answer: x = 7");
  expect(lab.controller.narrator.isOn).toBe(true);
});
