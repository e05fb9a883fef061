/** The browser keeps a student's codes until “Forget”, or the page says that it cannot. */
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { KeptCodes } from "../../src/features/guide/exercise/kept.js";
import { expect, test } from "../cluster.js";
import { withLearner } from "../lessons/learner.js";
import { CRASHES, CUT_OFF, SHEET } from "./sheets.js";

/** Gives Node an empty `localStorage`. */
function newStorage() {
  const items = new Map<string, string>();
  const value = {
    items,
    isFull: false,
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    setItem(key: string, text: string) {
      if (this.isFull) {
        throw new DOMException("The storage is full.", "QuotaExceededError");
      }
      items.set(key, text);
    },
  };
  Object.defineProperty(globalThis, "localStorage", { value, configurable: true });
  return value;
}

test.afterEach(() => Reflect.deleteProperty(globalThis, "localStorage"));

test(
  "the page says beside a code that it is not stored, until it is",
  withLearner((learner) => {
    const storage = newStorage();
    const { homework } = learner.guide;
    homework.keepsInBrowser = true;
    storage.isFull = true;
    learner.controller.open(JSON.stringify(SHEET));
    learner.play(CUT_OFF);
    expect(learner.feedback).toContain(words.not_stored);
    expect(homework.kept?.all).toHaveLength(1);
    storage.isFull = false;
    learner.guide.next();
    learner.play(...CRASHES);
    expect(learner.feedback).toContain(words.code);
    expect(learner.feedback).not.toContain(words.not_stored);
    expect(new KeptCodes().all.map(({ codes }) => codes.length)).toEqual([2]);
  }),
);

test(
  "“Forget” erases the code and the run of an open exercise with one cluster for all",
  withLearner((learner) => {
    const storage = newStorage();
    const { homework, forgetting } = learner.guide;
    homework.keepsInBrowser = true;
    learner.controller.open(JSON.stringify(SHEET));
    const code = learner.play(CUT_OFF).exercise?.code;
    const undo = forgetting.forget();
    expect([storage.items.size, learner.state.exercise?.code]).toEqual([0, undefined]);
    expect(learner.view.cuts).toEqual([]);
    undo();
    expect(code).toMatch(/^run\./);
    expect([storage.items.size, learner.state.exercise?.code]).toEqual([1, code]);
  }),
);

test("a new code never displaces an old one", () => {
  newStorage();
  for (let number = 0; number < 100; number++) {
    new KeptCodes().add([{ exercise: `exercise.1.${number}`, codes: [[0, "code"]] }]);
  }
  expect(new KeptCodes().all).toHaveLength(100);
});
