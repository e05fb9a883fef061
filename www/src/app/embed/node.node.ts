/** The entry point of `raftarium/node` for Node.js, where `fetch` cannot read files. */
import { readFile } from "node:fs/promises";
import init, { type InitInput } from "../../../pkg/raftarium.js";

export * from "./node-exports.js";

/** Loads the WebAssembly from its bytes, address or response, or by default from the file beside this script. */
export async function ready(wasm?: InitInput | Promise<InitInput>): Promise<void> {
  await init({
    module_or_path:
      wasm ??
      (await readFile(new URL(/* @vite-ignore */ "./raftarium-node_bg.wasm", import.meta.url))),
  });
}
