/**
 * The names, titles and related lessons of the seven stages of the programming exercise.
 * `src/extras/judge/stages` defines what each stage tests.
 */
import words from "../../../../src/text/en/stages.json" with { type: "json" };
import { say } from "./say.js";

export const STAGES = [
  "store",
  "elections",
  "replication",
  "repair",
  "disk",
  "clients",
  "snapshots",
] as const;
export type Stage = (typeof STAGES)[number];

/** The numbers of the lessons that explain each stage. */
export const LESSONS: Record<Stage, readonly number[]> = {
  store: [1],
  elections: [2],
  replication: [3],
  repair: [3, 4],
  disk: [6],
  clients: [7, 8],
  snapshots: [10],
};

/** Maps a lesson's number to the programming stage that its last screen links to. */
export const STAGE_AFTER_LESSON = new Map<number, Stage>([
  [2, "elections"],
  [3, "replication"],
  [4, "repair"],
  [6, "disk"],
  [7, "clients"],
  [10, "snapshots"],
]);

/** Returns the stage that has this name, if there is one. */
export function stageNamed(name: unknown): Stage | undefined {
  return STAGES.find((stage) => stage === name);
}

/** Returns the number of a stage, counting from 1. */
export function numberOf(stage: Stage): number {
  return STAGES.indexOf(stage) + 1;
}

/** Returns the stage after or before another one. */
export function neighbourOf(stage: Stage, by: 1 | -1): Stage | undefined {
  return STAGES[STAGES.indexOf(stage) + by];
}

export function titleOf(stage: Stage): string {
  return say(words.title, { number: numberOf(stage), name: words[stage] });
}

export function addressOf(stage: Stage): string {
  return `#own.stage.${stage}`;
}

/** The address of the report on the run that the workbench shows. After a reload it opens the workbench. */
export const RUN_REPORT = "#own.run";
