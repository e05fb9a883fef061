import type { Recording } from "../../../pkg/raftarium.js";

/** Drops the test of a graded run, and keeps its actions as ordinary ones. Any other run stays unchanged. */
export function withoutTest(recording: Recording): Recording {
  const { test, ...scenario } = recording.scenario;
  if (test === undefined) {
    return recording;
  }
  const interventions = (recording.interventions ?? []).map(({ by_test, ...action }) => action);
  return { ...recording, scenario, interventions };
}
