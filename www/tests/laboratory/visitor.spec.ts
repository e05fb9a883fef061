/** A visitor acts at random. After each action, the page's sentences are compared with the core's own record. */
import { MessageField, type Notice, type Operation } from "../../pkg/raftarium.js";
import { noticeText, noticeWeight } from "../../src/base/text/events/notices.js";
import { RaftNow } from "../../src/cluster/panels/now.js";
import { COMMANDS } from "../../src/model/core/commands.js";
import { FIRST_SPEED } from "../../src/model/core/speed.js";
import { expect } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { seeds } from "../wide.js";
import { type Laboratory, test } from "./model.js";

/** Returns a function that draws whole numbers below a limit. */
function generator(seed: number): (limit: number) => number {
  let state = seed;
  return (limit) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}

function actionsOf(
  lab: Laboratory,
  below: (limit: number) => number,
): Record<string, () => unknown> {
  const { controller } = lab;
  const replica = () => 1 + below(5);
  const play = (frames: number) => {
    controller.play();
    for (let frame = 0; frame < frames; frame += 1) {
      lab.drawFrame();
      expectTrueHop(lab);
    }
  };
  controller.requests.form = { takePut: () => ({ put: { key: "x", value: "direct" } }) };
  return {
    put() {
      controller.requests.aimAtLeader();
      lab.submit({ put: { key: "x", value: String(below(1000)) } });
      play(below(70));
    },
    get() {
      controller.attempt({ mislead: { client: 1, replica: replica() } });
      lab.submit({ get: { key: "x" } }, below(2) ? { read_index: { followers: true } } : undefined);
      play(below(90));
    },
    putHere: () => lab.view.leader && controller.requests.putHere(lab.view.leader),
    drop() {
      const [message] = lab.simulation.messages().slice(-MessageField.Stride);
      return message && controller.attempt({ drop: { message } });
    },
    crash: () => controller.attempt({ crash: { replica: replica() } }),
    isolate: () => controller.attempt({ isolate: { replica: replica() } }),
    repair() {
      controller.attempt({ heal_all: {} });
      for (const { id } of lab.view.replicas.filter(({ status }) => status === "crashed")) {
        controller.attempt({ restart: { replica: id } });
      }
    },
    play: () => play(below(60)),
    step: () => COMMANDS.nextChange.run(controller),
    stepBack: () => COMMANDS.previousChange.run(controller),
    seek: () => lab.goTo(Math.max(0, lab.view.now_us + below(1_500_000) - 300_000)),
    skip: () => controller.tour.end(),
    replay: () => controller.tour.startReplay(),
    reload: () => lab.reload(),
  };
}

function expectTrueHop({ controller }: Laboratory): void {
  const hop = controller.state.tour?.hop;
  const world = controller.shown.run?.simulation;
  if (!world || !hop || !("index" in hop)) {
    return;
  }
  const entry = world.entry(hop.leader, hop.index);
  const holders = [1, 2, 3, 4, 5].filter((id) => world.entry(id, hop.index)?.term === entry?.term);
  expect({
    operation: entry?.command?.operation,
    isCommitted: world.replica(hop.leader, 0).view.commit_index >= hop.index,
    hasCopies: hop.tallies.every(({ count }) => count <= holders.length),
  }).toEqual({
    operation: controller.state.tour?.operation,
    isCommitted: hop.kind === "commit",
    hasCopies: true,
  });
}

function trueAnswer(lab: Laboratory, notices: readonly Notice[]): RegExp {
  const pair = (operation: Operation) => "put" in operation && `x = ${operation.put.value}`;
  const waiting = lab.view.clients[0]?.current?.operation;
  if (waiting) {
    return new RegExp(pair(waiting) ? `^Saving ${pair(waiting)} ` : "^Reading x ");
  }
  const what = notices.findLast(
    ({ what }) => "answered" in what || ("done" in what && "request" in what.done.action),
  )?.what;
  if (!what || !("answered" in what)) {
    return what ? /^Sent x = direct / : /^$/;
  }
  const last = what.answered;
  if (typeof last.answer === "object" && "value" in last.answer) {
    const { value } = last.answer.value;
    return new RegExp(value === undefined ? "^x has no value$" : `^Answer: x = ${value}$`);
  }
  return new RegExp(`^Saved ${pair(last.operation)}$`);
}

function expectTrueNarration(lab: Laboratory, notices: readonly Notice[], trail: string): void {
  const [line] = textsIn(lab.render(RaftNow, { tabbed: true }), "p.narration");
  const notable = notices.filter((notice) => noticeWeight(notice) > 0);
  const latest = notable.filter(({ event }) => event === notable.at(-1)?.event);
  const actions = latest.flatMap(({ what }) => ("done" in what ? [what.done.action] : []));
  if (!notices.some(({ what }) => "done" in what)) {
    expect(JSON.stringify(lab.simulation.scenario().story), trail).toContain(line);
  } else if (actions.some((action) => "deliver" in action || "leave" in action)) {
    // The actions of “Put here” are one event for the reader.
    expect(line, trail).toContain("put x = direct");
  } else {
    expect(
      latest.map((notice) => textIn(noticeText(notice))),
      trail,
    ).toContain(line);
  }
}

test("the narration and the form are true after each action", { tag: "@wide" }, ({ lab }) => {
  lab.controller.speed = FIRST_SPEED;
  // With an open panel, the line holds only the narration.
  lab.controller.showPanel();
  for (const seed of seeds(10, 1)) {
    lab.open("first-election", 400_000);
    const below = generator(seed);
    const actions = Object.entries(actionsOf(lab, below));
    let trail = `seed ${seed}:`;
    for (let left = 40; left > 0; left -= 1) {
      const [name, act] = actions[below(actions.length)] ?? [];
      trail += ` ${name}`;
      act?.();
      lab.controller.pause();
      lab.drawFrame();
      const notices = lab.simulation.journal(10_000);
      expect(lab.controller.state.failure, trail).toBeUndefined();
      expect(lab.answer, trail).toMatch(trueAnswer(lab, notices));
      expectTrueNarration(lab, notices, trail);
    }
  }
});
