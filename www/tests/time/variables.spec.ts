/** The page “Variables” of a menu on the stage, while the reader steps. */

import how from "../../../src/text/en/how.json" with { type: "json" };
import words from "../../../src/text/en/stage-menus.json" with { type: "json" };
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { menuVariables, variableList } from "../../src/cluster/stage/menu/variable-list.js";
import { COMMANDS } from "../../src/model/commands.js";
import { perform } from "../../src/model/demonstrations.js";
import { TRACKED_MAX } from "../../src/model/world/detail-cache.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { textIn, textsIn } from "../rendered.js";

function listOf(lab: Laboratory, id: number) {
  return variableList(menuVariables({ kind: "replica", id }, lab.controller.state));
}

function stepToCommit(lab: Laboratory): void {
  lab.open("log-repair", 565_000);
  while (lab.view.replicas[0]?.commit_index === 3) {
    lab.controller.steps.forwards("event");
  }
  lab.drawFrame();
}

test("all values that a step has changed are marked with their old ones, until the next step", ({
  lab,
}) => {
  stepToCommit(lab);
  expect(textsIn(listOf(lab, 1), "mark")).toEqual(["3 → 4", "3 → 4", "R2:2 → 5", "R2:0 → 4"]);
  expect(textIn(listOf(lab, 1))).toContain(words.next_index_shortcuts);
  expect(textsIn(listOf(lab, 2), "mark")).toEqual([]);
  expect(textIn(listOf(lab, 2))).not.toContain("nextIndex");
  lab.controller.steps.forwards("event");
  expect(textsIn(listOf(lab, 1), "mark")).toEqual([]);
});

test("playing, a step back and an action clear the marks", ({ lab }) => {
  const { controller } = lab;
  for (const clear of [
    () => controller.play(),
    () => controller.steps.back(),
    () => controller.actions.apply({ time_out: { replica: 2 } }),
  ]) {
    stepToCommit(lab);
    clear();
    controller.pause();
    lab.awaitSeek();
    expect(textsIn([listOf(lab, 1), listOf(lab, 2)], "mark"), String(clear)).toEqual([]);
  }
});

test("a step by sentences marks its changes too", ({ lab }) => {
  lab.open("log-repair");
  lab.controller.pace.speed = 0.1;
  const marks = [];
  while (lab.view.now_us < 565_000) {
    COMMANDS.stepForward.run(lab.controller);
    while (lab.controller.playing) {
      lab.drawFrame();
    }
    expect(lab.controller.state.statusLine?.kind).not.toBe("step_forwards");
    marks.push(...textsIn(listOf(lab, 1), "mark"));
  }
  expect(marks).toContain("R2:4 → 2");
});

test("a large cluster lists only those of a leader's followers whose values have changed", ({
  lab,
}) => {
  const followersAfterAnAnswer = (replicas: number) => {
    lab.open({ replicas, seed: 1, actions: [{ at_us: 1_000, do: { time_out: { replica: 1 } } }] });
    while (!lab.simulation.replica(1, 0).followers.some(({ match_index }) => match_index > 0)) {
      lab.controller.steps.forwards("no_tick");
    }
    lab.drawFrame();
    const all = menuVariables({ kind: "replica", id: 1 }, lab.controller.state);
    expect(all.filter(({ follower }) => !follower)).toHaveLength(5);
    return all.filter(({ name }) => name === "matchIndex");
  };
  expect(followersAfterAnAnswer(TRACKED_MAX)).toHaveLength(TRACKED_MAX - 1);
  expect(followersAfterAnAnswer(TRACKED_MAX + 1)).toMatchObject([{ old: "0", value: "1" }]);
});

test("the help's task turns the narrator off, and its steps show nextIndex fall and rise", async ({
  lab,
}) => {
  const { controller } = lab;
  controller.pace.speed = 0.1;
  perform("variables", controller);
  lab.drawFrame();
  await Promise.resolve();
  expect(controller.state).toMatchObject({ playing: false, status: how.variables });
  const marks = [];
  for (let press = 0; press < 12; press += 1) {
    COMMANDS.stepForward.run(controller);
    const { opened } = controller.state;
    const all = opened ? menuVariables(opened, controller.state) : [];
    marks.push(...all.filter((it) => it.name === "nextIndex" && it.follower === "R2" && it.old));
  }
  expect(marks.map(({ old, value }) => [old, value])).toEqual([
    ["4", "2"],
    ["2", "5"],
  ]);
});

test("the reply to an old leader blames the request's term, and not its own", ({ lab }) => {
  lab.open("log-repair", 470_000);
  const messages = readMessages(lab.simulation.messages(), Infinity);
  const reply = messages.find(({ kind }) => kind === "append_rejected");
  const list = menuVariables({ kind: "message", id: reply?.id ?? 0 }, lab.controller.state);
  expect(textIn(variableList(list))).toMatch(/^term 2 success false: the request's term/);
});

test("a message's variables are its arguments from Figure 2", ({ lab }) => {
  lab.open("log-repair", 545_000);
  const [append] = readMessages(lab.simulation.messages(), Infinity).filter(({ to }) => to === 2);
  const list = menuVariables({ kind: "message", id: append?.id ?? 0 }, lab.controller.state);
  expect(textIn(variableList(list))).toMatch(
    /^term 3 prevLogIndex 3 prevLogTerm 2 leaderCommit 3 .*entries\[\] 1 entry$/,
  );
});
