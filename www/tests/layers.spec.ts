/**
 * Keeps the layers in `src`, and the folders of each layer, free of cycles. Each layer uses those below it, so any
 * upward import closes a cycle. These tests need no browser.
 */
import { readdirSync, readFileSync } from "node:fs";
import { posix, sep } from "node:path";
import { expect, test } from "@playwright/test";

type Import = readonly [from: string, to: string];

const SOURCES = new URL("../src/", import.meta.url);

/** Returns every relative path in the scripts' strings, so that types, lazy imports and workers count too. */
function allImports(): Import[] {
  return readdirSync(SOURCES, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.[jt]s$/.test(file))
    .map((file) => file.replaceAll(sep, "/"))
    .flatMap((file) => {
      const paths = readFileSync(new URL(file, SOURCES), "utf8").match(/(?<=")\.\.?\/[^"\n]+/g);
      return (paths ?? []).map((path): Import => [file, posix.join(posix.dirname(file), path)]);
    });
}

/** Returns the cycles among the folders and files that are `depth` levels below `src`, with one import for each step. */
function cycles(imports: readonly Import[], depth: number) {
  const partOf = (path: string) =>
    path
      .replace(/\.[jt]s$/, "")
      .split("/")
      .slice(0, depth)
      .join("/");
  const uses = new Map<string, Map<string, string>>();
  for (const [file, path] of imports) {
    const [from, to] = [partOf(file), partOf(path)];
    if (from !== to)
      uses.set(from, (uses.get(from) ?? new Map()).set(to, `${file} imports ${path}`));
  }
  const reachedFrom = (start: string) => {
    const reached = new Set([start]);
    // This loop also visits the parts that it adds.
    for (const part of reached) {
      for (const used of uses.get(part)?.keys() ?? []) reached.add(used);
    }
    return reached;
  };
  const reached = new Map([...uses.keys()].map((part) => [part, reachedFrom(part)]));
  return [...uses].map(([from, used]) => {
    const leadsBack = (part: string) => reached.get(part)?.has(from);
    const steps = [...used].filter(([to]) => leadsBack(to)).map(([, example]) => example);
    return { parts: [...(reached.get(from) ?? [])].filter(leadsBack), steps };
  });
}

function cyclicImports(imports: readonly Import[], depth: number): string[] {
  return cycles(imports, depth).flatMap(({ steps }) => steps);
}

function modelImports(): Import[] {
  return allImports().filter((ends) => ends.every((path) => path.startsWith("model/")));
}

/** The model's folders and top files, from the bottom up. */
const MODEL = [
  "world",
  "state",
  "run",
  "time",
  "narrator",
  "input",
  "controller",
  "commands",
  "demonstrations",
  "describe",
];

test("the model can be read from the bottom up, and no circle of its files has more than eight", () => {
  const floorOf = (path: string) => MODEL.indexOf(path.split(/[/.]/)[1] ?? "");
  const imports = modelImports();
  expect(imports.filter(([from, to]) => floorOf(to) < 0 || floorOf(from) < floorOf(to))).toEqual(
    [],
  );
  const sizes = cycles(imports, Infinity).map(({ parts }) => parts.length);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(8);
});

test("neither the layers nor their folders import each other in a cycle", () => {
  const imports = allImports();
  expect(cyclicImports(imports, 1)).toEqual([]);
  expect(cyclicImports(imports, 2)).toEqual([]);
});

test("an upward import and a cycle within a layer are both found", () => {
  const imports = allImports();
  for (const [from, to, depth] of [
    ["model/state/state.ts", "features/guide/guide.js", 1],
    ["features/report/run.ts", "features/own/start.js", 2],
  ] as const) {
    expect(cyclicImports([...imports, [from, to]], depth)).toContain(`${from} imports ${to}`);
  }
});
