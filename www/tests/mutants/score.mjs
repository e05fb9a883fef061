// Judges the mutants of the published solution. `cargo xtask score --only mutants` runs it.
//
// A mutant that passes every stage needs a new named test, or a reason in `harmless.json`. The reasons are
// model-labelled. Arguments choose the mutants whose names contain one of them.

import process from "node:process";
import { parseArgs } from "node:util";
import harmless from "./harmless.json" with { type: "json" };
import { failedRun, failedTest, Replicas, SOLUTION } from "./judge.mjs";
import { mutantsOf } from "./mutate.mjs";

const { values, positionals } = parseArgs({
  options: { runs: { type: "string", default: "30" } },
  allowPositionals: true,
});
const runs = Number(values.runs);
const reasons = new Map(
  harmless.flatMap(({ reason, mutants }) => mutants.map((name) => [name, reason])),
);
const mutants = mutantsOf(SOLUTION).filter(
  ({ name }) => positionals.length === 0 || positionals.some((part) => name.includes(part)),
);

/** @returns {never} */
function fail(/** @type {string} */ message) {
  console.error(`error: ${message}`);
  process.exit(1);
}

if (!/^\d+$/.test(values.runs)) fail("--runs needs a whole number");
if (mutants.length === 0) fail("no mutant has such a name");
const solution = new Replicas(SOLUTION);
const alarm = failedTest(solution) ?? failedRun(solution, runs);
if (alarm) fail(`the unchanged solution fails: ${alarm}`);

const counts = { byTest: 0, byRun: 0, harmless: 0, unexplained: 0 };
const problems = [];
for (const { name, line, code } of mutants) {
  const replicas = new Replicas(code);
  const test = failedTest(replicas);
  const failure = test ?? failedRun(replicas, runs);
  const reason = reasons.get(name);
  counts[test ? "byTest" : failure ? "byRun" : reason ? "harmless" : "unexplained"] += 1;
  console.log(`line ${line}\t${name}\t${failure ? `fails ${failure}` : "survives"}`);
  if (!failure && !reason) problems.push(`survives without a reason: ${name}`);
  if (failure && reason) problems.push(`is listed as harmless, but fails ${failure}: ${name}`);
}

console.log(`
| mutants | fail a named test | fail one of ${runs} runs of each stage | harmless | without a reason |
|--:|--:|--:|--:|--:|
| ${[mutants.length, ...Object.values(counts)].join(" | ")} |`);
if (problems.length > 0) fail(`see www/tests/mutants/harmless.json\n${problems.join("\n")}`);
