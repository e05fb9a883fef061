/** The flow after the reader's “Skip”. Time waits for no sentence and no message, but still hurries. */
import type { Notice, Simulation } from "../../../pkg/raftarium.js";
import { isAlarming, isMilestone } from "../../base/text/events/notices.js";
import type { Flow } from "../run/pace.js";
import { captionsAt } from "../state/captions.js";
import type { Uses } from "../time/modules.js";
import type { Frame } from "../world/frame.js";
import type { RunningWorld } from "../world/running-world.js";
import { Hurry } from "./hurry.js";
import { actionGoal, captionGoal, electionTimeoutUs } from "./plot.js";

export class Skipping implements Flow {
  readonly isIdle = true;
  readonly hurry = new Hurry();
  readonly ended: () => void;
  readonly #uses: Uses<"store" | "pace">;
  readonly #run: RunningWorld;

  constructor(uses: Uses<"store" | "pace">, run: RunningWorld, ended: () => void) {
    this.#uses = uses;
    this.#run = run;
    this.ended = ended;
  }

  get hurriesToUs(): number {
    return this.hurry.untilUs;
  }

  after(us: number, elapsedMs: number, speed: number): number {
    this.hurry.plan(us, elapsedMs, speed);
    return Infinity;
  }

  stopsAt(notice: Notice): boolean {
    const { hurry } = this;
    return hurry.untilUs > 0 && (isMilestone(notice) || isAlarming(notice) || hurry.awaits(notice));
  }

  stopsIn(world: Simulation): boolean {
    return this.hurry.untilUs > 0 && this.hurry.hasArrivedIn(world);
  }

  observe({ view }: Frame): void {
    const { store, pace } = this.#uses;
    const run = this.#run;
    const isQuiet = pace.quiet.hasLasted(electionTimeoutUs(run, view));
    const caption = captionGoal(captionsAt(store.state, view.events), run);
    this.hurry.aim(caption ?? (isQuiet ? actionGoal(run) : undefined));
  }
}
