/** Moves of a run by hand, in the notation of the manual. */
import type { Locator } from "@playwright/test";
import type { Action, Simulation } from "../../pkg/raftarium.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import type { Controller } from "../../src/model/controller.js";

export const ELECT_R1 = "t1 1>2 2>1 1>3 3>1";
export const PUT_ANSWERED = `${ELECT_R1} p1 0>1 h1 1>2 2>1 1>3 3>1 1>0`;
export const SPLIT_VOTE = "t1 t2 t3 1>4 2>5";
export const FIGURE_8 = [
  `${ELECT_R1} p1 0>1 h1 1>2`,
  "c1 t5 t5 5>3 3>5 5>4 4>5 p5 0>5",
  "c5 r1 t1 t1 1>2 2>1 1>3 3>1 1>3 3>1 1>3 3>1 1>2 2>1",
  "c1 r5 t5 t5 5>3 3>5 5>4 4>5 5>3 3>5 5>3",
].join(" ");

const VERBS = { t: "time_out", h: "heartbeat", c: "crash", r: "restart" } as const;
const LABELS = { t: "Time out", h: "Heartbeat", c: "Crash", r: "Restart", p: "Put here" } as const;

/** `t1` makes R1 time out, and so on. `1>2` delivers the newest such message, and `1x2` drops it. The number 0 is any client. `>>` delivers all, and `xx` drops all. */
export function actionOf(move: string, world: Simulation): Action {
  const [first = "", second = "", third] = move;
  if (move === ">>") {
    return { deliver_all: {} };
  }
  if (move === "xx") {
    return { drop_all: {} };
  }
  if (third === undefined) {
    return { [VERBS[first as keyof typeof VERBS]]: { replica: Number(second) } } as Action;
  }
  const message = readMessages(world.messages(), Infinity).findLast(
    ({ from, to }) => Math.max(0, from) === Number(first) && Math.max(0, to) === Number(third),
  )?.id;
  if (message === undefined) {
    throw new Error(`No message fits ${move}.`);
  }
  return second === ">" ? { deliver: { message } } : { drop: { message } };
}

export function makeMove(controller: Controller, move: string): void {
  if (move.startsWith("p")) {
    const operation = { put: { key: "x", value: "1" } };
    controller.requests.sendAt(Number(move[1]), { request: { operation } });
  } else {
    controller.attempt(actionOf(move, controller.session.world().simulation));
  }
}

/** Returns the panel's button for a move. */
export function buttonOf(within: Locator, move: string): Locator {
  const [first = "", second, third] = move;
  if (move === ">>") {
    return within.getByRole("button", { name: "Deliver all" });
  }
  const end = (id: string) => (id === "0" ? "(you|C\\d+)" : `R${id}`);
  const name =
    third === undefined
      ? new RegExp(`^${LABELS[first as keyof typeof LABELS]}: R${second}$`)
      : new RegExp(
          `^${second === ">" ? "Deliver" : "Drop"}: .* from ${end(first)} to ${end(third)}\\b`,
        );
  return within.getByRole("button", { name }).first();
}
