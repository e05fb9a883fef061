/** The verdicts on random runs without a stage, and on the logs of other programs. */
import { readdirSync, readFileSync } from "node:fs";
import { FAULTS } from "../../src/features/own/judge/protocol.js";
import { expect, test } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { reportText } from "../report/text.js";
import { EVERY_CASE } from "../wide.js";
import { afterRun, afterRuns, page as model } from "./model/bench.js";
import { ONE_SERVER, solution } from "./workbench.js";

const CORRECT = model.EXAMPLES.right.code ?? "";

test("the correct replica passes, and a seed gives the same run", { tag: "@wide" }, async () => {
  expect(CORRECT.split("\n").length).toBeLessThan(150);
  const runs = EVERY_CASE ? 10 : 2;
  const { verdict, workbench } = await afterRuns(CORRECT, { runs });
  expect(verdict).toContain(`${runs} runs passed`);
  expect(verdict).toMatch(/Shown: failover.*Shown: Raft's rules/s);
  const ofSeed = async (seed: number) => {
    await workbench.showSeed(seed);
    expect(workbench.report?.seed).toBe(seed);
    return JSON.stringify(workbench.report);
  };
  // Passing runs are not cached, so each is run again.
  const [first, second, again] = [
    JSON.stringify(workbench.report),
    await ofSeed(2),
    await ofSeed(1),
  ];
  expect([again === first, second === first]).toEqual([true, false]);
  expect(/"kind":"kill"/.test(first + second)).toBe(true);
  expect(/"kind":"hold"/.test(first + second)).toBe(true);
});

test("one server without replication gets no verdict, unless the faults are the user's own", async () => {
  const { verdict, workbench } = await afterRuns(ONE_SERVER, { runs: 10 });
  expect(verdict).toMatch(/^There is no verdict.*served while n1 was/s);
  expect(reportText(workbench.report)).toMatch(/Not decided.*served while n1 was/s);

  const faults = FAULTS.filter((fault) => fault !== "figure-8");
  expect((await afterRuns(ONE_SERVER, { runs: 10, faults })).verdict).toContain("10 runs passed");
});

test("a replica that saves and reports nothing is advised in the workbench's words", async () => {
  const quiet = CORRECT.replace("disk.save({ term, vote, log })", "{}").replace("onShow", "unused");
  const { verdict, workbench } = await afterRun(quiet);
  expect(verdict).toMatch(/Not tested: restarts.*disk\.save.*Not tested: Raft's rules.*onShow/s);
  expect(verdict).not.toMatch(/--|RAFTARIUM|standard error/);
  expect(reportText(workbench.report)).toMatch(/Not tested: restarts.*led when \(guessed/s);

  const unvoted = await afterRun(quiet.replace("votes.add(from).size", "votes.size"));
  expect(unvoted.verdict).toMatch(
    /Clue: The judge recognised no heartbeat.*Are votes counted.*Details/s,
  );
});

// The workbench shows the first seed that fails, so later seeds would only add rows.
for (const [id, firstFailing, expected] of [
  ["puzzle-1", 1, /old answer/],
  ["puzzle-2", 2, /voted/],
  ["puzzle-3", 1, /entr/],
] as const) {
  const { name, code = "" } = model.EXAMPLES[id];
  test(`the fault of ${name} is found`, async () => {
    const { verdict, checklist, heading, marked } = await afterRuns(
      code,
      { runs: firstFailing },
      true,
    );
    expect(verdict).toMatch(expected);
    expect(textsIn(checklist, "li.chosen")).toEqual([expect.stringContaining(`: ${heading}`)]);
    expect(marked).toBeTruthy();
  });
}

const handler = (line: string) => `function onMessage(from, body) {\n${line}\n}`;

test("code that can't go on is told why and where", async () => {
  const talks = `${handler("")} const onInit = () => send("n1", { type: "hello" });`;
  for (const [code, verdict] of [
    [handler("let a = ;"), /syntax error\s+Line 2: /],
    [handler("if (from) {"), /Line \d: A closing brace is missing/],
    [handler("(async () => {\nawait 1; fetch; })();"), /Line 3: .*'fetch' is not defined/],
    [handler("send(from, {});"), /Answer a client with reply/],
    [`${talks} const onShow = () => ({ role: "candidate" });`, /sent no request for votes/],
    ["let a;", /no function onMessage/],
    [handler("body.no.term;"), /threw an error\s+Line 2: TypeError.*term/],
    [`async ${handler("await 1; fetch;")}`, /Line 2: .*'fetch' is not defined/],
    // At some points of a loop, the interpreter names an earlier line.
    [handler("if (!from) {\nlog(from);\n}\nwhile (true) {}"), /endless loop\s+Line 5/],
    [
      handler("if (!from) {\nfor (const a of []) {\nlog(a);\n}\n}\nwhile (true) {}"),
      /endless loop\s+Line [17]\b/,
    ],
    [
      `${handler("const f = (n) => n < 2 || f(n - 1) + f(n - 2); f(60);")}\nfunction unused() {\nfor (;;) {}\n}`,
      /endless loop\s+Line [12]/,
    ],
    [handler("try { while (from) body.a = 1; } catch {}"), /endless loop\s+Line 2/],
    [
      handler(`const { m } = structuredClone({ m: new Map([[1, new Set([2])]]) });
        console.table(m); console.assert(false, "so");
        queueMicrotask(() => { throw Error([...m.get(1), crypto.randomUUID().length]) });`),
      /Line 4: Error: 2,36/,
    ],
    [handler("send(2, body);"), /Line 2: .*must be a name/],
    [handler("for (;;) send(from, body);"), /Line 2: .*more than 2000 messages/],
  ] as const) {
    expect.soft((await afterRun(code)).verdict, code).toMatch(verdict);
  }
});

test("code that uses `reply` is not advised to use it", async () => {
  const code = solution("store").replace("value: store.get(key)", "value: store[key]");
  const { verdict } = await afterRun(code, "store");
  expect(verdict).toMatch(/read_ok.* has the key/);
  expect(verdict).not.toContain("not with send");
});

test("a log and a store each show leaders, losses and the failure", async () => {
  const folder = new URL("../../../src/extras/import/tests/readers/files/", import.meta.url);
  const store = readdirSync(new URL("store", folder), { recursive: true, encoding: "utf8" })
    .filter((path) => /\.\w+$/.test(path))
    .map((path) => `store/${path.replaceAll("\\", "/")}`);
  for (const [names, said] of [
    [["raft.log"], /TestRejoin3B failed.*S1, term 2.*S0 → S1: the link was cut/s],
    [store, /old answer.*n1, term 2.*n0 → n1: the link was cut/s],
  ] as const) {
    const files = names.map((name) => ({
      name,
      file: new File([readFileSync(new URL(name, folder))], name),
    }));
    const run = await model.readLogs({ files, initial: "" }, new AbortController().signal);
    expect(reportText(JSON.parse(run))).toMatch(said);
  }
});
