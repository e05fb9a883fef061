/**
 * The laboratory's one-click demonstrations. Each can start from any moment. This module
 * does not depend on elements.
 */
import words from "../../../src/text/en/how.json" with { type: "json" };
import type { Offers, ReplicaView, Simulation } from "../../pkg/raftarium.js";
import { replicaName, replicaNames, seconds } from "../base/text/names.js";
import { joined, say } from "../base/text/say.js";
import { BY_HAND } from "../base/text/scenarios.js";
import { readMessages } from "../base/wasm/in-flight.js";
import type { Controller } from "./controller.js";
import { FIRST_SCENARIO } from "./state/state.js";

export type DemonstrationName = keyof typeof words.names;

/**
 * Performs a demonstration. Returns a sentence for the status line, or `undefined` if the
 * demonstration is impossible in the current cluster.
 */
type Demonstration = (controller: Controller) => string | undefined;

const BACK_US = 500_000;
/** The time after which a sent message is far enough from its sender to be visible. */
const UNDER_WAY_US = 4000;
const LOSES_A_WRITE = "ignores-older-log";
/** At this moment, the new leader's first AppendEntries is on its way to the follower whose log differs. */
const REPAIR = { scenario: "log-repair", us: 545_000, leader: 1 };

/** The feature without which a demonstration has nothing to show in a run. */
const NEEDS: Partial<Record<DemonstrationName, keyof Offers>> = {
  crash: "clocks",
  write: "clocks",
  two_leaders: "clocks",
  why: "clocks",
  variables: "clocks",
  lose: "clocks",
  search: "clocks",
  comparison: "clocks",
  cut: "links",
  drop: "links",
  network: "links",
  repair: "links",
};

/** True if a run with these features can show a demonstration. */
export function suits(name: DemonstrationName, offers: Offers | undefined): boolean {
  const feature = NEEDS[name];
  return !feature || !offers || offers[feature];
}

/**
 * Performs a demonstration. Opens a new cluster for it if the current cluster is too small or too
 * damaged, or lacks a feature.
 */
export function perform(name: DemonstrationName, controller: Controller): void {
  if (!controller.time.finishSeek()) {
    return;
  }
  let said = DEMONSTRATIONS[name](controller);
  if (said === undefined && controller.open(FIRST_SCENARIO)) {
    said = joined("sentences", [words.anew, DEMONSTRATIONS[name](controller) ?? ""]);
  }
  if (said !== undefined) {
    controller.say(said);
  }
}

const DEMONSTRATIONS: Record<DemonstrationName, Demonstration> = {
  flaws(controller) {
    controller.selection.showTab("flaws");
    return "";
  },
  crash: withLeader((controller, { id }) => {
    controller.attempt({ crash: { replica: id } });
    controller.play();
    return say(words.crashed, { replica: replicaName(id) });
  }),
  write: withLeader((controller, leader) => {
    const value = write(controller, leader);
    controller.play();
    return say(words.asked, { value });
  }),
  cut: withLeader((controller, leader) => {
    const others = controller.run?.look(running)?.filter(({ id }) => id !== leader.id) ?? [];
    const two = others.slice(-2).map(({ id }) => id);
    if (two.length < 2 || !controller.attempt({ partition: { groups: [two] } })) {
      return undefined;
    }
    controller.play();
    return say(words.cut, { replicas: replicaNames(two) });
  }),
  drop(controller) {
    const { time, run } = controller;
    if (!run?.offers.links) {
      return undefined;
    }
    const oldest = (world: Simulation) => readMessages(world.messages(), 1)[0];
    if (!run.look(oldest) && time.onTo(oldest)) {
      const sentUs = nowUs(controller);
      time.onTo((world) => world.nowUs >= sentUs + UNDER_WAY_US && oldest(world));
    }
    const message = time.onTo(oldest);
    if (!message) {
      return undefined;
    }
    controller.showAs("ring");
    onceDrawn(controller, () => controller.selection.openMenu({ kind: "message", id: message.id }));
    return words.drop;
  },
  network(controller) {
    controller.open(BY_HAND);
    controller.showAs("ring");
    return "";
  },
  variables(controller) {
    controller.set({ isNarratorOff: true });
    controller.open(REPAIR.scenario);
    controller.time.jumpTo(REPAIR.us);
    controller.showAs("ring");
    onceDrawn(controller, () =>
      controller.selection.openMenu({ kind: "replica", id: REPAIR.leader }, true),
    );
    return words.variables;
  },
  two_leaders: withLeader((controller, { id }) => {
    controller.attempt({ isolate: { replica: id } });
    const found = controller.time.onTo(
      (world) => running(world).filter(({ role }) => role === "leader").length > 1,
    );
    return found && say(words.two_leaders, { replica: replicaName(id) });
  }),
  search(controller) {
    controller.instruments?.search("goal");
    return "";
  },
  lose(controller) {
    controller.open(LOSES_A_WRITE);
    controller.selection.showTab("story");
    controller.showAs("ring");
    controller.play();
    return words.lose;
  },
  repair(controller) {
    const view = controller.run?.look((world) => world.view());
    if (!view?.offers.links || view.violation) {
      return undefined;
    }
    // A replica with a damaged disk can't restart, and must not keep the others down.
    const stopped = view.replicas.filter(({ status, corrupt }) => status !== "running" && !corrupt);
    controller.press(
      { heal_all: {} },
      ...stopped.map(({ id: replica, status }) =>
        status === "paused" ? { resume: { replica } } : { restart: { replica } },
      ),
    );
    controller.play();
    return words.repaired;
  },
  back(controller) {
    goBack(controller);
    return say(words.back, { time: seconds(nowUs(controller)) });
  },
  branch(controller) {
    // The branches are listed below the side panel.
    controller.selection.showPanel();
    goBack(controller);
    const replica = controller.run?.look((world) => leaderIn(world) ?? running(world)[0]);
    return replica && controller.attempt({ crash: { replica: replica.id } })
      ? say(words.branch, { replica: replicaName(replica.id), time: seconds(nowUs(controller)) })
      : undefined;
  },
  why: withLeader((controller, leader) => {
    const waiting = (world: Simulation) =>
      running(world).find(
        (it) =>
          it.role === "leader" &&
          it.log.last_index > it.commit_index &&
          !world.isCommitted(it.id, it.log.last_index),
      );
    if (!controller.run?.look(waiting)) {
      write(controller, leader);
    }
    const replica = controller.time.onTo(waiting);
    if (!replica) {
      return undefined;
    }
    const index = replica.log.last_index;
    controller.selection.showTab("inspect");
    controller.selection.inspect({ kind: "entry", replica: replica.id, index });
    return say(words.why, { index });
  }),
  diagram(controller) {
    controller.showAs("spacetime");
    return "";
  },
  rules(controller) {
    controller.selection.showTab("rules");
    return "";
  },
  comparison(controller) {
    controller.showAs("comparison");
    return "";
  },
  clients(controller) {
    controller.showAs("clients");
    return "";
  },
  plots(controller) {
    controller.showAs("plots");
    return "";
  },
  link(controller) {
    void controller.sharing.copyLink();
    return controller.state.status;
  },
};

/**
 * Wraps a demonstration that needs a leader, so that it first advances time until a leader exists.
 */
function withLeader(
  demonstration: (controller: Controller, leader: ReplicaView) => string | undefined,
): Demonstration {
  return (controller) => {
    const leader = controller.run?.offers.clocks ? controller.time.onTo(leaderIn) : undefined;
    return leader && demonstration(controller, leader);
  };
}

/** Calls `open` after the next frame, because a menu needs its subject to be drawn. */
function onceDrawn(controller: Controller, open: () => void): void {
  const leave = controller.observe({
    drawFrame() {
      leave();
      queueMicrotask(open);
    },
  });
}

function running(world: Simulation): ReplicaView[] {
  return world.view().replicas.filter(({ status }) => status === "running");
}

function leaderIn(world: Simulation): ReplicaView | undefined {
  const { replicas, leader } = world.view();
  return replicas.find(({ id }) => id === leader);
}

function nowUs({ run }: Controller): number {
  return run?.look((world) => world.nowUs) ?? 0;
}

/**
 * Sends a write to the key `x`, and returns the written value. The value is the entry's expected
 * log index, so that each write looks different.
 */
function write(controller: Controller, leader: ReplicaView): string {
  const value = String(leader.log.last_index + 1);
  controller.requests
    .submit({ put: { key: "x", value } }, { target: leader.id })
    .catch(() => undefined);
  return value;
}

function goBack(controller: Controller): void {
  controller.selection.inspect(undefined);
  // At the very beginning there is no past yet.
  if (controller.time.endUs < BACK_US) {
    controller.time.jumpTo(BACK_US);
  }
  const fromUs = nowUs(controller);
  controller.time.jumpTo(Math.max(Math.floor(fromUs / 2), fromUs - BACK_US));
}
