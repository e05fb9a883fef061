/** `src/app/embed/node.ts` with the WebAssembly inside, for Node.js and for development servers. */
import base64 from "virtual:raftarium-node";
import init, { type InitInput } from "../pkg/raftarium.js";

export * from "../src/app/embed/node-exports.js";

export async function ready(wasm?: InitInput | Promise<InitInput>): Promise<void> {
  await init({
    module_or_path: wasm ?? Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)),
  });
}
