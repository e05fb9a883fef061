/**
 * Where the workers and their modules come from: files beside the script. Where the page is one file,
 * `packaging/workers-inside.ts` is in this one's place.
 */
import interpreter from "@jitl/quickjs-wasmfile-release-sync/wasm?url";

export { default as JobsWorker } from "./lab/worker.js?worker";
export { default as JudgeWorker } from "./own/judge/worker.js?worker";

export async function moduleBytes(name: "workers" | "interpreter"): Promise<ArrayBuffer> {
  const workers = new URL("../pkg/workers_bg.wasm", import.meta.url);
  const response = await fetch({ workers, interpreter }[name]);
  if (import.meta.env.DEV && response.headers.get("content-type") !== "application/wasm") {
    throw new Error("`cargo xtask serve` is still building it. Try again in a minute.");
  }
  if (!response.ok) {
    throw new Error(`${response.url}: ${response.status} ${response.statusText}`);
  }
  return response.arrayBuffer();
}
