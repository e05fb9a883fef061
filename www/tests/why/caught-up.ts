/** A run in which a candidate catches up and wins, and the note about it. */
import { readFileSync } from "node:fs";

const FILE = "../../../tests/commands_and_files/command_line/stale-candidate-wins.json";
export const SCENARIO = JSON.parse(readFileSync(new URL(FILE, import.meta.url), "utf8"));
export const NOTE = "R3 caught up from R2 as a candidate. That is not in the paper.";
