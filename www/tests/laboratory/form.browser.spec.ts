/** The client's form: one row, which says why a request waits. */
import type { ClientView, View } from "../../pkg/raftarium.js";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { obstacleOf } from "../../src/base/text/waiting.js";
import {
  call,
  expect,
  leaderOf,
  openElected,
  runFor,
  setRequestOption,
  speedUp,
  test,
} from "../cluster.js";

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

test("requests without a majority queue, and are shown in one row", async ({
  sharedPage: page,
}) => {
  const cluster = await openElected(page);
  const leader = await leaderOf(cluster);
  const followers = [1, 2, 3, 4, 5].filter((id) => id !== leader).slice(0, 3);
  const applyToFollowers = (verb: "crash" | "restart") =>
    cluster.evaluate(
      (element: RaftCluster, actions) => actions.map((action) => element.apply(action)),
      followers.map((replica) =>
        verb === "crash" ? { crash: { replica } } : { restart: { replica } },
      ),
    );
  await applyToFollowers("crash");
  const form = cluster.getByRole("form", { name: "Ask the cluster" });
  const put = form.getByRole("button", { name: "Put" });
  await setRequestOption(cluster, "Send to", "the leader");
  for (const value of ["1", "2", "3"]) {
    await form.getByLabel("value", { exact: true }).fill(value);
    await put.click();
  }
  await runFor(cluster, 100_000);
  expect(
    await call(cluster, ({ simulation }) => simulation?.logCommands(2, 2, 3).filter(Boolean)),
  ).toEqual(["x=1"]);
  const output = form.locator("output");
  await expect(output).toHaveText(
    "Saving x = 1 … No majority can answer. R2 has 2 of 3 needed copies. 2 more wait. A leader's “Put here” skips the queue.",
  );

  await page.setViewportSize({ width: 360, height: 700 });
  const brief = form.getByText("3 waiting: 2 of 3 copies");
  await brief.scrollIntoViewIfNeeded();
  await expect(brief).toBeInViewport({ ratio: 0.99 });
  expect((await form.boundingBox())?.height).toBe((await put.boundingBox())?.height);
  expect(await form.evaluate((row) => row.scrollWidth - row.clientWidth)).toBe(0);

  await applyToFollowers("restart");
  await expect(output).toContainText("Time is paused: press Play.");
  await speedUp(cluster);
  await call(cluster, (element) => element.play());
  await expect(output).toHaveText("Saved x = 3");
  await form.getByRole("button", { name: "Get x" }).click();
  await expect(output).toHaveText("Answer: x = 3");
  await expect(form.getByText(/^in [\d.]+\sms$/)).toBeInViewport({ ratio: 0.99 });
  // A screen reader gets the drawn answer, and no client that is not drawn.
  await expect(cluster.locator("[data-subject^=client]")).toHaveAccessibleName(/x\sis\s3/);
});

test("“Send to” begins at the leader only for a client that gives up, and yields to the client's menu", async ({
  sharedPage: page,
}) => {
  const cluster = await openElected(page);
  const form = cluster.getByRole("form", { name: "Ask the cluster" });
  const choice = form.locator("select").first();
  const putAndGetTarget = async () => {
    await form.getByRole("button", { name: "Put" }).click();
    return call(cluster, ({ simulation }) => {
      const action = simulation?.recording().interventions?.at(-1)?.action;
      return action && "request" in action ? action.request.to : "no request";
    });
  };
  expect(await putAndGetTarget()).toBeUndefined();
  await call(cluster, ({ controller }) => {
    controller.open(JSON.stringify({ seed: 1, clients: { attempts_max: 1 } }));
    controller.time.jumpTo(1_000_000);
  });
  await expect(form).toHaveAttribute("data-adjusted");
  await form.getByRole("button", { name: "More requests" }).click();
  await expect(choice).toHaveValue("leader");
  await page.keyboard.press("Escape");
  expect(await putAndGetTarget()).toBe(await leaderOf(cluster));
  await call(cluster, ({ controller }) =>
    controller.attempt({ mislead: { client: 1, replica: 4 } }),
  );
  expect(await putAndGetTarget()).toBeUndefined();
});

test("stepping keeps the answer, also from a moment between two microseconds", async ({
  sharedPage: page,
}) => {
  const cluster = await openElected(page);
  await call(cluster, ({ controller }) =>
    controller.pace.follow({ after: () => 500_000.5, endUs: 500_000 }),
  );
  await expect
    .poll(() => call(cluster, ({ controller }) => controller.frame?.nowUs))
    .toBe(500_000.5);
  const form = cluster.getByRole("form", { name: "Ask the cluster" });
  await form.getByRole("button", { name: "Put" }).click();
  await expect(form.locator("output")).toContainText("press Play");
  await call(cluster, (element) => {
    while (element.simulation?.view().clients[0]?.current) {
      element.stepOverTicks();
    }
  });
  await expect(form.locator("output")).toHaveText("Saved x = 1");
  await cluster.getByRole("button", { name: "Step back" }).click();
  await expect(form.locator("output")).toContainText("Saving x = 1");
});
