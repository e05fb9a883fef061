/**
 * Fetches the judge's modules from the files beside the script. The page that is one file uses
 * `packaging/judge-inside.ts` in place of this module.
 */
import interpreter from "@jitl/quickjs-wasmfile-release-sync/wasm?url";

export type ModuleName = "judge" | "interpreter";

export async function fetchModule(name: ModuleName): Promise<Response> {
  const judge = new URL("../../../../pkg/judge_bg.wasm", import.meta.url);
  return fetch({ judge, interpreter }[name]);
}
