/** The store alone. After `await ready()`, `new Node(options)` starts one member, which the caller drives. */
import init, { type InitInput } from "../../../pkg/raftarium.js";

export * from "./node-exports.js";

/** Loads the WebAssembly from its bytes, web address or response. By default, it loads the copy that comes with this script. */
export async function ready(wasm?: InitInput | Promise<InitInput>): Promise<void> {
  await init(wasm === undefined ? undefined : { module_or_path: wasm });
}
