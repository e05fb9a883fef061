/** The button that scrolls the logs of many replicas. */
import { call, expect, goTo, leaderOf, openPage, test } from "../cluster.js";
import { textsOf } from "../looks.js";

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
    controller.selection.inspect({ kind: "replica", id: seen });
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
