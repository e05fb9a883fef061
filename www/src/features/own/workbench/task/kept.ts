/** The tests that the user has made by playing. They are kept in the browser, each with its stage. */
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { listed, seconds, sentenceCase } from "../../../../base/text/names.js";
import { say } from "../../../../base/text/say.js";
import type { Stage } from "../../../../base/text/stage-names.js";
import { fingerprint, stored } from "../../../../cluster/ui/storage.js";
import type { Action, Plan, Play } from "../../judge/plan.js";

const KEY = "raftarium.kept-test.";
/** A test goes on for this long after the moment at which it was kept, since other code may be slower. */
const AFTERMATH_US = 1_000_000;
const NAMED_ACTIONS_MAX = 3;

export interface KeptTest {
  readonly id: string;
  readonly title: string;
  readonly plan: Plan;
  /** The tests are listed in the order of these numbers. */
  readonly number: number;
}

export class KeptTests {
  /** The tests that the browser's storage has refused. */
  readonly #unkept = new Map<string, KeptTest>();

  of(stage: Stage | undefined): KeptTest[] {
    const keys = (stored(Object.keys) ?? []).filter((key) => key.startsWith(KEY));
    const tests: KeptTest[] = keys
      .map((key) => stored((storage) => JSON.parse(storage.getItem(key) ?? "")))
      .filter((test) => typeof test?.title === "string" && Array.isArray(test.plan?.play?.actions));
    return [...tests, ...this.#unkept.values()]
      .filter(({ plan }) => plan.stage === stage)
      .sort((one, other) => one.number - other.number);
  }

  /** True if a test has these actions, and lasts until `endUs`. */
  has(plan: Plan, endUs: number): boolean {
    const id = idOf(plan);
    return this.of(plan.stage).some(
      (test) => test.id === id && endUs <= (test.plan.play?.until_us ?? 0),
    );
  }

  /** Keeps the actions of a cluster that has played until `endUs`. A test with the same actions is replaced. */
  keep(plan: Plan, play: Play, endUs: number): KeptTest {
    const test = {
      id: idOf(plan),
      title: titleOf(play, endUs),
      plan: { ...plan, play: { ...play, until_us: endUs + AFTERMATH_US } },
      number: (this.of(plan.stage).at(-1)?.number ?? 0) + 1,
    };
    this.#unkept.set(test.id, test);
    stored((storage) => {
      storage.setItem(KEY + test.id, JSON.stringify(test));
      this.#unkept.delete(test.id);
    });
    return test;
  }

  remove(id: string): void {
    this.#unkept.delete(id);
    stored((storage) => storage.removeItem(KEY + id));
  }
}

function idOf(plan: Plan): string {
  return fingerprint(JSON.stringify({ ...plan, play: { ...plan.play, until_us: 0 } }));
}

function titleOf({ actions: all }: Play, endUs: number): string {
  const actions = all
    .slice(0, NAMED_ACTIONS_MAX)
    .map(({ action }, place) => actionText(action, all.slice(0, place)))
    .join(", ");
  const count = all.length - NAMED_ACTIONS_MAX;
  return sentenceCase(
    count > 0
      ? say(words.did_more, { actions, count })
      : actions || say(words.did_nothing, { time: seconds(endUs) }),
  );
}

function actionText(action: Action, earlier: Play["actions"]): string {
  const name = (node: number) => `n${node + 1}`;
  const node = name(action.kind === "drop" ? action.to : action.node);
  switch (action.kind) {
    case "crash":
      return say(words.did_crash, { node });
    case "restart": {
      const stop = earlier.findLast(
        ({ action: done }) =>
          (done.kind === "pause" || done.kind === "crash") && done.node === action.node,
      );
      return say(stop?.action.kind === "pause" ? words.did_unfreeze : words.did_restart, { node });
    }
    case "reboot":
      return say(words.did_reboot, { node });
    case "pause":
      return say(words.did_freeze, { node });
    case "time_out":
      return say(words.did_time_out, { node });
    case "cut":
      return say(words.did_cut, { node, peers: listed(action.peers.map(name)) });
    case "heal":
      return say(words.did_heal, { node, peers: listed(action.peers.map(name)) });
    case "drop":
      return say(words.did_drop, { node, name: action.name });
    case "write":
      return say(words.did_write, { node, key: action.key, value: action.value });
    case "cas":
      return say(words.did_cas, { node, key: action.key, from: action.from, to: action.to });
    case "read":
      return say(words.did_read, { node, key: action.key });
  }
}
