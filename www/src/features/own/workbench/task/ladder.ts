/**
 * Renders the navigation bar of the seven stages, and records which of them the user has passed.
 */
import { html, nothing } from "lit";
import words from "../../../../../../src/text/en/stages.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import {
  addressOf,
  numberOf,
  STAGES,
  type Stage,
  titleOf,
} from "../../../../base/text/stage-names.js";
import { fingerprint, stored } from "../../../../cluster/ui/storage.js";
import { crossIcon, tickIcon } from "../icons.js";

const TICK = "raftarium.stage.";
const CODE = "raftarium.stage-code.";
const FAILED = "raftarium.stage-failed.";

/** Records how a stage was passed: with the learner's own code, or with a published solution. */
export type Tick = "own" | "solution";

/**
 * Records the stages that the user has passed, in the browser's storage. If storage is denied, the
 * records last until the page is closed.
 */
export class Ticks {
  readonly #earned = new Map<Stage, Tick>();
  readonly #fingerprints = new Map<Stage, string>();
  /** The code that passed each stage last in this page, even if an earlier tick has stayed. */
  readonly #passed = new Map<Stage, string>();
  /** The fingerprint of the code that has failed each stage since its last pass. */
  readonly #failed = new Map<Stage, string>();

  get(stage: Stage): Tick | undefined {
    const known = [this.#earned.get(stage), stored((storage) => storage.getItem(TICK + stage))];
    return (["own", "solution"] as const).find((tick) => known.includes(tick));
  }

  /** Returns the fingerprint of the code that earned a tick. The ticks of earlier versions have none. */
  fingerprintOf(stage: Stage): string | undefined {
    return (
      this.#fingerprints.get(stage) ??
      stored((storage) => storage.getItem(CODE + stage)) ??
      undefined
    );
  }

  /** Records a pass. A pass with the solution does not replace one with the learner's own code. */
  earn(stage: Stage, tick: Tick, code: string): void {
    if (this.#passed.get(stage) === code) {
      return;
    }
    this.#passed.set(stage, code);
    this.#failed.delete(stage);
    stored((storage) => storage.removeItem(FAILED + stage));
    if (tick === "own" || this.get(stage) !== "own") {
      this.#earned.set(stage, tick);
      this.#fingerprints.set(stage, fingerprint(code));
      stored((storage) => {
        storage.setItem(TICK + stage, tick);
        storage.setItem(CODE + stage, fingerprint(code));
      });
    }
  }

  /** Records a failure. The tick is kept for the code that earned it. */
  fail(stage: Stage, code: string): void {
    const print = fingerprint(code);
    if (this.#failed.get(stage) !== print) {
      this.#passed.delete(stage);
      this.#failed.set(stage, print);
      stored((storage) => storage.setItem(FAILED + stage, print));
    }
  }

  /** Returns the fingerprint of the code that has failed a stage since its last pass. */
  failureOf(stage: Stage): string | undefined {
    return (
      this.#failed.get(stage) ?? stored((storage) => storage.getItem(FAILED + stage)) ?? undefined
    );
  }

  /** Removes a tick, if this code has earned it. */
  withdraw(stage: Stage, code: string): void {
    this.#passed.delete(stage);
    if (this.fingerprintOf(stage) === fingerprint(code)) {
      this.#earned.delete(stage);
      this.#fingerprints.delete(stage);
      stored((storage) => {
        storage.removeItem(TICK + stage);
        storage.removeItem(CODE + stage);
      });
    }
  }

  /** True if this code has passed all stages. */
  areAllBy(code: string): boolean {
    const own = fingerprint(code);
    return STAGES.every(
      (stage) => this.#passed.get(stage) === code || this.fingerprintOf(stage) === own,
    );
  }

  /** Returns the stages up to the open one, or up to the last that has a tick. */
  soFar(current: Stage): Stage[] {
    return STAGES.slice(
      0,
      STAGES.findLastIndex((stage) => stage === current || this.get(stage)) + 1,
    );
  }
}

export function ladder(current: Stage | undefined, ticks: Ticks, code: string) {
  const own = fingerprint(code);
  const fails = (stage: Stage) => {
    const failed = ticks.get(stage) && ticks.failureOf(stage);
    return failed && (failed === own || ticks.fingerprintOf(stage) !== own);
  };
  const isOld = (stage: Stage) =>
    current && ticks.get(stage) && !fails(stage) && ticks.fingerprintOf(stage) !== own;
  const link = (
    stage: Stage,
    classes: string,
    sign: unknown,
    label: string,
    title = label,
  ) => html`<li>
      <a class=${classes} href=${addressOf(stage)} aria-label=${label} title=${title}
        aria-current=${stage === current ? "step" : nothing}>${sign}</a>
    </li>`;
  const rung = (stage: Stage) => {
    const [tick, title] = [ticks.get(stage), titleOf(stage)];
    if (fails(stage)) {
      return link(
        stage,
        ticks.failureOf(stage) === own ? "fails" : "fails old",
        crossIcon,
        say(words.fails_now, { title }),
      );
    }
    const label = tick
      ? say(tick === "own" ? words.ticked : words.ticked_by_solution, { title })
      : title;
    const age = ticks.fingerprintOf(stage) ? words.older_code : words.unknown_code;
    return isOld(stage)
      ? link(stage, `${tick} old`, tickIcon, label, `${label}. ${age}`)
      : link(stage, tick ?? "", tick ? tickIcon : numberOf(stage), label);
  };
  return html`<nav class="ladder" aria-label=${words.ladder}>
    <ol>${STAGES.map(rung)}</ol>
    ${STAGES.some(isOld) ? html`<p class="muted">${words.grey_ticks}</p>` : nothing}
  </nav>`;
}
