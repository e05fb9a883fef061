/**
 * Where the judge's worker and its modules come from: files beside the script. Where the page is one file,
 * `packaging/judge-inside.ts` is in this one's place.
 */
import interpreter from "@jitl/quickjs-wasmfile-release-sync/wasm?url";

export { default as JudgeWorker } from "./worker.js?worker";

export async function moduleBytes(name: "judge" | "interpreter"): Promise<ArrayBuffer> {
  const judge = new URL("../../../pkg/judge_bg.wasm", import.meta.url);
  const response = await fetch({ judge, interpreter }[name]);
  if (import.meta.env.DEV && response.headers.get("content-type") !== "application/wasm") {
    throw new Error("`cargo xtask serve` is still building it. Try again in a minute.");
  }
  if (!response.ok) {
    throw new Error(`${response.url}: ${response.status} ${response.statusText}`);
  }
  return response.arrayBuffer();
}
