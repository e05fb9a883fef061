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

/** The actions of a find come with `null` where their types, and the page's texts, expect `undefined`. */
function withoutNulls(report: SearchReport): SearchReport {
  return JSON.parse(JSON.stringify(report, (_, value) => value ?? undefined));
}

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
  ) => withoutNulls(search(order, ms_max, (report: SearchReport) => tell(withoutNulls(report)))),
  certainty,
};
