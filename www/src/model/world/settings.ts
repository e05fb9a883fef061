/** Recognises and reads the settings that the user can change while the world runs. */

import type { Action, View } from "../../../pkg/raftarium.js";
import type { Delays } from "../../base/text/timing.js";
import type { DeepRequired } from "../../base/wasm/load.js";
import { tagOf } from "../../base/wasm/match.js";
import type { RunningWorld } from "./running-world.js";

const SETTINGS = [
  "set_workload",
  "set_protocol",
  "set_timing",
  "set_snapshots",
  "set_network",
  "set_disk",
];

/** True if an action changes a value that the tab “Settings” shows. */
export function isSetting(action: Action): boolean {
  return SETTINGS.includes(tagOf(action));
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
