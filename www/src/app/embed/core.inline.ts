/** `core.ts` with the WebAssembly inside, for Node.js and for development servers. */
import init, { type InitInput } from "../../../pkg/raftarium.js";
import { PLAYER_MODULE } from "../../base/wasm/modules.js";

export * from "./core-exports.js";

/** Loads the WebAssembly core from its bytes, web address or response. By default, it loads the copy in this script. */
export async function ready(wasm?: InitInput | Promise<InitInput>): Promise<void> {
  await init({ module_or_path: wasm ?? (await PLAYER_MODULE.load()) });
}
