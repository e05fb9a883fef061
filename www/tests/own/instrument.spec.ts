/** The instruments that find a step's lines. These tests run the code in Node.js, without a page. */
import { createContext, runInContext } from "node:vm";
import { expect, test } from "@playwright/test";
import { instrument } from "../../src/features/own/trace/instrument.js";
import type { Trace } from "../../src/features/own/trace/protocol.js";
import { read } from "./workbench.js";

const RUNTIME = read("../../src/features/own/judge/runtime.js");
const TRACER = read("../../src/features/own/trace/tracer.js");
const INIT = { src: "c0", now_us: 0, body: { node_id: "n1", node_ids: ["n1"], seed: 1 } };

/** Starts a replica and gives it one message. Returns its output, and with probes the trace of the message. */
async function handle(code: string, isTraced: boolean) {
  const context = createContext();
  const plain = runInContext(RUNTIME, context);
  const runtime = isTraced ? runInContext(TRACER, context)(plain) : plain;
  runtime.begin(JSON.stringify({ init: INIT }));
  runInContext(`"use strict";${code}`, context);
  runtime.record?.('{"watchesState":true}');
  runtime.take('{"src":"n2","now_us":5,"body":{"term":3}}');
  await new Promise(setImmediate);
  const output: string = runtime.finish();
  return { output, trace: JSON.parse(runtime.recorded?.() ?? "{}") as Trace };
}

const SYNTAX = {
  "no semicolons":
    "let a = 1\nlet b = a\n++b\nlog(a, b)\n;[a, b] = [b, a]\nlog(a)\ndo a++; while (a < 5)\nlog(a)",
  "a return before a line break": "function f() { return\n5 }\nlog(f())",
  "branches without braces":
    "for (let i = 0; i < 4; i++) if (i) if (i > 2) log('a'); else log('b'); else continue\nif (0); else log('c')",
  "no spaces":
    "const f=a=>b=>{if(a)return-b;else return[b]};log(f(1)(2),f(0)(2));try{throw{a:1}}catch({a}){log(a)}finally{log(2)}",
  labels:
    "a: b: for (const i of [1, 2, 3]) { for (;;) { if (i < 3) continue a; log(i); break b } } c: { break c }",
  "a switch":
    "for (const i in [1, 2, 3]) switch (+i) { case 0: log(0); case 1: { log(1); break } default: let z = 2; log(z) }",
  "names of functions":
    "const f = () => {}, g = function () {}, h = (class {}); let i; i = () => 1; log(f.name, g.name, h.name, i.name)",
  classes:
    "class A { #x = 1; static y; static { A.y = 2 } f = () => this.#x\n get x() { return this.#x } }\nclass B extends A { constructor() { super(); log(super.x, new.target.name) } }\nlog(new B().f(), A.y)",
  objects:
    "const o = { a: 1, f() { return this.a }, get g() { return 2 }, ['h']: () => ({ a: 3 }) }; o.f(); (o?.f)(); log(o.f(), o.g, o.h(), o.z?.())",
  generators:
    "function* g() { const a = yield 1; yield 2\nyield* [a] } const i = g(); i.next(); log(i.next(5), [...i])",
  "the order of promises":
    "const f = async (n) => { await n; log(n); return n }; f(1); queueMicrotask(() => log(2)); log(await f(3)); for await (const n of [4]) log(n)",
  "strings and comments":
    // biome-ignore lint/suspicious/noTemplateCurlyInString: This is the code under test.
    "log(`a;\n${[1].map((n) => n + 1)} }`, /[;{]\\//.test(';/'), 4 / 2 / 1, '😀 if (') // {\nif (1) /* ; */ log(String.raw`\\n`) // end",
  "commas and patterns":
    "let a, [b = 2, ...c] = [, 3]; a = 1, b++; ({ a = 4 } = {}); for (a = 0, b = 3; a < b; a++, b--); log(a, b, c, typeof nothing)",
  "hoisting and closures":
    "log(f(), v); var v = 1; function f() { 'use strict'; return arguments.length } const all = []; for (let i = 0; i < 2; i++) all.push(() => i); log(all.map((g) => g()))",
  "random numbers and timers":
    "log(Math.random(), setTimer(5, () => {}), setTimeout(log, 2)); disk.save({ a: 1 }); send(from, disk.load())",
  "Windows line endings": "if (from)\r\n  log(1)\r\nelse\r\n  log(2)\r\n",
};

for (const [name, body] of Object.entries(SYNTAX)) {
  test(`instruments change nothing in code with ${name}`, async () => {
    const source = `const onShow = () => ({ term: 1 })\nasync function onMessage(from, body) {\n${body}\n}`;
    const { code } = instrument(source);
    const [plain, traced] = [await handle(source, false), await handle(code, true)];
    expect(traced.output).toBe(plain.output);
    expect(traced.trace.ran.length).toBeGreaterThan(2);
    expect(code.split("\n")).toHaveLength(source.split("\n").length);
  });
}

test("a change belongs to the line that made it, and not to the functions that the line calls", async () => {
  const { code, probes } = instrument(`const state = { term: 0, vote: null, log: [] };
    function higher(term) {
      if (term < 0)
        return 0;
      return term;
    }
    const append = (term) => state.log.push({ term });
    function onMessage(from, body) {
      state.term = higher(body.term);
      if (append(3) && (state.vote = from))
        send(from, {});
    }
    function onShow() { return state; }`);
  const { trace } = await handle(code, true);
  const line = (probe = -1) => probes[probe]?.line;
  expect(trace.ran.map(line)).toEqual([8, 9, 2, 3, 5, 10, 7, 11]);
  expect(trace.changes.map(({ stack, field, to }) => [stack.map(line), field, to])).toEqual([
    [[9], "term", "3"],
    [[7, 10], "log", "1"],
    [[10], "vote", '"n2"'],
  ]);
  expect(line(trace.sends[0]?.stack[0])).toBe(11);
  expect(trace.ran.flatMap((probe) => probes[probe]?.name ?? [])).toEqual([
    "onMessage",
    "higher",
    "append",
  ]);
});

test("a function that the parser can't read stays unchanged, and its line is named", () => {
  const rare = "function rare() {\n  do a(); while (b) c();\n}";
  const { code, probes, unreadLine } = instrument(`${rare}\nlog(1);`);
  expect([code.startsWith(rare), probes.map(({ line }) => line), unreadLine]).toEqual([
    true,
    [4],
    2,
  ]);
});

test("a change of the log names its entries, also if the report is made of new objects", async () => {
  for (const shown of ["entries", "[null, ...entries]", "entries.map((entry) => ({ ...entry }))"]) {
    const { code } =
      instrument(`let entries = [1, 2, 3, 4].map((command) => ({ term: 1, command }));
      const onShow = () => ({ snapshot: 10, log: ${shown} });
      function onMessage() {
        entries[1] = { term: 1, command: 5 };
        entries[2].term = 2;
        entries.push({ term: 2 });
        entries.length = 3;
        entries = entries.slice(2);
      }`);
    const { trace } = await handle(code, true);
    expect(
      trace.changes.map(({ entries }) => entries?.join("-")),
      shown,
    ).toEqual(["12-12", "13-13", "15-15", "14-15", "11-12"]);
  }
});
