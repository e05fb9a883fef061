/** The jobs of the instruments. They run in a worker: see `base/jobs/protocol.ts`. */
import init, {
  certainty,
  Followers,
  type SearchOrder,
  type SearchReport,
  search,
} from "../../../pkg/raftarium.js";
import { compare, comparedRuns } from "./compare/jobs.js";
import type { Reports } from "./follow.js";

let followers: Followers | undefined;

export const JOBS = {
  load: async (module: WebAssembly.Module): Promise<void> => {
    await init({ module_or_path: module });
  },
  compare,
  comparedRuns,
  /**
   * Advances the named observer along the shown branch, from where the last call stopped, and
   * returns its progress and report.
   */
  follow: ({ name, json }: { name: keyof Reports; json: string }) => {
    followers ??= new Followers();
    return followers[name](json);
  },
  search: (
    { ms_max, ...request }: SearchOrder & { ms_max: number },
    onProgress: (report: SearchReport) => void,
  ) => search(request, ms_max, onProgress),
  certainty,
};
