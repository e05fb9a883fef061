/** Compares a saved run with the run that its test makes. */
import type { GradedRun, Moment, Recording } from "../../../pkg/raftarium.js";

/**
 * Returns the saved run with the graded run as its first branch, or `undefined` if its marked actions differ from
 * the test's. In a recording of a single branch, the test's actions may end at the reader's first action.
 */
export function onGradedRun(saved: Recording, graded: GradedRun): Recording | undefined {
  const { interventions: done = [], digests = [], branches = [], name = "", end, shown } = saved;
  const { interventions: tests = [] } = graded.recording;
  const marked = done.filter(({ by_test }) => by_test);
  const first = done.find(({ by_test }) => !by_test);
  const expected = tests.filter((it) => it.after_events < (first?.after_events ?? Infinity));
  if (JSON.stringify(marked) !== JSON.stringify(expected) || (first && branches.length > 0)) {
    return undefined;
  }
  if (!first) {
    return { ...saved, end: later(graded.end, end) };
  }
  const left_at = { events: first.after_events, at_us: first.at_us };
  const readers = {
    parent: 0,
    left_at,
    name,
    interventions: done.slice(marked.length),
    digests: digests.slice(marked.length),
    ...(end && { end }),
  };
  return {
    ...saved,
    name: "",
    interventions: tests,
    digests: digests.slice(0, marked.length),
    end: later(graded.end, left_at),
    branches: [readers],
    shown: { events: 0, at_us: 0, ...shown, branch: 1 },
  };
}

function later(one: Moment, other: Moment | undefined): Moment {
  return other && other.events > one.events ? other : one;
}
