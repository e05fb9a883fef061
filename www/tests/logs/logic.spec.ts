/** The answers, runs, quiz and editing of a table of logs, without a browser. */

import { expect, test } from "@playwright/test";
import { omitsNoOps } from "../../pkg/raftarium.js";
import { flawsText } from "../../src/base/text/flaws.js";
import { translated, worded } from "../../src/base/text/say.js";
import { PAPER_FIGURES } from "../../src/features/authoring/logs/examples.js";
import { type Demo, findingsOf, safety, vote } from "../../src/features/authoring/logs/findings.js";
import { tableOf } from "../../src/features/authoring/logs/from-cluster.js";
import type { Given } from "../../src/features/authoring/logs/given.js";
import { candidateIn, rowNamed } from "../../src/features/authoring/logs/links.js";
import { questionsOf } from "../../src/features/authoring/logs/quiz.js";
import { sheetOf } from "../../src/features/authoring/logs/scene.js";
import { clusterOf, storyOf, storyText } from "../../src/features/authoring/logs/to-cluster.js";
import { screenOf } from "../../src/features/authoring/story/pictures.js";
import { goOn, inCopy, playedTo } from "../../src/model/world/copies.js";
import { seatedClients } from "../../src/model/world/details.js";
import type { Scene } from "../../src/picture/scene/scene.js";
import { THEME } from "../geometry/pictures.js";
import { inLanguage, PSEUDO, strayEnglish } from "../languages.js";
import { FROM_TEN, given, SEVEN, TRAP } from "./tables.js";

const termsOf = (scene: Scene | undefined) =>
  scene?.replicas.map(({ log }) => log?.entries?.map(({ term }) => term)) ?? [];

/** Returns the rows that a reader gets after the first and the last step of a run, and the names that grant a vote. */
function play(logs: Given, { request }: Demo) {
  const text = storyText(storyOf(logs, request));
  const view = "election" in request ? "lifelines" : "logs";
  const { steps } = screenOf(text, false, { view, width: 280 }, THEME);
  // A story that stops early never reaches its last caption.
  expect(steps.at(-1)?.caption).toBe(text.match(/(?<=^> ).*/gm)?.at(-1) ?? "");
  const rowsAfter = (step: number) =>
    (steps.at(step)?.description ?? "").split(". ").map((row) => ({
      role: /: (\w+)/.exec(row)?.[1],
      terms: [...row.matchAll(/term (\d+)/g)].slice(1).map(([, term]) => Number(term)),
    }));
  const grants = steps.flatMap(({ picture }) => [
    ...picture.matchAll(/>([^<]*) → [^<]*voteGranted=true/g),
  ]);
  return {
    first: rowsAfter(0),
    last: rowsAfter(-1),
    voters: grants.flatMap(([, names = ""]) => names.split(", ")),
  };
}

test("the laboratory's figures have the paper's answers", () => {
  expect(Object.values(PAPER_FIGURES).map((text) => given(text).answers.safe_through)).toEqual([
    7, 9, 1, 3,
  ]);
});

test("every offered run plays, and shows what its button says", () => {
  for (const text of [...Object.values(PAPER_FIGURES), SEVEN, TRAP, FROM_TEN, "a:\nb:"]) {
    const logs = given(text);
    const table = termsOf(sheetOf(logs, false).scene);
    const demos = logs.table.rows.flatMap((_, row) =>
      findingsOf(logs, {
        row,
        index: logs.table.first_index - 1 + (table[row]?.length ?? 0),
      }).flatMap(({ demos }) => demos),
    );
    for (const demo of new Map(demos.map((demo) => [demo.title, demo])).values()) {
      const { request, title } = demo;
      const { first, last, voters } = play(logs, demo);
      expect(
        ("history" in request ? last : first).map(({ terms }) => terms),
        title,
      ).toEqual(table);
      if ("election" in request) {
        const { row } = request.election;
        expect(logs.answers.ballots[row], title).toMatchObject({
          wins: last[row]?.role === "leader",
          voters: last.flatMap((_, at) => (at === row || voters.includes(logs.name(at)) ? at : [])),
        });
      } else if ("loss" in request) {
        const column = request.loss.index - logs.table.first_index;
        const holds = [first, last].map((rows) =>
          rows.some(({ terms }) => terms[column] === logs.entry(request.loss)?.term),
        );
        expect(holds, title).toEqual([true, false]);
      } else if ("repair" in request) {
        const running = last.filter(({ role }) => role !== "crashed");
        expect(new Set(running.map(({ terms }) => String(terms))).size, title).toBe(1);
      }
    }
  }
});

test("a vote uses the author's names", () => {
  const { last, voters } = play(given(SEVEN), vote(given(SEVEN), 1));
  expect(last.slice(0, 2)).toMatchObject([{ role: "crashed" }, { role: "leader" }]);
  expect(voters).toEqual(["b", "e", "f"]);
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
  const rows = [{ name: "(a)" }, { name: "S2" }];
  const written = ["（a）", "S2 (follower)", "S"];
  expect(written.map((name) => rowNamed(rows, name))).toEqual([0, 1, -1]);
  expect(hashes.map((hash) => candidateIn(hash, "t.1"))).toEqual([
    "São P.",
    "5%",
    undefined,
    undefined,
  ]);
});

test("the laboratory's cluster gives its table back, shows no bug, and lives on", () => {
  for (const logs of [PAPER_FIGURES[6], PAPER_FIGURES[7]].map(given)) {
    const recording = clusterOf(logs);
    inCopy(recording, recording.seed, (world) => {
      playedTo(world, recording.end?.events ?? 0);
      expect(tableOf(world, logs)?.rows).toEqual(logs.table.rows);
      expect(flawsText(world.view(), undefined)).toContain("Planted flaw");
      expect(flawsText(world.view(), { omitsNoOps: omitsNoOps(recording.scenario) })).toBe("");
      expect(seatedClients(world.view()).filter(({ away }) => away)).toEqual([]);
      // Figure 7's leader commits nothing until it has an entry of its own term.
      world.apply({ request: { operation: { put: { key: "x", value: "1" } } } });
      goOn(world, world.nowUs + 2_000_000);
      expect(world.view().replicas.filter(({ commit_index }) => commit_index < 8)).toEqual([]);
    });
  }
});

test("answers, doubts, quizzes and runs have no English outside the catalogue", () =>
  inLanguage(PSEUDO, () => {
    const tables = [SEVEN, TRAP, FROM_TEN, "a: 2 1", "a: 112\nb: ?\nc: ?"].map(given);
    const texts = tables.flatMap((logs) => {
      const questions = questionsOf(logs);
      const findings = [
        ...logs.table.rows.flatMap((_, row) => findingsOf(logs, { row })),
        ...questions.map(({ reply }) => reply([0])),
      ];
      const captions = ({ request }: Demo) =>
        storyText(storyOf(logs, request)).match(/^>.*/gm) ?? [];
      return [
        ...[...logs.doubts, ...logs.sentences.assumptions].map(worded),
        ...questions.flatMap(({ text, options }) => [text, ...options.map(({ label }) => label)]),
        ...findings.flatMap(({ claim, reason }) => [claim, reason]),
        ...findings
          .flatMap(({ demos }) => demos)
          .flatMap((demo) => [demo.label, demo.title, ...captions(demo)]),
      ];
    });
    expect(strayEnglish(texts.join("\n"))).toEqual([]);
    expect(() => given("a: 1\nb: x")).toThrow(/2: ⟦"x" /);
    expect(() => clusterOf(given("a: 2 1"))).toThrow(/^⟦/);
  }));

test("a table's recording is the same in every language, and is translated for display", () => {
  const english = clusterOf(given(SEVEN));
  return inLanguage(PSEUDO, () => {
    expect(clusterOf(given(SEVEN))).toEqual(english);
    const { title, story } = english.scenario;
    expect([title, story].flatMap((text) => strayEnglish(translated(String(text))))).toEqual([]);
  });
});
