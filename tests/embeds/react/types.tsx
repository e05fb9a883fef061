// This file only has to compile, under `strict` and without `skipLibCheck`.

import "raftarium/standalone.js";
import type { RaftCluster } from "raftarium";

export const tags = (
  <>
    <raft-cluster scenario={{ replicas: 3 }} level="play" layout="rows" theme="dark" data-poster="1" />
    <raft-cluster parts="ring score" scenario={{ lifetime: 5, replicas: 3, requests: 50 }} />
    <raft-cluster
      parts="ring score"
      scenario={{
        lifetime: 5,
        replicas: 3,
        requests: 50,
        events: [{ type: "kill_leader", time: 2 }],
        tests: { benchmarks: { total_msgs: [1000, 2000, 4000] }, maximum_put_fail_fraction: 0.5 },
      }}
    />
    <raft-story width={600} range={2} />
    <raft-logs answers>S1: 1 2</raft-logs>
    <raft-story layout="slide" text="S1 wins" onraft-step={({ detail }) => detail.steps.toFixed()} />
    {/* @ts-expect-error */}
    <raft-cluster level="step" />
    {/* @ts-expect-error */}
    <raft-cluster layout="row" />
    {/* @ts-expect-error */}
    <raft-cluster theme="Dark" />
    {/* @ts-expect-error */}
    <raft-cluster replicas={3} />
    {/* @ts-expect-error */}
    <raft-story layout="ring" />
    {/* @ts-expect-error */}
    <raft-cluster scenario={{ lifetime: 5, replicas: 3, requests: 50, events: [{ type: "kill", time: 2 }] }} />
  </>
);

export async function use(cluster: RaftCluster, level: string) {
  cluster.level = level;
  cluster.scenario = { lifetime: 5, replicas: 3, requests: 50 };
  cluster.open({ lifetime: 5, replicas: 3, requests: 50 });
  const value: string | undefined = (await cluster.get("x")).value?.value;
  const existed: boolean | undefined = (await cluster.delete("x")).deleted?.existed;
  // @ts-expect-error: A get is never answered as a put is.
  const isConfused = (await cluster.get("x")) === "written";
  // @ts-expect-error: Nor is a put answered as a compare-and-set is.
  const isSwapped = (await cluster.put("x", "1")) === "swapped";
  return [value, existed, isConfused, isSwapped, (await cluster.get("x")) === "expired"];
}
