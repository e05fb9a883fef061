/** Unhandled rejections and unclosed braces. These tests use the page's interpreter, without a page. */
import { expect, test } from "@playwright/test";
import { newQuickJSWASMModuleFromVariant, type QuickJSHandle } from "quickjs-emscripten-core";
import {
  unclosedLine,
  withoutWrappers,
  withWatchedAsync,
} from "../../src/features/own/judge/syntax.js";
import { read, solution } from "./workbench.js";

const interpreter = newQuickJSWASMModuleFromVariant(import("@jitl/quickjs-wasmfile-release-sync"));

/** Runs code for 10 s. Returns what it has logged, and the lines of an unhandled error. */
async function outcome(code: string, isWatched = true) {
  const context = (await interpreter).newContext();
  const run = (code: string, file = "test.js") =>
    context.evalCode(code, file, { type: "global", strict: true }).unwrap();
  const script = (name: string) => read(`../../src/features/own/judge/${name}.js`);
  run(`const runtime = ${script("runtime")}`);
  run("const logged = []; log = (...values) => void logged.push(values.map(String))");
  if (isWatched) {
    run(`const watch = ${script("rejections")} watch(runtime)`);
  }
  run(isWatched ? withWatchedAsync(code) : code, "replica.js");
  let error: QuickJSHandle | undefined;
  for (let now_us = 0; !error && now_us <= 10_000_000; now_us += 250_000) {
    context.runtime.executePendingJobs().unwrap();
    const tick = JSON.stringify({ src: "c0", body: { type: "tick" }, now_us });
    error = context.evalCode(`runtime.finish(); runtime.take('${tick}')`).error;
  }
  const places = error && withoutWrappers(context.dump(error).stack).matchAll(/replica\.js:(\d+)/g);
  return {
    logged: context.dump(run("logged")),
    lines: places && Array.from(places, ([, line]) => Number(line)),
  };
}

test("an error in a promise that nothing awaits has its line, however the promise was made", async () => {
  for (const code of [
    "async function f() { await 0; BUG } f()",
    "[1].forEach(async n => BUG)",
    "({ async Vote(m) { BUG } }).Vote()",
    "class A { static async #f() { BUG } g = async () => A.#f() } new A().g()",
    "(async function (a = BUG) {})()",
    "(async function* () { BUG })().next()",
    "Promise.resolve().then(() => BUG).finally(log)",
    "new Promise(() => BUG)",
    "setInterval(() => void (async () => BUG)(), 500)",
    "Promise.all([1].map(async () => BUG))",
    "Promise.reject(1).catch(() => BUG)",
    "try { BUG } catch (error) { Promise.withResolvers().reject(error) }",
  ]) {
    expect((await outcome(code.replace("BUG", "\nnull.push(1)\n"))).lines?.[0], code).toBe(2);
  }
  const thrown = "setInterval(log, 500); (async () => {\nthrow Error() })()";
  expect((await outcome(thrown)).lines?.[0]).toBe(2);
  expect((await outcome("async function f() {\nnull.push(1);\n}\nf();")).lines).toEqual([2, 4]);
});

test("watching promises changes neither results nor their order, and a handled error is none", async () => {
  for (const code of [
    "(async () => { try { await fail() } catch (error) { log(error) } })()",
    "const p = fail(); (async () => { await 0; await 0; await 0; p.catch(log) })()",
    "(async () => fail())().then(log, log); Promise.allSettled([fail()]).then(log)",
    "Promise.race([1, fail()]).then(log); Promise.all([fail(), fail()]).catch(log)",
    "const p = new Promise((done) => done(1)); log(Promise.resolve(p) === p, p instanceof Promise)",
    "log(new Promise(() => {}).constructor === Promise, (async () => new Promise(log))().constructor === Promise)",
    "(async () => { for (const p of [call(3000), fail(), call(250)]) try { await p } catch { log(1) } })()",
    "(async () => { for (const p of [1, call(250)]) if (await p) return log(1) })()",
    "class P extends Promise {} P.reject(1).catch(log)",
    "(async () => { try { for await (const n of (async function* () { yield 1; await fail() })()) log(n) } catch { log(2) } })()",
    "const f = async (n) => { await n; log(n); return n }; f(f(1)); f(2).then(f); Promise.resolve(3).then(log).then(log)",
    "class A { f() { return 1 } } class B extends A { x = 2; async f(a)\n{ var a; log(super.f(), this.x, arguments[1], a) } } new B().f(3, 4)",
    "const f = async a => async b => ({ a, b }), g = async () => {}\nf(1).then((h) => h(2)).then(({ a, b }) => log(a, b, g.name))",
    "const o = { async: 1, a: { async(n) { return n } } }; log(o.async, o.a.async(2), 'async () => 1')",
  ]) {
    const whole = `${code}\nasync function fail() { throw Error("no") }
      function call(ms) { return new Promise((_, reject) => setTimeout(reject, ms, Error("late"))) }`;
    const plain = await outcome(whole, false);
    expect(plain.logged, code).not.toEqual([]);
    expect(await outcome(whole), code).toEqual(plain);
  }
});

test("a missing brace is traced to the line that opens its block", () => {
  const lines = solution("snapshots").split(/\r?\n/);
  const indentOf = (line: string) => line.search(/\S/);
  const ends = [...lines.entries()].filter(([, line]) => line.trim() === "}");
  expect(ends.length).toBeGreaterThan(20);
  for (const [end, brace] of ends) {
    const start = lines.slice(0, end).findLastIndex((line) => indentOf(line) === indentOf(brace));
    expect(unclosedLine(lines.toSpliced(end, 1).join("\n"))).toBe(start + 1);
  }
  expect(unclosedLine('let a = "{" +')).toBeUndefined();
});
