/** A request whose client gives up is rejected, and only its caller hears of an error. */
import type { Scenario } from "../../pkg/raftarium.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { GAVE_UP, ONE_ATTEMPT } from "./given-up.js";

const PUT = { put: { key: "x", value: "1" } };

/** Asks as a script, and returns a function that gives the answer, the error or "pending". */
function ask({ controller }: Laboratory): () => Promise<unknown> {
  const outcome = controller.ask(PUT, undefined, "host").catch((error: unknown) => error);
  return () => Promise.race([outcome, new Promise((resolve) => setTimeout(resolve, 0, "pending"))]);
}

const MOVES: Record<string, (lab: Laboratory) => void> = {
  plays: (lab) => lab.playUntil(() => lab.view.now_us >= 1_000_000),
  jumps: (lab) => lab.goTo(1_000_000),
};
for (const [name, move] of Object.entries(MOVES)) {
  test(`a request is rejected when the run ${name} past its last attempt`, async ({ lab }) => {
    lab.open(ONE_ATTEMPT);
    const outcome = ask(lab);
    move(lab);
    expect(await outcome()).toMatchObject(GAVE_UP);
    expect(lab.controller.session.awaited).toBe(false);
  });
}

/** A client without a timeout waits for ever if its request is lost. */
function withoutTimeout(attempts_max: number): Scenario {
  return { ...ONE_ATTEMPT, clients: { attempts_max, request_timeout_us: 0 } };
}

test("a request waits on when its client gives up an earlier one", async ({ lab }) => {
  lab.open(withoutTimeout(1));
  const [first, second] = [ask(lab), ask(lab)];
  lab.playUntil(() => lab.view.clients[0]?.current?.sequence === 2);
  lab.apply({ leave: { client: 1 } });
  lab.playUntil(() => lab.view.now_us >= 1_000_000);
  expect([await first(), await second()]).toMatchObject([GAVE_UP, "pending"]);
});

for (const [ending, attempts] of [
  ["gave_up", 1],
  ["answered", 100],
] as const) {
  test(`a request waits on when another client's of the same number ends as ${ending}`, async ({
    lab,
  }) => {
    lab.open(withoutTimeout(attempts));
    const outcome = ask(lab);
    lab.apply({ leave: { client: 1 } });
    const notices: unknown[] = [];
    lab.controller.observe({
      drawFrame: (_, told) => notices.push(...told.map(({ what }) => what)),
    });
    lab.apply({ request: { client: 2, operation: PUT } });
    lab.playUntil(() => lab.view.now_us >= 1_000_000);
    expect(lab.view.clients[0]?.current?.sequence).toBe(1);
    expect(notices).toContainEqual({
      [ending]: expect.objectContaining({ client: 2, sequence: 1 }),
    });
    expect(await outcome()).toBe("pending");
  });
}

test("without a form, a given-up get adds nothing to the status line", async ({ lab }) => {
  lab.open(ONE_ATTEMPT);
  lab.controller.requests.getHere(1);
  lab.playUntil(() => lab.view.now_us >= 1_000_000);
  await new Promise((resolve) => setTimeout(resolve));
  expect(lab.controller.state.statusLine).toBeUndefined();
});
