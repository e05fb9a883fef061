/** Builds the script that the guide follows for a world. */
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import { readLesson, rulings } from "../../../pkg/raftarium.js";
import { plain } from "../../base/wasm/load.js";
import type { RunningWorld, WorldSource } from "../../model/world/running-world.js";
import { withRuling } from "./decide/question.js";
import type { Script } from "./guide-state.js";

/**
 * Returns the lesson that a world was made from. For any other world, builds one from the
 * scenario's narration, with logs, terms and timers visible.
 */
export function lessonOf(run: RunningWorld, source: WorldSource): Script {
  try {
    return run.enter(() => readScript(plain(source) as string));
  } catch {
    const { title, story: narration } = run.scenario;
    const steps = typeof narration === "string" ? [{ say: narration }] : narration;
    return {
      title: title || words.your_own_scenario,
      steps: steps
        .filter(({ say }) => say !== "")
        .map(({ say }) => ({ say, may: [], show: ["logs", "terms", "timers"] })),
    };
  }
}

/** Reads a lesson, and turns its "Be a replica" tasks into questions. */
function readScript(source: string): Script {
  const script = readLesson(source) as Script;
  const ruled = script.steps.some(({ task }) => task?.decide) ? rulings(source) : [];
  return { ...script, steps: script.steps.map((step, at) => withRuling(step, ruled[at])) };
}
