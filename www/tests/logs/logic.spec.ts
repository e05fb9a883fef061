/** The answers, runs, quiz and editing of a table of logs, without a browser. */
import { expect, test } from "@playwright/test";
import { omitsNoOps } from "../../pkg/raftarium.js";
import { goOn, inCopy, playedTo } from "../../src/core/world/copies.js";
import { PAPER_FIGURES } from "../../src/logs/examples.js";
import { type Demo, findingsOf, safety, vote } from "../../src/logs/findings.js";
import { tableOf } from "../../src/logs/from-cluster.js";
import type { Given } from "../../src/logs/given.js";
import { candidateIn } from "../../src/logs/links.js";
import { questionsOf } from "../../src/logs/quiz.js";
import { Replay } from "../../src/logs/replay.js";
import { sheetOf } from "../../src/logs/scene.js";
import type { Sheet } from "../../src/stage/paint/given/plan.js";
import { seatedClients } from "../../src/stage/scene/simulated.js";
import { flawsText } from "../../src/text/flaws.js";
import { FROM_TEN, given, SEVEN, TRAP } from "./tables.js";

const termsOf = ({ scene }: Sheet) =>
  scene.replicas.map(({ log }) => log?.entries?.map(({ term }) => term));

/** Plays a run to its end, and returns its first and last pictures. */
function play(logs: Given, demo: Demo) {
  const replay = new Replay(logs, demo);
  const first = replay.picture();
  let last = first;
  while (!replay.hasEnded) {
    replay.advance(700);
    last = replay.picture();
  }
  replay.goTo(0, "beginning");
  expect(termsOf(replay.picture().sheet)).toEqual(termsOf(first.sheet));
  replay.close();
  return { first, last };
}

test("the laboratory's figures have the paper's answers", () => {
  expect(Object.values(PAPER_FIGURES).map((text) => given(text).answers.safe_through)).toEqual([
    7, 9, 1, 3,
  ]);
});

test("every offered run plays, and shows what its button says", () => {
  for (const text of [...Object.values(PAPER_FIGURES), SEVEN, TRAP, FROM_TEN, "a:\nb:"]) {
    const logs = given(text);
    const table = termsOf(sheetOf(logs, false));
    const demos = logs.table.rows.flatMap((_, row) =>
      findingsOf(logs, {
        row,
        index: logs.table.first_index - 1 + (table[row]?.length ?? 0),
      }).flatMap(({ demos }) => demos),
    );
    for (const demo of new Map(demos.map((demo) => [demo.title, demo])).values()) {
      const { request, title } = demo;
      const { first, last } = play(logs, demo);
      const { replicas } = last.sheet.scene;
      expect(termsOf("history" in request ? last.sheet : first.sheet), title).toEqual(table);
      if ("election" in request) {
        const { row } = request.election;
        expect(logs.answers.ballots[row], title).toMatchObject({
          wins: replicas[row]?.role === "leader",
          voters: last.emphasis.voters,
        });
      } else if ("loss" in request) {
        const holds = [first, last].map(({ sheet }) =>
          sheet.scene.replicas.some(({ log }) => log?.entries?.some(({ isMarked }) => isMarked)),
        );
        expect(holds, title).toEqual([true, false]);
      } else if ("repair" in request) {
        const running = termsOf(last.sheet).filter((_, row) => replicas[row]?.status === "running");
        expect(new Set(running.map(String)).size, title).toBe(1);
      }
    }
  }
});

test("a vote uses the author's names", () => {
  const { replicas } = play(given(SEVEN), vote(given(SEVEN), 1)).last.sheet.scene;
  expect(
    replicas.slice(0, 4).map(({ name, note }) => `${name} ${note?.verdict ?? note?.details}`),
  ).toEqual(["L crashed", "a leader", "b votes for a", "c refuses"]);
});

test("the safe entries are named in a log that holds them all", () => {
  expect(safety(given(SEVEN), { row: 6 })).toMatchObject({
    claim: "Entries 1 to 9 of L are safe.",
    reason: "Entry 10 of L may be lost.",
  });
});

test("a wrong answer gets its run or its reason", () => {
  const [occurs, winners, safe] = questionsOf(given(SEVEN));
  const shows = (request: object) => ({ tone: "bad", demos: [{ request }] });
  expect(occurs?.reply([0])).toMatchObject(shows({ history: {} }));
  expect(winners?.reply([3, 4])).toMatchObject(shows({ election: { row: 1 } }));
  expect(winners?.reply([1, 3, 4, 6])).toMatchObject(shows({ election: { row: 6 } }));
  expect(safe?.reply([10])).toMatchObject(shows({ loss: { index: 10 } }));
  expect(safe?.reply([3]).reason).toContain("can ever lead holds entry 9");
  expect(
    [occurs?.reply([1]), winners?.reply([4, 1, 3]), safe?.reply([9])].map((reply) => reply?.tone),
  ).toEqual(["good", "good", "good"]);
});

test("a quiz asks only what has an answer", () => {
  expect(questionsOf(given("a: 2 1")).map(({ reply }) => reply([1]).reason)).toEqual([
    expect.stringContaining("The term falls"),
  ]);
  expect(questionsOf(given("a: 1\nb: ?\nc: ?"))).toHaveLength(1);
});

test("typing adds an entry with its command, leaves a gap, or shortens the log", () => {
  const logs = given("first index: 5\na: 1 2(x=1)\nb: 1");
  const after = (index: number, term?: number) =>
    logs.withTerm({ row: 1, index }, term).text.split("\n")[2];
  expect([after(6, 2), after(7, 3), after(5)]).toEqual(["b: 1 2(x=1)", "b: 1 _ 3", "b: empty"]);
});

test("a table survives the loss of its line breaks, and a mistake names its line", () => {
  for (const text of [SEVEN, TRAP, FROM_TEN]) {
    expect(given(text.replaceAll("\n", " ")).table).toEqual(given(text).table);
  }
  expect(() => given("a: 1\nb: x")).toThrow(/^Line 2: /);
});

test("a link names a table and a replica", () => {
  const hashes = ["#t.1.elect.S%C3%A3o%20P.", "#t.1.elect.5%", "#t.elect.a", "#t.1"];
  expect(hashes.map((hash) => candidateIn(hash, "t.1"))).toEqual([
    "São P.",
    "5%",
    undefined,
    undefined,
  ]);
});

test("the laboratory's cluster gives its table back, shows no bug, and lives on", () => {
  for (const logs of [PAPER_FIGURES[6], PAPER_FIGURES[7]].map(given)) {
    const recording = logs.laboratory();
    inCopy(recording, recording.seed, (world) => {
      playedTo(world, recording.end?.events ?? 0);
      expect(tableOf(world, logs)?.rows).toEqual(logs.table.rows);
      expect(flawsText(world.view(), undefined)).toContain("Bug");
      expect(flawsText(world.view(), { omitsNoOps: omitsNoOps(recording.scenario) })).toBe("");
      expect(seatedClients(world.view()).filter(({ away }) => away)).toEqual([]);
      // Figure 7's leader commits nothing until it has an entry of its own term.
      world.apply({ request: { operation: { put: { key: "x", value: "1" } } } });
      goOn(world, world.nowUs + 2_000_000);
      expect(world.view().replicas.filter(({ commit_index }) => commit_index < 8)).toEqual([]);
    });
  }
});
