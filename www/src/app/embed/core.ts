/**
 * The core without an element. After `await ready()`, `new Simulation(scenario, seed)` runs a
 * simulated cluster, and `new Node(options)` starts one member of a store that the caller drives.
 */
import init from "../../../pkg/raftarium.js";

export * from "./core-exports.js";

/** Loads the WebAssembly core from `bytes`, or by default from the file beside this script. */
export async function ready(bytes?: BufferSource | Response | Promise<Response>): Promise<void> {
  await init(bytes === undefined ? undefined : { module_or_path: bytes });
}
