/** Tests that the stage draws any view, even one that the core did not produce. */
import type { View } from "../../pkg/raftarium.js";
import type { Details } from "../../src/core/world/details.js";
import { call, expect, openPage, test } from "../cluster.js";

test("a view that no world of the core has made is drawn", async ({ page }) => {
  const cluster = await openPage(page);
  await call(cluster, (element) => element.pause());
  const [before, after] = await call(cluster, async (element) => {
    const stage = element.shadowRoot?.querySelector("raft-stage");
    const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.front");
    const { frame, run } = element.controller;
    if (!stage || !canvas || !frame || !run) {
      return [];
    }
    const drawn = () => canvas.toDataURL();
    const before = drawn();
    // Imitate a view imported from another Raft's log, in which one replica leads term 9.
    const replicas = frame.view.replicas.map((replica) => ({
      ...replica,
      term: 9,
      role: replica.id === 4 ? ("leader" as const) : ("follower" as const),
    }));
    const view: View = { ...frame.view, leader: 4, replicas };
    const details: Details = {
      jumps: 0,
      store: () => [{ key: "k", value: "from elsewhere" }],
      overview: (view) => run.details.overview(view),
      logWindow: (_, __, count) => new Float64Array(count * replicas.length),
      commands: (_, __, cells) => [...cells].map(() => "k=1"),
      followers: () => [],
      chunk: () => undefined,
      message: () => undefined,
      ending: () => undefined,
      held: () => ({ applied: [], pending: undefined }),
    };
    stage.drawFrame({ ...frame, view, messages: new Float64Array() }, [], details);
    return [before, drawn()];
  });
  expect(after).toMatch(/^data:image/);
  expect(after).not.toBe(before);
});
