/** The entry point of `raftarium/core` for Node, where `fetch` cannot read files. */
import { readFile } from "node:fs/promises";
import init, { type SyncInitInput } from "../../../pkg/raftarium.js";

export * from "./core-exports.js";

/** Loads the WebAssembly core from `bytes`, or by default from the file beside this script. */
export async function ready(bytes?: SyncInitInput): Promise<void> {
  const wasm =
    bytes ?? (await readFile(new URL(/* @vite-ignore */ "./raftarium_bg.wasm", import.meta.url)));
  await init({ module_or_path: wasm });
}
