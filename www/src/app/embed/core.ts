/**
 * The core without an element. After `await ready()`, `new Simulation(scenario, seed)` runs a
 * simulated cluster, and `new Node(options)` starts one member of a store that the caller drives.
 */
import init, { type InitInput } from "../../../pkg/raftarium.js";

export * from "./core-exports.js";

/** Loads the WebAssembly core from its bytes, web address or response. By default, it loads the file beside this script. */
export async function ready(wasm?: InitInput | Promise<InitInput>): Promise<void> {
  await init(wasm === undefined ? undefined : { module_or_path: wasm });
}
