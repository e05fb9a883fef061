/** Checks each step of an author's lesson against its run. The tests do that for the built-in lessons. */
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import { violationText } from "../../base/text/events/violations.js";
import { replicaName, seconds } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { outcome } from "../../model/core/world/copies.js";
import type { Script } from "./guide-state.js";
import { type Playback, STEP_US_MAX } from "./playback.js";

export class StepChecks {
  readonly #playback: Playback;
  readonly #lesson: Script;
  readonly #found = new Map<number, string | undefined>();

  constructor(playback: Playback, lesson: Script) {
    this.#playback = playback;
    this.#lesson = lesson;
  }

  /** Returns a step's mistake, and logs it once. Playback must have looked ahead to that step. */
  mistakeAt(at: number): string | undefined {
    if (!this.#found.has(at)) {
      const mistake = at < this.#playback.knownSteps ? this.#falseClaim(at) : this.#absence(at);
      this.#found.set(at, mistake);
      if (mistake) {
        console.warn(`<raft-cluster> “${this.#lesson.title}”: ${mistake}`);
      }
    }
    return this.#found.get(at);
  }

  #falseClaim(at: number): string | undefined {
    const so = this.#lesson.steps[at]?.so;
    const recording = so && this.#playback.run?.look((world) => world.recording());
    const to_us = this.#playback.endUs(at);
    return recording && !outcome(recording, [so], { from_us: 0, to_us })[0]?.holds
      ? say(words.step_is_false, { step: at + 1, time: seconds(to_us), so: JSON.stringify(so) })
      : undefined;
  }

  #absence(at: number): string | undefined {
    const { run, knownSteps, deadEnd } = this.#playback;
    const narration = run?.scenario.story;
    if (!deadEnd || !Array.isArray(narration)) {
      return undefined;
    }
    const step = at + 1;
    if (deadEnd.violation) {
      const reason = violationText(deadEnd.violation);
      return say(words.step_after_stop, { step, time: seconds(deadEnd.us), reason });
    }
    if (at > knownSteps) {
      return say(words.step_after_missing, { step, missing: knownSteps + 1 });
    }
    const { on, replica } = narration[at] ?? {};
    const event = typeof on === "object" ? JSON.stringify(on) : on;
    const limit = STEP_US_MAX / 1e6;
    if (event === undefined) {
      return say(words.step_too_late, { step, limit });
    }
    return replica === undefined
      ? say(words.step_without_event, { step, event, limit })
      : say(words.step_without_event_at, { step, event, limit, replica: replicaName(replica) });
  }
}
