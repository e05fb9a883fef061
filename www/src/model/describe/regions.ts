/** Finds the regions of a cluster from the latencies of its links. */
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import type { View } from "../../../pkg/raftarium.js";
import { duration } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { PERSON } from "../../base/wasm/person.js";
import { groupsOf } from "../../picture/paint/world/partitions.js";
import type { Regions } from "../../picture/scene/scene.js";
import { type Latencies, latenciesAfter, SLOW_US, timesOf } from "../world/latencies.js";
import type { RunningWorld } from "../world/running-world.js";

/** Groups the replicas into regions: replicas with a fast link between them share one. */
export function regionsOf(run: RunningWorld, view: View, names: readonly string[] = []): Regions {
  const latencies = latenciesAfter(run.scenario, run.actionsUntil(view.now_us));
  const isNear = (from: number, to: number) => !timeOn(latencies, from, to).isSlow;
  const groups = groupsOf(
    view.replicas.map(({ id }) => id),
    (a, b) => isNear(a, b) && isNear(b, a),
  );
  const heads = groups.map(([head = 1]) => head);
  return {
    groups,
    // The names no longer fit if the learner has changed the distances.
    names: names.length === groups.length ? names : [],
    client: Math.max(
      0,
      heads.findIndex((head) => isNear(-PERSON, head)),
    ),
    distances: heads.slice(1).map((head, at) => timeOn(latencies, heads[at] ?? head, head).text),
  };
}

/** Returns the usual time of a message on a link, in words. */
export function timeOn(latencies: Latencies, from: number, to: number) {
  const latency = latencies(from, to);
  const { usualUs, mostUs } = latency ? timesOf(latency) : { usualUs: 0, mostUs: 0 };
  const time = duration(usualUs);
  const text = usualUs === mostUs ? time : say(words.about_time, { time });
  return { text, isSlow: usualUs >= SLOW_US };
}
