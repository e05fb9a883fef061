/** What runs inside a worker of the laboratory: `name(order, tell)` tells its progress, and returns its result. */
import {
  certainty,
  Followers,
  type SearchOrder,
  type SearchReport,
  search,
} from "../../pkg/workers.js";
import { compare, comparedRuns } from "./compare/jobs.js";
import type { Reports } from "./follow.js";

let followers: Followers | undefined;

export const JOBS = {
  compare,
  comparedRuns,
  /** Catches up with the shown branch, from where the last call left off. */
  follow: ({ name, json }: { name: keyof Reports; json: string }) => {
    followers ??= new Followers();
    return followers[name](json);
  },
  search: (
    { ms_max, ...order }: SearchOrder & { ms_max: number },
    tell: (report: SearchReport) => void,
  ) => search(order, ms_max, tell),
  certainty,
};
