/** The menu labels of the ways to serve a read (thesis §6.4). */
import words from "../../../../src/text/en/names.json" with { type: "json" };
import type { Offers, ReadMode } from "../../../pkg/raftarium.js";
import { match } from "../wasm/match.js";

export const readModeNames = () =>
  ({
    log: words.reads_log,
    read_index: words.read_index,
    followers: words.read_index_followers,
    lease: words.lease,
  }) as const;

export type ReadModeName = keyof ReturnType<typeof readModeNames>;

/** Returns the labels of the modes that a run can use. A lease needs a clock that runs. */
export function offeredReadModes(offers?: Offers): Partial<Record<ReadModeName, string>> {
  const { lease, ...others } = readModeNames();
  return offers?.timed_extensions === false ? others : { ...others, lease };
}

/** The default bound on the drift between two clocks: one per cent. */
const DRIFT_PPM = 10_000;

export function readModeName(mode: ReadMode): ReadModeName {
  return match<ReadMode, ReadModeName>(mode, {
    log: () => "log",
    read_index: ({ followers }) => (followers ? "followers" : "read_index"),
    lease: () => "lease",
  });
}

/**
 * Returns the clock drift that a lease mode tolerates, in parts per million. For any other mode,
 * returns the default bound.
 */
export function driftOf(mode: ReadMode): number {
  return "lease" in mode ? mode.lease.drift_ppm : DRIFT_PPM;
}

export function readModeOf(name: ReadModeName, drift_ppm: number): ReadMode {
  switch (name) {
    case "log":
      return { log: {} };
    case "read_index":
      return { read_index: { followers: false } };
    case "followers":
      return { read_index: { followers: true } };
    case "lease":
      return { lease: { drift_ppm } };
  }
}
