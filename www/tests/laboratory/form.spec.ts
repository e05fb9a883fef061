/** The reasons why a request waits. */

import type { ClientView, View } from "../../pkg/raftarium.js";
import { obstacleOf } from "../../src/base/text/waiting.js";

import { expect } from "../cluster.js";
import { test } from "./model.js";

test("a waiting request is given the reason that holds it up", () => {
  const voters = [1, 2, 3];
  const client = { away: false, current: { asked: 1 } } as ClientView;
  const cluster = (leader: number | undefined, down: number[], more: Partial<View> = {}) => {
    const replicas = voters.map((id) => ({
      id,
      status: down.includes(id) ? "crashed" : "running",
      role: id === leader ? "leader" : "follower",
      membership: { voters, outgoing: [] as number[] },
    }));
    return { leader, replicas, cuts: [], clogs: [], ...more } as View;
  };
  const toR1 = [2, 3].map((from) => ({ from, to: 1 }));
  expect(obstacleOf(cluster(1, [3]), client, true)).toBeUndefined();
  expect(obstacleOf(cluster(1, [3]), client, false)).toBe("paused");
  expect(obstacleOf(cluster(1, [2, 3]), client, false)).toBe("no_majority");
  expect(obstacleOf(cluster(1, [3], { cuts: toR1 }), client, true)).toBe("no_majority");
  expect(obstacleOf(cluster(undefined, [1]), client, true)).toBe("no_leader");
  expect(obstacleOf(cluster(2, [1]), client, true)).toBe("asked_is_down");
  expect(obstacleOf(cluster(1, [], { clogs: toR1 }), client, true)).toBe("asked_is_cut_off");
  expect(obstacleOf(cluster(1, []), { ...client, away: true }, true)).toBe("away");
});
