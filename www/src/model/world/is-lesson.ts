import type { WorldSource } from "./running-world.js";

/** True if a source looks like a lesson, with or without tasks. */
export function isLesson(source: WorldSource): boolean {
  return typeof source === "string" ? /"steps"\s*:\s*\[/.test(source) : "steps" in Object(source);
}
