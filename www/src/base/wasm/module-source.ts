/**
 * Fetches the modules that only the site needs from the files beside the script. The page that is
 * one file uses `packaging/modules-inside.ts` in place of this module.
 */
import interpreter from "@jitl/quickjs-wasmfile-release-sync/wasm?url";
import { fetchFile } from "../loading/address.js";

export type ModuleName = "grader" | "judge" | "interpreter";

export async function fetchModule(name: ModuleName): Promise<Response> {
  const grader = new URL("../../../pkg/grader_bg.wasm", import.meta.url);
  const judge = new URL("../../../pkg/judge_bg.wasm", import.meta.url);
  return fetchFile({ grader, judge, interpreter }[name]);
}
