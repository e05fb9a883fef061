/** Checks that the page's wording keeps in step with the sentences of the judge and the importers. No browser is needed. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "@playwright/test";
import { CHECKS, inOwnWords } from "../../src/own/judge/advice.js";
import type { Failure } from "../../src/report/run.js";
import { longRun } from "../long-run.mjs";

/** Returns the Rust of a package, without its tests. */
function sourceOf(name: string): string {
  const folder = fileURLToPath(new URL(`../../../src/${name}`, import.meta.url));
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".rs") && !file.includes("tests"))
    .map((file) => readFileSync(join(folder, file), "utf8"))
    .join("\n");
}

test("each sentence that the page recognises by its first words exists", () => {
  const judge = sourceOf("judge");
  expect(CHECKS.filter(([opening]) => !judge.includes(`"${opening}`))).toEqual([]);
});

test("no check of the judge names a flag or a folder in the editor", () => {
  const found = sourceOf("judge").matchAll(/const CHECK_\w+: &str =\s+"(.*)";/g);
  const checks = Array.from(found, ([, check = ""]) => check);
  const isOfProcesses = (check: string) => /--[a-z]|RAFTARIUM_/.test(check);
  expect(checks.filter(isOfProcesses).length).toBeGreaterThan(0);
  const failure: Failure = {
    kind: "raft",
    title: "",
    what: "",
    at_us: 0,
    operations: [],
    contradicting: [],
    steps: [],
    is_at_start: false,
  };
  for (const check of checks) {
    const run = inOwnWords({ ...longRun(10), failure: { ...failure, check } }, undefined);
    expect(run.failure?.check).toBeTruthy();
    expect(isOfProcesses(run.failure?.check ?? ""), check).toBe(false);
  }
});
