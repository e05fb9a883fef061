/** Random runs, as an author makes them in the laboratory. */
import type { Action } from "../../pkg/raftarium.js";
import { put } from "../lessons/learner.js";
import { generator } from "../wide.js";

export const CRASH: Action = { crash: { replica: "leader" } };

export function randomRun(seed: number) {
  const draw = generator(seed);
  const pick = <T>(...all: T[]) => all[draw(all.length)] as T;
  const replicas = pick(1, 3, 5, 5);
  const moves = Array.from({ length: 1 + draw(7) }, (_, number): [number, Action] => {
    const replica = 1 + draw(replicas);
    const action = pick<Action>(
      put(String(number)),
      put(String(number)),
      { request: { operation: { get: { key: "x" } } } },
      CRASH,
      { crash: { replica } },
      { restart: { replica: "any" } },
      { isolate: { replica: pick<number | "leader">(replica, "leader") } },
      { partition: { groups: [[1, 2]] } },
      { heal_all: {} },
      { time_out: { replica } },
    );
    return [pick(0, draw(20_000), draw(400_000), draw(2_000_000), draw(12_000_000)), action];
  });
  return { scenario: { seed, replicas, protocol: { pre_vote: draw(3) === 0 } }, moves, draw };
}
