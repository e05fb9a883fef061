/**
 * Fetches the judge's modules from the files beside the script. The page that is one file uses
 * `packaging/judge-inside.ts` in place of this module.
 */
import interpreter from "@jitl/quickjs-wasmfile-release-sync/wasm?url";

export type ModuleName = "judge" | "interpreter";

export async function fetchModule(name: ModuleName): Promise<Response> {
  const judge = new URL("../../../../pkg/judge_bg.wasm", import.meta.url);
  const response = await fetch({ judge, interpreter }[name]);
  if (import.meta.env.DEV && response.headers.get("content-type") !== "application/wasm") {
    throw new Error("`cargo xtask serve` is still building it. Try again in a minute.");
  }
  return response;
}
