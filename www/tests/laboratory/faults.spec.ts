/** Rarer faults, made by hand: disks, clocks, clogged links, clients that go away. */

import { expect } from "../cluster.js";
import { test } from "./model.js";

test("a stalled clock shows it, and starts no election", ({ lab }) => {
  const sleeper = (lab.elect() % 5) + 1;
  lab.choose(sleeper, "Stall for 1.00 s");
  expect(lab.label(sleeper)).toMatch(/its clock is stalled/);
  expect(lab.journal).toContain(`R${sleeper}'s clock stalls for 1.00 s.`);
  lab.goTo(lab.view.now_us + 1_100_000);
  expect(lab.label(sleeper)).not.toMatch(/clock is stalled/);
});

test("a clock that jumps makes a follower lose patience", ({ lab }) => {
  const leader = lab.elect();
  const { term } = lab.view.replicas[leader - 1] ?? { term: 0 };
  const jumper = (leader % 5) + 1;
  // A heartbeat in flight would arrive before the next tick, and reset the replica's timer.
  while (lab.simulation.messages().length > 0) {
    lab.controller.steps.forwards("event");
  }
  for (let jumps = 0; jumps < 3; jumps += 1) {
    lab.choose(jumper, "Jump by 10 ticks");
  }
  expect(lab.journal).toContain(`R${jumper}'s clock jumps ahead by 10 ticks.`);
  lab.goTo(lab.view.now_us + 100_000);
  expect(lab.view.replicas[jumper - 1]?.term).toBeGreaterThan(term);
});

test("a client disconnects and reconnects, and asks whom one wants it to ask", async ({ lab }) => {
  const leader = lab.elect();
  const [me, other] = [{ kind: "client", id: 1 }, (leader % 5) + 1] as const;
  expect(await lab.send({ put: { key: "x", value: "1" } })).toContain("Saved");
  expect(lab.view.clients[0]?.believed_leader).toBe(leader);
  lab.choose(me, `Send the next request to R${other}`);
  expect(lab.journal).toContain(`You will send the next request to R${other}.`);
  expect(lab.view.clients[0]?.believed_leader).toBe(other);

  lab.choose(me, "Disconnect");
  expect(lab.journal).toContain("You disconnect.");
  const answer = lab.controller.ask({ get: { key: "x" } });
  const { now_us } = lab.view;
  lab.playUntil(() => lab.view.now_us > now_us + 1_000_000);
  expect(lab.view.clients[0]?.away).toBe(true);
  lab.choose(me, "Reconnect");
  lab.playUntil(() => !lab.controller.session.awaited);
  expect(await answer).toEqual({ value: { value: "1" } });
});
