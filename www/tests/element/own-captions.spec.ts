/** An author's own caption stands under what it describes. These tests need no browser. */
import { expect, test } from "@playwright/test";
import type { Action, Notice, Scenario, View } from "../../pkg/raftarium.js";
import {
  type Caption,
  narratedStepsOf,
  stepsOf,
  suggestedCaptions,
} from "../../src/cluster/captions/moments.js";
import { goOn, inCopy, playedTo } from "../../src/model/world/copies.js";
import { type Learner, put, withLearner } from "../lessons/learner.js";
import { EVERY_CASE, seeds } from "../wide.js";
import { CRASH, randomRun } from "./random-run.js";

const STEP_US_MAX = 5_000_000;

/** Makes each action that is possible after its delay, as an author does in the laboratory. */
function record(learner: Learner, scenario: Partial<Scenario>, moves: [number, Action][]) {
  const { controller } = learner;
  learner.guide.close();
  expect(controller.open(JSON.stringify(scenario)), controller.state.failure).toBe(true);
  for (const [delayUs, action] of moves) {
    controller.time.jumpTo(learner.view.now_us + delayUs);
    controller.actions.attemptQuietly(action);
  }
  return {
    captions: suggestedCaptions(controller.session.world()),
    recording: learner.simulation.recording(),
    link: `#${learner.simulation.link({ paused: true }).fragment}`,
  };
}

/** Plays the captions in the guide, and returns the cluster at the beginning and the end of each step. */
function play(learner: Learner, link: string, captions: readonly Caption[]) {
  const steps = stepsOf(captions);
  learner.guide.open();
  learner.controller.open(JSON.stringify({ title: "Mine", recording: link, steps }));
  expect(learner.state.lesson.title, learner.controller.state.failure).toBe("Mine");
  return steps.map(() => {
    const first = learner.view;
    if (learner.state.phase === "moving") {
      learner.guide.next();
    }
    expect(learner.state.mistake).toBeUndefined();
    const last = learner.view;
    learner.guide.next();
    return { first, last };
  });
}

const running = ({ replicas }: View) => replicas.filter(({ status }) => status === "running");
const roles = (view: View) => running(view).map(({ role }) => role);

test(
  "a put's step ends with full stores, a crash's before the campaign, and an election's with its leader",
  withLearner((learner) => {
    const { captions, link } = record(learner, { seed: 7 }, [
      [1_000_000, put("1")],
      [60_000_000, CRASH],
    ]);
    const [, , write, crash, election] = play(learner, link, captions);
    expect(write?.first.clients[0]?.current).toBeDefined();
    expect(write?.last.clients[0]?.current).toBeUndefined();
    expect(write?.last.replicas.map(({ keys }) => keys)).toEqual([1, 1, 1, 1, 1]);
    expect(write?.last.now_us).toBeLessThan(1_300_000);
    const followers = ["follower", "follower", "follower", "follower"];
    expect(crash && [roles(crash.first), roles(crash.last)]).toEqual([followers, followers]);
    expect(election && roles(election.first)).toContain("candidate");
    expect(election && roles(election.last)).toContain("leader");

    // Without a caption of its own, the election is a consequence of the crash.
    const [, , , failover] = play(learner, link, captions.toSpliced(4, 1));
    expect(failover && roles(failover.last)).toContain("leader");
  }),
);

test(
  "an election's step shows the consequences that had to wait for a new leader",
  withLearner((learner) => {
    const { captions, link } = record(learner, { seed: 7 }, [
      [1_000_000, { isolate: { replica: "leader" } }],
      [0, put("1")],
      [10_000_000, { heal_all: {} }],
    ]);
    const [, , , write, election] = play(learner, link, captions);
    expect(captions[4]?.key).toContain("leader_elected");
    expect(write?.last.clients[0]?.current).toBeDefined();
    expect(election?.last.clients[0]?.current).toBeUndefined();
    expect(election?.last.replicas.map(({ keys }) => keys).sort()).toEqual([0, 1, 1, 1, 1]);
  }),
);

test(
  "an action at the very moment of a victory belongs to the next step, and the election keeps its own",
  withLearner((learner) => {
    const crash: [number, Action] = [1_000_000, CRASH];
    const victoryUs = record(learner, { seed: 7 }, [crash]).captions.at(-2)?.at_us ?? 0;
    for (const action of [put("1"), CRASH]) {
      const run = record(learner, { seed: 7 }, [crash, [victoryUs - 1_000_000, action]]);
      expect(run.captions[3]?.key).toContain("leader_elected");
      const [, , , election, next] = play(learner, run.link, run.captions);
      const hasActed = (view: View) =>
        view.clients[0]?.current !== undefined || running(view).length < 4;
      expect(election && roles(election.last)).toContain("leader");
      expect([election && hasActed(election.last), next && hasActed(next.first)]).toEqual([
        false,
        true,
      ]);

      // The step also ends there if it is watched, and not skipped.
      learner.guide.show(2);
      learner.guide.next();
      learner.watch(() => expect(hasActed(learner.view)).toBe(false));
      learner.drawFrame();
      expect(learner.view.events).toBe(election?.last.events);

      // The narrator holds back an action that has its caption's time.
      const narrated = narratedStepsOf(run.captions, run.recording).slice(3, 5);
      expect(narrated.map(({ at_us }) => at_us)).toEqual([victoryUs, victoryUs + 1]);
    }
  }),
);

test(
  "the last action keeps its consequences under slow timers, but not those of a later planned action",
  withLearner((learner) => {
    const slow = { seed: 7, timing: { tick_us: 100_000 } };
    const failover = record(learner, slow, [[5_000_000, CRASH]]).captions;
    expect(failover.at(-2)?.key).toContain("leader_elected");
    expect(failover.at(-2)?.at_us).toBeGreaterThan(6_000_000);

    const planned = { seed: 7, actions: [{ at_us: 3_000_000, do: CRASH }] };
    const { captions, link } = record(learner, planned, [[1_000_000, put("1")]]);
    expect(play(learner, link, captions).at(-1)?.last.replicas).not.toContainEqual(
      expect.objectContaining({ status: "crashed" }),
    );
  }),
);

test(
  "a run that a violation stops has no step after it",
  withLearner((learner) => {
    learner.guide.close();
    learner.controller.open("votes-twice");
    learner.controller.time.jumpTo(20_000_000);
    expect(learner.view.violation).toBeDefined();
    const captions = suggestedCaptions(learner.controller.session.world());
    const link = `#${learner.simulation.link({ paused: true }).fragment}`;
    expect(play(learner, link, captions).at(-1)?.last.violation).toBeDefined();
  }),
);

/** The roles, logs, stores and waiting requests. */
function picture({ replicas, clients }: View) {
  return [
    replicas.map(({ status, role, log, last_applied }) => [status, role, log, last_applied]),
    clients.map(({ current }) => current?.operation),
  ];
}

function checkRandomRun(learner: Learner, seed: number): void {
  const { scenario, moves, draw } = randomRun(seed);
  const { captions, recording, link } = record(learner, scenario, moves);
  // Every other author removes some captions.
  const kept = captions.filter(({ key }) => key === "end" || seed % 2 === 0 || draw(3) > 0);
  const played = play(learner, link, kept);
  const actionsUs = (recording.interventions ?? []).map(({ at_us }) => at_us);
  inCopy(recording, seed, (world) => {
    const notices: Notice[] = [];
    while (world.proceedUntil(captions.at(-1)?.at_us ?? 0, 100) > 0) {
      notices.push(...world.notices());
    }
    const subjects = kept.slice(0, -1).map(({ key, at_us }) => {
      const victory = key.includes("leader_elected") && JSON.parse(key).leader_elected;
      const started = JSON.stringify({ election_started: victory });
      const campaign = notices.find(({ what }) => JSON.stringify(what) === started);
      return { key, at_us, victory, beginsUs: campaign?.at_us ?? at_us };
    });
    for (const [index, { key, at_us, victory, beginsUs }] of subjects.entries()) {
      const { first, last } = played[index] as (typeof played)[number];
      const label = `seed ${seed}: ${key}`;
      const previousUs = played[index - 1]?.last.now_us ?? 0;
      const causeUs = actionsUs.findLast((us) => us <= at_us) ?? -Infinity;
      const nextUs = Math.min(...subjects.slice(index + 1).map((later) => later.beginsUs));
      const endUs = key === "start" ? 0 : Math.min(nextUs - 1, causeUs + STEP_US_MAX);
      const limitUs = Math.max(at_us, endUs);
      // An action in the middle of a campaign has its own step first.
      expect(first.now_us, label).toBe(victory ? Math.max(beginsUs, previousUs) : at_us);
      expect(last.now_us, label).toBeGreaterThanOrEqual(at_us);
      expect(last.now_us, label).toBeLessThanOrEqual(limitUs);
      playedTo(world, last.events);
      goOn(world, limitUs);
      const leads = (view: View) =>
        running(view).some(({ role, term }) => role === "leader" && term === victory.term);
      expect(!victory || leads(last), label).toBe(true);
      // An election's step ends early if its winner stops leading, or an action shares its microsecond.
      if (!victory || (leads(world.view()) && !actionsUs.includes(at_us))) {
        expect(picture(last), label).toEqual(picture(world.view()));
      }
    }
  });
}

test(
  "each step of a random run shows its own action or election, and no later one",
  { tag: "@wide" },
  withLearner((learner) => {
    const pinned = [
      73, // A winner stops leading before the next caption.
      618_354_608, // A winner is crashed at the moment of its victory.
    ];
    for (const seed of [...seeds(EVERY_CASE ? 300 : 6, 1), ...pinned]) {
      checkRandomRun(learner, seed);
    }
  }),
);
