/** Checks the scenes and the pace of judged runs as data. No browser is needed. */
import { expect, test } from "@playwright/test";
import { Lanes } from "../../src/features/report/model/lanes.js";
import { Playback } from "../../src/features/report/player/playback.js";
import { sceneAt } from "../../src/features/report/player/scene.js";
import type { Fault, Message, Run, State } from "../../src/features/report/run.js";
import { longRun } from "../long-run.mjs";

const { seed: _, ...FIVE }: Run = { ...longRun(0, 5, 0), end_us: 900_000, states: [], faults: [] };
const imported = (parts: Partial<Run>) => new Playback(new Lanes({ ...FIVE, ...parts }));
const judged = (parts: Partial<Run>) => imported({ seed: 4, ...parts });

function faults(kind: Fault["kind"], ...nodes: number[]): Pick<Run, "faults"> {
  return { faults: [{ kind, nodes, from_us: 1000, until_us: 9000 }] };
}

function message(more: Partial<Message>): Message {
  return { from: 0, to: 1, sent_us: 2000, kind: "Append", text: "", ...more };
}

function state(more: Partial<State>): State {
  return { node: 0, at_us: 0, term: 0, role: "follower", ...more };
}

function cutsIn(playback: Playback, us = 5000): string {
  return sceneAt(playback, us)
    .cuts.map(({ from, to }) => `${from}>${to}`)
    .join(" ");
}

test("a bridge among five cuts both links, although no message has tried them", () => {
  const bridge = judged(faults("other", 4, 0, 1));
  expect(cutsIn(bridge)).toBe("1>5 2>5 5>1 5>2");
  expect([cutsIn(bridge, 999), cutsIn(bridge, 9000)]).toEqual(["", ""]);
  expect(cutsIn(judged(faults("other", 2, 1)))).toBe("2>3 3>2");
});

test("each kind of fault cuts its own directions", () => {
  expect(cutsIn(judged(faults("mute", 0)))).toBe("1>2 1>3 1>4 1>5");
  expect(cutsIn(judged(faults("deaf", 0)))).toBe("2>1 3>1 4>1 5>1");
  expect(cutsIn(judged(faults("cut", 0)))).toBe("1>2 1>3 1>4 1>5 2>1 3>1 4>1 5>1");
  expect(cutsIn(judged(faults("loss", 0, 1)))).toBe("");
});

test("an unnamed fault in a log file cuts only the links that lose their messages", () => {
  const fault = faults("other", 4, 0, 1);
  const messages = [message({ lost: "cut" }), message({ to: 4, arrived_us: 3000 })];
  expect(cutsIn(imported(fault))).toBe("");
  expect(cutsIn(imported({ ...fault, messages }))).toBe("1>2");
});

test("a scene omits what the run does not tell", () => {
  const states = [state({ log: { from: 4, entries: [{ term: 0, command: "x" }, { term: 2 }] } })];
  const [told, silent] = sceneAt(imported({ states }), 0).replicas;
  expect(silent).toEqual({ id: 2, name: "n1", status: "running", isGuessed: false });
  expect(told?.log).toEqual({ last: 5, snapshot: 3, entries: [{ command: "x" }, { term: 2 }] });
  expect(told?.term).toBeUndefined();
  expect(sceneAt(judged({ states }), 0).replicas[0]?.term).toBe(0);
});

test("a log is rebuilt only when the cursor passes a state, in either direction", () => {
  const states = [1, 2].map((from) =>
    state({ at_us: from * 100, log: { from, entries: [{ term: 1 }] } }),
  );
  const playback = judged({ states });
  const logAt = (us: number) => sceneAt(playback, us).replicas[0]?.log;
  expect(logAt(100)).toBe(logAt(199));
  expect([200, 199, 99].map((us) => logAt(us)?.last)).toEqual([2, 1, undefined]);
});

test("a message flies, is lost halfway, or waits there if the judge holds it", () => {
  const shown = (more: Partial<Message>, us: number, source = judged) =>
    sceneAt(source({ messages: [message(more)] }), us, true).messages;
  expect(shown({ arrived_us: 6000 }, 3000)).toMatchObject([
    { from: 1, to: 2, share: 0.25, label: ["Append"] },
  ]);
  expect(shown({ lost: "dropped" }, 3000)).toMatchObject([{ share: 0.4 }]);
  expect(shown({ lost: "dropped" }, 3300)).toEqual([]);
  expect(shown({ arrived_us: 402_000 }, 102_000)).toMatchObject([{ share: 0.5, isHeld: true }]);
  expect(shown({ arrived_us: 402_000 }, 102_000, imported)).toMatchObject([
    { share: 0.25, isHeld: false },
  ]);
  expect(shown({}, 102_000, imported)).toEqual([]);
  expect(shown({ guessed: true }, 3000, imported)).toEqual([]);
});

test("time hurries to the next message, and slows down while it flies", () => {
  const playback = judged({ messages: [message({ arrived_us: 4500 })] });
  expect(playback.after(0, 100)).toBe(2000);
  expect(playback.after(2000, 100)).toBeLessThan(4500);
  expect(playback.after(5000, 100)).toBeGreaterThan(20_000);
});

test("a still picture counts equal messages, and shows the one of the moment", () => {
  const messages = [{}, {}, { to: 2 }, { kind: "Vote" }, { sent_us: 3000 }].map(message);
  expect(sceneAt(judged({ messages }), 3000).messages).toMatchObject([
    { id: 4, label: ["Append ×3"] },
    { id: 2, label: ["Append"] },
    { id: 3, label: ["Vote"] },
  ]);
});
