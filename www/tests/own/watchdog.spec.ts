/** The watchdog for calls that the interpreter cannot interrupt. The worker is simulated, so no browser is needed. */
import { expect, test } from "@playwright/test";
import {
  CallCounter,
  type Pulse,
  type Watch,
  watched,
} from "../../src/features/own/judge/watchdog.js";

/** Runs five calls, of which one may hang, and then is silent for a while, as the judge is when it checks a history. */
async function runWith(hanging: number | undefined) {
  const watches: Watch[] = [];
  let stop = () => {};
  const run = (watch: Watch, onPulse: (pulse: Pulse) => void) =>
    new Promise<string[]>((resolve, reject) => {
      watches.push(watch);
      let isHanging = false;
      const counter = new CallCounter(watch, (pulse) => isHanging || onPulse(pulse));
      const call = (number: number) => () => {
        isHanging ||= number === hanging;
        return "returned";
      };
      const results = [1, 2, 3, 4, 5].map((number) => counter.count(call(number), () => "endless"));
      const timer = setTimeout(() => isHanging || resolve(results), 30);
      stop = () => {
        clearTimeout(timer);
        reject(new Error("stopped"));
      };
    });
  return { results: await watched(run, () => stop(), [1, 2]), watches };
}

test("a call that never returns is found by its number, and fails in its place", async () => {
  const { results, watches } = await runWith(3);
  expect(results).toEqual(["returned", "returned", "endless", "returned", "returned"]);
  expect(watches.at(-1)).toEqual({ traces: true, endless: [3] });
});

test("the judge's own silence blames no replica", async () => {
  const { results, watches } = await runWith(undefined);
  expect(results).not.toContain("endless");
  expect(watches.at(-1)).toEqual({ traces: true, endless: [] });
});
