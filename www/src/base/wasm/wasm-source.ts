/**
 * Fetches the core from the file beside the script. The builds that carry the core inside use
 * `packaging/wasm-inside.ts` in place of this module.
 */
import { fetchFile } from "../loading/address.js";

export function fetchCore(): Promise<Response> {
  return fetchFile(new URL("../../../pkg/raftarium_bg.wasm", import.meta.url));
}
