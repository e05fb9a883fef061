/** `core.ts` with the WebAssembly inside, for Node.js and for development servers. */
import init, { type SyncInitInput } from "../../../pkg/raftarium.js";
import { PLAYER_MODULE } from "../../base/wasm/modules.js";

export * from "./core-exports.js";

/** Loads the WebAssembly core from `bytes`, or by default from this script. */
export async function ready(bytes?: SyncInitInput): Promise<void> {
  await init({ module_or_path: bytes ?? (await PLAYER_MODULE.load()) });
}
