/** Recovers from a run's texts the facts that older files do not have as data. */
import type { Line, Operation, Run } from "../run.js";

/** Returns a test for the lines that the judge adds in MIT's lab. */
export function judgeLineTest({
  part,
  lines,
}: Pick<Run, "part" | "lines">): (line: Line) => boolean {
  const isOld = part && !lines.some((line) => line.by_judge);
  return (line) => (isOld ? line.text.startsWith("[judge] ") : Boolean(line.by_judge));
}

/** Tells whether an operation is a read, what it writes, and whether its answer only confirms it. */
export function gistOf({ request, outcome, asked, answer }: Operation) {
  if (request) {
    const isDone = outcome === "ok" && ["write", "append", "delete"].includes(request.type);
    return { isRead: request.type === "read", written: request.value, isDone };
  }
  const written = /^write (.*)/s.exec(asked)?.[1];
  return { isRead: ["read", "get"].includes(asked), written, isDone: answer === "done" };
}
