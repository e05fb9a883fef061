/** A visitor acts at random. After each action, the page's sentences are compared with the core's own record. */
import { type Action, MessageField, type Notice, type Operation } from "../../pkg/raftarium.js";
import { actionIn } from "../../src/base/text/events/journal.js";
import { noticeWeight } from "../../src/base/text/events/notices.js";
import { runSummary } from "../../src/base/text/run-summary.js";
import { RaftNarratorLine } from "../../src/cluster/panels/narrator-line.js";
import { COMMANDS } from "../../src/model/commands.js";
import { hasConsequences } from "../../src/model/narrator/faults.js";
import { holdsTime } from "../../src/model/narrator/line.js";
import { factText, outcomeText } from "../../src/model/narrator/sentences.js";
import { endingIn } from "../../src/model/world/details.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { EVERY_CASE, FIRST_SEED, generator, seeds } from "../wide.js";
import { type Laboratory, test } from "./model.js";
import { expectCompleteAccount, expectTrueFact, read } from "./reader.js";

const PINNED_SEEDS = [
  // A candidate keeps a vote from one side of a partition, and gets another from the other side.
  761_788_938,
  // The leader is made to time out.
  418_248_627,
  // An answer arrives during a later action's account.
  152_833_234,
  // A leader is elected while the first of several queued requests is being told.
  356_141_201,
  // A step back stops at a “Put here” beside the form's earlier request.
  356_141_212,
  // A step back reaches the start of a link's run, where the line lists the actions.
  815_436_275,
  // “Put here” cuts off a fact that waits after an election's last sentence.
  872_829_678,
];

function actionsOf(
  lab: Laboratory,
  below: (limit: number) => number,
  play: (frames: number) => void,
): Record<string, () => unknown> {
  const { controller } = lab;
  const replica = () => 1 + below(5);
  const form = lab.form(() => "direct");
  return {
    put() {
      lab.submit({ put: { key: "x", value: String(below(1000)) } });
      play(below(70));
    },
    get() {
      controller.attempt({ mislead: { client: 1, replica: replica() } });
      lab.drawFrame(0);
      lab.submit({ get: { key: "x" } }, below(2) ? { read_index: { followers: true } } : undefined);
      play(below(90));
    },
    putHere: () => form.putHere(lab.view.leader ?? replica()),
    getHere: () => form.getHere(replica()),
    drop() {
      const [message] = lab.simulation.messages().slice(-MessageField.Stride);
      return message && controller.attempt({ drop: { message } });
    },
    crash: () => controller.attempt({ crash: { replica: replica() } }),
    isolate: () => controller.attempt({ isolate: { replica: replica() } }),
    crashLeader() {
      controller.attempt({ crash: { replica: lab.view.leader ?? replica() } });
      play(below(250));
    },
    partition() {
      controller.attempt({ partition: { groups: [[...new Set([replica(), replica()])]] } });
      play(below(150));
    },
    cut: () =>
      controller.attempt({ cut: { from: replica(), to: replica(), both: below(2) === 0 } }),
    restart: () => controller.attempt({ restart: { replica: replica() } }),
    timeOutTwo() {
      controller.attempt({ time_out: { replica: replica() } });
      controller.attempt({ time_out: { replica: replica() } });
      play(below(250));
    },
    repair() {
      controller.attempt({ heal_all: {} });
      for (const { id } of lab.view.replicas.filter(({ status }) => status === "crashed")) {
        controller.attempt({ restart: { replica: id } });
      }
      play(below(250));
    },
    play: () => play(below(60)),
    step: () => COMMANDS.stepForward.run(controller),
    stepBack: () => COMMANDS.stepBack.run(controller),
    seek: () => lab.goTo(Math.max(0, lab.view.now_us + below(1_500_000) - 300_000)),
    skip: () => controller.narrator.on("skip"),
    replay: () => controller.narrator.startReplay(),
    reload: () => lab.reload(),
  };
}

const pair = (operation: Operation) => "put" in operation && `x = ${operation.put.value}`;

function trueAnswer(lab: Laboratory, notices: readonly Notice[]): RegExp {
  const waiting = lab.view.clients[0]?.current?.operation;
  if (waiting) {
    return new RegExp(pair(waiting) ? `^Saving ${pair(waiting)} ` : "^Reading x ");
  }
  const sent = notices.map(actionIn).findLast((action) => action && "request" in action);
  if (!sent || !("request" in sent)) {
    return /^$/;
  }
  const { client = 1, operation, new_client } = sent.request;
  const since = notices.slice(notices.findLastIndex((it) => actionIn(it) === sent));
  // The user's own answer wins over that of a further client which was sent before it arrived.
  const own = endingIn(since, 1);
  const what = (own ?? endingIn(since, client))?.what;
  if (!what || !("answered" in what)) {
    return new RegExp(
      `^C${client}: ${what ? `${pair(operation)} is not` : `Saving ${pair(operation)} `}`,
    );
  }
  const last = what.answered;
  if (typeof last.answer === "object" && "value" in last.answer) {
    const { value } = last.answer.value;
    return new RegExp(value === undefined ? "^x has no value$" : `^Answer: x = ${value}$`);
  }
  return new RegExp(`^${new_client && !own ? `C${client}: ` : ""}Saved ${pair(last.operation)}$`);
}

/** True if the line must not go on showing an earlier sentence after this notice. */
function needsSentence(notice: Notice, notices: readonly Notice[]): boolean {
  const { what, event, at_us } = notice;
  if ("answered" in what) {
    // An action after the request takes over the line. The form then shows the answer, which `trueAnswer` checks.
    const sentUs = at_us - what.answered.took_us;
    return !notices.some(
      (it) => it.at_us >= sentUs && it.event < event && hasConsequences(actionIn(it)),
    );
  }
  const action = actionIn(notice);
  // A leader ignores a timeout.
  return action && "time_out" in action
    ? notices.some((it) => it.event === event && "election_started" in it.what)
    : hasConsequences(action);
}

function expectTrueNarration(lab: Laboratory, notices: readonly Notice[], trail: string): void {
  const [line] = textsIn(lab.render(RaftNarratorLine, { tabbed: true }), "p.narration");
  const notable = notices.filter(
    (notice) => noticeWeight(notice) > 0 && !("committed" in notice.what),
  );
  const latest = notable.filter(({ event }) => event === notable.at(-1)?.event);
  const { run, told } = lab.controller.state;
  // The list may end with facts that an action has cut off. Those were never shown, and have no slide.
  const conclusion = [told?.at(-1), told?.findLast(({ slide }) => slide)].find(
    (it) => it && it.fact.kind !== "move" && line === textIn(factText(it.fact)),
  );
  if (conclusion) {
    const later = notices.filter(({ event }) => event > conclusion.events);
    expect(
      later.filter((it) => needsSentence(it, notices)),
      trail,
    ).toEqual([]);
  } else if (lab.view.events === 0 && run?.recorded.length) {
    expect(line, trail).toBe(textIn(runSummary(run.recorded, run)));
  } else if (notable.length === 0) {
    expect(line, trail).toBe(factText({ kind: "opening" }));
  } else {
    expect(
      latest.map((notice) => textIn(outcomeText(notice))),
      trail,
    ).toContain(line);
  }
}

test("the narration and the form are true after each action", { tag: "@wide" }, ({ lab }) => {
  lab.controller.pace.speed = FIRST_SPEED;
  // With an open panel, the line holds only the narration.
  lab.controller.selection.showPanel();
  for (const seed of [
    ...seeds(EVERY_CASE ? 10 : 2, 1),
    ...(FIRST_SEED === undefined ? PINNED_SEEDS : []),
  ]) {
    lab.open("first-election", 400_000);
    const below = generator(seed);
    let trail = `seed ${seed}:`;
    const play = (frames: number) => read(lab, undefined, frames, trail);
    const actions = Object.entries(actionsOf(lab, below, play));
    for (let left = 40; left > 0; left -= 1) {
      const [name, act] = actions[below(actions.length)] ?? [];
      trail += ` ${name}`;
      act?.();
      lab.controller.pause();
      const { line } = lab.controller.state;
      lab.drawFrame();
      if (line !== lab.controller.state.line) {
        expectTrueFact(lab, trail);
      }
      const notices = lab.simulation.journal(10_000);
      expect(lab.controller.state.failure, trail).toBeUndefined();
      expect(lab.answer, trail).toMatch(trueAnswer(lab, notices));
      if (!holdsTime(lab.controller.state.line)) {
        expectTrueNarration(lab, notices, trail);
      }
    }
  }
});

test("every fault gets a consequence or a reason", { tag: "@wide" }, ({ lab }) => {
  const { controller } = lab;
  controller.pace.speed = 1 / 2;
  for (const seed of seeds(EVERY_CASE ? 4 : 2, 1)) {
    lab.open("first-election", 400_000);
    const below = generator(seed);
    let trail = `seed ${seed}:`;
    for (let left = 8; left > 0; left -= 1) {
      const { leader = 1, replicas, now_us } = lab.view;
      const replica = 1 + below(5);
      const choices: Action[][] = [
        [{ crash: { replica } }],
        [{ crash: { replica: leader } }],
        [{ isolate: { replica } }],
        [{ cut: { from: replica, to: 1 + below(5), both: below(2) === 0 } }],
        replicas.map(({ id }) => ({ cut: { from: id, to: leader, both: false } })),
        replicas.map(({ id }) => ({ cut: { from: leader, to: id, both: false } })),
        replicas
          .filter(({ status }) => status === "crashed")
          .map(({ id }) => ({ restart: { replica: id } })),
        [{ restart: { replica } }],
        [{ partition: { groups: [[...new Set([replica, leader])]] } }],
        [{ pause: { replica } }],
        [{ resume: { replica } }],
        [{ heal_all: {} }],
      ];
      const done = choices[below(choices.length)]?.filter((action) => controller.attempt(action));
      if (done?.length) {
        trail += ` ${JSON.stringify(done)}`;
        controller.say("");
        expectCompleteAccount(lab, read(lab, undefined, 1200, trail), now_us, trail);
      }
    }
  }
});
