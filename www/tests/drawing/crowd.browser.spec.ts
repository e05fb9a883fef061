/** The stage with many replicas. */
import { call, expect, goTo, leaderOf, openPage, test } from "../cluster.js";
import { textsOf } from "../looks.js";

test("the logs of a crowd share rows, which stay as they are while requests come", async ({
  sharedPage: page,
}) => {
  const busy = {
    replicas: 51,
    seed: 3,
    workload: { clients: 8, operations_per_second: 500, reads: 0, keys: 20 },
  };
  const cluster = await openPage(page, `?scenario=${encodeURIComponent(JSON.stringify(busy))}`);
  await goTo(cluster, 1_500_000);
  const rows = async () =>
    (await textsOf(cluster)).filter((text) => /^(R\d+|\d+ (in sync|crashed|behind))$/.test(text));
  const leader = await leaderOf(cluster);
  const calm = [`R${leader}`, "50 in sync"];
  expect(await rows()).toEqual(calm);
  await call(cluster, (element) => element.play());
  for (let looks = 0; looks < 5; looks += 1) {
    // Each call of `rows` covers three frames. The labels must not change between frames.
    expect([...new Set(await rows())]).toEqual(calm);
  }
  await call(cluster, (element) => element.pause());

  // The inspected replica and the diverging replicas get their own rows.
  const others = [2, 3, 4, 5].filter((id) => id !== leader);
  await cluster.evaluate((element, [watched = 0, ...crashed]) => {
    const { controller } = element as import("../../src/app/element/raft-cluster.js").RaftCluster;
    for (const replica of crashed.slice(0, 2)) {
      controller.attempt({ crash: { replica } });
    }
    controller.inspect({ kind: "replica", id: watched });
  }, others);
  await expect.poll(rows).toEqual([`R${leader}`, `R${others[0]}`, "47 in sync", "2 crashed"]);

  // Screen readers get the same grouping.
  const entry = cluster
    .locator("raft-stage-a11y")
    .getByRole("button", { name: /^Entry \d+ of R.* to R51, term \d+: \d+ of 47 have it, / });
  await expect(entry.first()).toBeAttached();
});

test("of a crowd's logs those that there was no room for are one press away", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const busy = {
    replicas: 51,
    seed: 3,
    workload: { clients: 4, operations_per_second: 200, reads: 0, keys: 20 },
  };
  const cluster = await openPage(page, `?scenario=${encodeURIComponent(JSON.stringify(busy))}`);
  await goTo(cluster, 1_500_000);
  const leader = await leaderOf(cluster);
  await cluster.evaluate((element, leader) => {
    const { controller } = element as import("../../src/app/element/raft-cluster.js").RaftCluster;
    const all = Array.from({ length: 51 }, (_, at) => at + 1);
    const [crashed = 0, paused = 0, seen = 0, lone = 0] = all.filter((id) => id !== leader);
    const groups = [[lone], all.filter((id) => id !== lone)];
    controller.attempt({ partition: { groups } });
    controller.attempt({ crash: { replica: crashed } });
    controller.attempt({ pause: { replica: paused } });
    controller.inspect({ kind: "replica", id: seen });
  }, leader);
  await goTo(cluster, 2_500_000);
  const rows = () =>
    call(cluster, ({ controller }) => [
      controller.logs.inSight.rows,
      controller.logs.inSight.rowsAway,
    ]);
  const labels = async () =>
    (await textsOf(cluster)).filter((text) => /^\d+ (in sync|crashed|others)$|^R\d+$/.test(text));
  // The rows for the leader and the inspected, in-sync, lagging, paused and crashed replicas do not
  // all fit on a phone.
  await expect.poll(async () => (await rows())[1]).toBeGreaterThan(0);
  const before = await labels();
  await cluster.getByRole("button", { name: "Other logs" }).click();
  await expect.poll(labels).not.toEqual(before);
  const after = await labels();
  // The leader stays on top for comparison, and the hidden rows are summarised.
  expect(after[0]).toBe(`R${leader}`);
  expect(after.some((text) => text.endsWith("others"))).toBe(true);
  await cluster.getByRole("button", { name: "Other logs" }).click();
  await expect.poll(labels).not.toEqual(after);
  // After the third and last page of rows, the button returns to the first.
  await cluster.getByRole("button", { name: "Other logs" }).click();
  await expect.poll(labels).toEqual(before);
});
