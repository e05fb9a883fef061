/**
 * Reads the settings that the user can change while the world runs, and computes how to undo a
 * change.
 */

import type { Action, View } from "../../../pkg/raftarium.js";
import type { Delays } from "../../base/text/timing.js";
import type { DeepRequired } from "../../base/wasm/load.js";
import type { RunningWorld } from "./world/running-world.js";

/**
 * Returns the action that undoes a cluster-wide change of the workload, protocol, timing, snapshot,
 * network or disk settings. Returns `undefined` for any other action, including a change for a
 * single replica or for the clients' network.
 */
export function inverseOf(action: Action, view: View): Action | undefined {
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
    return { set_network: { quality: view.network } };
  }
  if ("set_disk" in action && action.set_disk.replica === undefined) {
    return { set_disk: { replica: undefined, disk: view.disk } };
  }
  return undefined;
}

/**
 * Returns the latencies of the network and the disks in a view or a scenario, and those of the
 * scenario's individual links.
 */
export function delaysOf(run: RunningWorld, settings: Pick<View, "network" | "disk">): Delays {
  const { network, disk } = settings as DeepRequired<typeof settings>;
  const own = run.scenario.links.flatMap((link) => link.quality?.latency ?? []);
  return { links: [network.latency, ...own], write: disk.write_latency };
}
