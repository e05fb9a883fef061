/** During a replay, every part of the page describes the moment that the canvas draws. */

import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { embed } from "../arrangement/embed.js";
import { call, expect, nextFrames, test } from "../cluster.js";
import { EVERY_CASE, seeds } from "../wide.js";

/** Runs in the page. Sends a put, replays it, and returns what the parts say about its entry at each hop. */
async function readHops(cluster: RaftCluster, seed: number) {
  const { controller } = cluster;
  const { platform, time } = controller;
  // The test supplies the frames, the timers and the clock, so a replay does not take its eight seconds.
  const real = { ...platform };
  const due: ((ms: number) => void)[] = [];
  platform.nextFrame = (draw) => void due.push(draw);
  let nowMs = performance.now();
  platform.nowMs = () => nowMs;
  platform.after = (_ms, call) => {
    let isCancelled = false;
    due.push(() => isCancelled || call());
    return () => {
      isCancelled = true;
    };
  };
  const drawFrame = () => {
    nowMs += 100;
    for (const draw of due.splice(0)) draw(nowMs);
  };
  const find = (...path: string[]) =>
    path.reduce<Element | null | undefined>(
      (host, name) => host?.shadowRoot?.querySelector(name),
      cluster,
    );

  controller.open({ replicas: 3 + (seed % 3) }, seed);
  time.jumpTo(2_000_000);
  const replica = cluster.simulation?.view().leader ?? 0;
  void controller.ask({ put: { key: "x", value: "1" } });
  time.jumpTo(3_000_000);
  const index = cluster.simulation?.view().replicas[replica - 1]?.commit_index ?? 0;
  const entry = { kind: "entry", replica, index } as const;
  controller.selection.inspect(entry);
  drawFrame();

  const hops = [];
  const stage = cluster.shadowRoot?.querySelector("raft-stage");
  controller.narrator.startReplay();
  do {
    const before = controller.state.line;
    drawFrame();
    if (stage && controller.state.line !== before) {
      Object.assign(stage, { hovered: entry });
      await new Promise((resolve) => setTimeout(resolve));
      const labels = find("raft-stage", "raft-stage-a11y")?.shadowRoot?.querySelectorAll("button");
      hops.push({
        kind: controller.state.line?.fact?.kind,
        canvas:
          stage.drawing?.scene.replicas.map(({ log }) => ({
            last: log?.last ?? 0,
            commit: log?.commit ?? 0,
          })) ?? [],
        snapshot: cluster.snapshot?.view.replicas.map((it) => ({
          last: it.log.last_index,
          commit: it.commit_index,
        })),
        labels: [...(labels ?? [])].map((label) => label.ariaLabel ?? label.textContent),
        tooltip: find("raft-stage", ".tooltip")?.textContent,
        inspector: find("raft-side-panel", "raft-inspector", "dl + p")?.textContent,
        why: find("raft-side-panel", "raft-inspector", "raft-why", ".answer")?.textContent,
        liveUs: cluster.simulation?.nowUs,
      });
    }
  } while (controller.state.line?.kind === "replay");
  Object.assign(platform, real);
  drawFrame();
  return { entry, hops };
}

test("the canvas, its labels and the inspector agree at every hop of a replay", {
  tag: "@wide",
}, async ({ sharedPage: page }) => {
  const cluster = await embed(page, "window");
  await call(cluster, ({ controller }) => controller.selection.showTab("inspect"));
  await expect(cluster.locator("raft-why .answer")).toBeVisible();
  await nextFrames(page, 2);
  for (const seed of seeds(EVERY_CASE ? 2 : 1, 1)) {
    const { entry, hops } = await cluster.evaluate(readHops, seed);
    expect(hops.map(({ kind }) => kind).join()).toMatch(/request,entry,.*commit,answer,$/);
    for (const { kind, canvas, snapshot, labels, tooltip, inspector, why, liveUs } of hops) {
      const where = `seed ${seed}, ${kind ?? "after the replay"}`;
      for (const [at, { last, commit }] of canvas.entries()) {
        expect(labels[at], where).toMatch(new RegExp(`log ${last} entr\\w+, committed ${commit},`));
      }
      expect({ snapshot, liveUs }, where).toEqual({ snapshot: canvas, liveUs: 3_000_000 });

      const reaching = (end: "last" | "commit") =>
        canvas.flatMap((log, at) => (log[end] >= entry.index ? `R${at + 1}` : []));
      // The first clause names the replicas that have the entry, and the second sentence those that know of its commit.
      const [holders, knowers] = inspector?.split(". ") ?? [];
      expect(holders?.split(";")[0]?.match(/R\d/g) ?? [], where).toEqual(reaching("last"));
      expect(knowers?.match(/R\d/g) ?? [], where).toEqual(reaching("commit"));
      if (inspector) {
        expect(tooltip, where).toContain(inspector);
        expect(/is committed/.test(why ?? ""), `${where}: ${why}`).toBe(
          reaching("commit").length > 0,
        );
      }
    }
  }
});
