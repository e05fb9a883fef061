/**
 * Reads the settings that the user can change while the world runs, and computes how to undo a
 * change.
 */

import type { Action, DiskSettings, LinkQuality, View } from "../../../pkg/raftarium.js";
import type { Delays } from "../../base/text/timing.js";
import type { DeepRequired } from "../../base/wasm/load.js";
import type { RunningWorld } from "./world/running-world.js";

/**
 * Returns the action that undoes a cluster-wide change of the workload, protocol, timing, snapshot,
 * network or disk settings. Returns `undefined` for any other action, including a change for a
 * single replica or for the clients' network.
 */
export function inverseOf(action: Action, run: RunningWorld, view: View): Action | undefined {
  if ("set_workload" in action) {
    return { set_workload: { workload: view.workload } };
  }
  if ("set_protocol" in action && action.set_protocol.replica === undefined) {
    return { set_protocol: { replica: undefined, protocol: view.protocol } };
  }
  if ("set_timing" in action && action.set_timing.replica === undefined) {
    return { set_timing: { replica: undefined, timing: view.timing } };
  }
  if ("set_snapshots" in action) {
    return { set_snapshots: { snapshots: view.snapshots } };
  }
  if ("set_network" in action) {
    return { set_network: { quality: networkAndDisk(run, view.now_us).quality } };
  }
  if ("set_disk" in action && action.set_disk.replica === undefined) {
    return { set_disk: { replica: undefined, disk: networkAndDisk(run, view.now_us).disk } };
  }
  return undefined;
}

/**
 * Returns the network and disk settings at a moment. The view lacks them, so they are derived from
 * the actions so far.
 */
export function networkAndDisk(run: RunningWorld, nowUs: number) {
  const quality = run.latest(nowUs, (action) =>
    "set_network" in action ? (action.set_network.quality as DeepRequired<LinkQuality>) : undefined,
  );
  const disk = run.latest(nowUs, (action) =>
    "set_disk" in action && action.set_disk.replica === undefined
      ? (action.set_disk.disk as DeepRequired<DiskSettings>)
      : undefined,
  );
  return { quality: quality ?? run.scenario.network, disk: disk ?? run.scenario.disk };
}

/**
 * Returns the latencies at a moment for the network, the scenario's individual links and the disks.
 */
export function delaysAt(run: RunningWorld, nowUs: number): Delays {
  const { quality, disk } = networkAndDisk(run, nowUs);
  const own = run.scenario.links.flatMap((link) => link.quality?.latency ?? []);
  return { links: [quality.latency, ...own], write: disk.write_latency };
}
