/**
 * The instrument that compares two settings over the same seeds. It shows the form and the results.
 */

import { html, type LitElement, nothing } from "lit";
import counts from "../../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../../src/text/en/experiment.json" with { type: "json" };
import type { CompareOrder, CompareReport, Recording } from "../../../../pkg/raftarium.js";
import { isAbort } from "../../../base/jobs/job-worker.js";
import { shownError } from "../../../base/text/failures.js";
import { duration } from "../../../base/text/names.js";
import { count, counted, recorded, say } from "../../../base/text/say.js";
import { timingWarning } from "../../../base/text/timing.js";
import { acrossReload } from "../../../cluster/ui/across-reload.js";
import { download } from "../../../cluster/ui/files/download.js";
import { Part } from "../../../cluster/ui/part.js";
import { panel } from "../../../cluster/ui/styles/panel.css.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import type { State } from "../../../model/state/state.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import { labWorker } from "../lab-worker.js";
import { linkButton } from "../link-button.css.js";
import { card } from "./card.js";
import { planForm } from "./form.js";
import type { Progress } from "./jobs.js";
import {
  type Ground,
  groundOf,
  type Own,
  ownOf,
  type Plan,
  READY_MADE,
  SIDE_NAMES,
  SIDES,
  type Side,
} from "./plan.js";
import { style } from "./raft-comparison.css.js";
import { allMeasures, csvOf, heartbeatText, sideText, verdicts } from "./wording.js";

/**
 * A watched run with more events than this is not simulated in advance, since that would block the
 * page.
 */
const SURVEYED_EVENTS_MAX = 30_000;

/** The results of a comparison, with the plan that produced them. */
interface Results extends Progress {
  readonly plan: Plan;
  readonly ground: Ground;
  readonly request: CompareOrder;
}

export class RaftComparison extends Part {
  static override properties = {
    plan: { state: true },
    results: { state: true },
    running: { state: true },
    status: { state: true },
  };
  static override readonly draws = ["run"] as const;
  static override styles = [shared, panel, linkButton, style];

  declare private plan: Plan;
  declare private results: Results | undefined;
  declare private running: boolean;
  declare private status: string;

  readonly #worker = labWorker();
  /**
   * The user's own cluster with all its branches, saved while a compared run replaces it on the
   * stage.
   */
  #home: { own: Own; tree: Recording; guest: RunningWorld | undefined } | undefined;

  constructor() {
    super();
    this.plan = READY_MADE.timeouts;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    // Scroll this part into view, because on a phone the button that opens it is far below.
    void this.updateComplete.then(() =>
      this.renderRoot.querySelector("h2")?.scrollIntoView({ block: "nearest" }),
    );
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
  }

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    if (branchOf(before) !== branchOf(after)) {
      this.requestUpdate();
    }
  }

  protected override willUpdate(): void {
    if (!this.hasUpdated && this.controller.state.fillsWindow) {
      const kept = acrossReload("comparison.1", () => ({ plan: this.plan, results: this.results }));
      this.plan = kept?.plan ?? this.plan;
      this.results = kept?.results;
    }
    if (this.#home?.guest !== this.controller.run) {
      this.#home = undefined;
    }
  }

  override render() {
    const { plan, results, running } = this;
    const ground = groundOf(plan, () => this.#own());
    const questions = Object.keys(READY_MADE) as (keyof typeof READY_MADE)[];
    return html`
      <h2>${words.title}</h2>
      <p class="muted">${words.about}</p>
      <div class="row questions" role="group" aria-label=${words.ready_made}>
        ${questions.map(
          (name) => html`<button
            aria-current=${plan === READY_MADE[name] && Boolean(running || results)}
            @click=${() => this.#run(READY_MADE[name])}
          >${words.questions[name]}</button>`,
        )}
        <button @click=${this.#startFromOwn}>${words.own}</button>
      </div>
      <details>
        <summary>${words.change}</summary>
        <form novalidate @submit=${this.#submit}>
          ${ground && planForm(plan, ground, (change) => this.#change(change))}
          <input type="submit" hidden />
        </form>
      </details>
      <div class="row actions">
        <button class="primary" @click=${() => (running ? this.#stop() : this.#run(this.plan))}>
          ${running ? words.stop : words.run}
        </button>
        ${results && html`<button @click=${() => this.#save(results)}>${words.csv}</button>`}
        ${this.#home && html`<button @click=${this.#goHome}>${words.back}</button>`}
        <span role="status">${results && isOutdated(results, plan, ground) ? words.outdated : this.status}</span>
        ${results && html`<span class="counter muted small">${counterText(results)}</span>`}
      </div>
      ${results ? this.#subject(results, results.report) : ground && this.#subject({ plan, ground })}
      <div class="verdict" aria-live="polite">
        ${results && !running ? verdict(results) : nothing}
      </div>
      ${results && this.#findings(results)}
    `;
  }

  #subject({ plan, ground }: Pick<Results, "plan" | "ground">, report?: CompareReport) {
    const side = (side: Side) => {
      const warning =
        report &&
        timingWarning({ ...plan.sides[side].timing, tick_us: ground.tickUs }, ground.delays);
      return html`<p class=${SIDE_NAMES[side]}>
        <b class="badge">${SIDE_NAMES[side]}</b> ${sideText(plan, side, ground.tickUs)}
      </p>
      ${warning && html`<p class="warning">${warning}</p>`}`;
    };
    const replicas = counted(counts.replicas, ground.replicas);
    return html`<div class="subject">
      <p>
        <b>${words.situations[plan.situation]}</b>
        <span class="muted">${report && say(words.measured, { replicas, time: duration(report.measured_us) })}</span>
      </p>
      ${SIDES.map(side)}
    </div>`;
  }

  #findings(results: Results) {
    const { contrasts, left_out } = results.report;
    const watch = (side: Side, seed: number) => this.#watch(results, side, seed);
    return html`
      ${left_out > 0 ? html`<p class="warning">${counted(words.left_out, left_out)}</p>` : nothing}
      ${SIDES.map((side) => this.#oddRuns(results, side))}
      <div class="cards">
        ${allMeasures().map((measure) =>
          card(
            measure,
            contrasts.find((it) => it.measure === measure),
            watch,
          ),
        )}
      </div>
      <p class="muted small">${words.how_to_read}</p>
    `;
  }

  /**
   * Renders warnings about a side's runs that broke a property or skipped an action of the
   * situation.
   */
  #oddRuns(results: Results, side: Side) {
    const sentences = { broken: words.broken, skipped: words.skipped };
    return (["broken", "skipped"] as const).map((how) => {
      const runs = results.report.pairs.map((pair) => pair[side]).filter((run) => run[how]);
      const [first] = runs;
      return (
        first &&
        html`<p class="warning">
        ${say(sentences[how], { count: runs.length, side: SIDE_NAMES[side] })}
        <button class="link" @click=${() => this.#watch(results, side, first.seed)}>
          ${say(words.watch_seed, { seed: first.seed, side: SIDE_NAMES[side] })}
        </button>
      </p>`
      );
    });
  }

  #own(): Own | undefined {
    const { run } = this.controller;
    return this.#home?.own ?? (run && ownOf(run));
  }

  #change(change: Partial<Plan>): void {
    const { seconds } = (change.situation === "own" && this.#own()) || this.plan;
    this.plan = { ...this.plan, seconds, ...change };
  }

  /**
   * Starts the comparison when Enter is pressed in a field. The field is about to scroll away, so
   * the focus moves to Stop.
   */
  #submit(event: Event): void {
    event.preventDefault();
    this.renderRoot.querySelector<HTMLElement>(".primary")?.focus();
    void this.#run(this.plan);
  }

  #startFromOwn(): void {
    const own = this.#own();
    if (own) {
      this.#change({ situation: "own", sides: [own.tuning, own.tuning] });
      this.renderRoot.querySelector("details")?.setAttribute("open", "");
    }
  }

  async #run(plan: Plan): Promise<void> {
    const ground = groundOf(plan, () => this.#own());
    if (!ground) {
      return;
    }
    const request: CompareOrder = { situation: ground.situation, sides: [...plan.sides] };
    const show = (progress: Progress) => {
      if (!this.results) {
        requestAnimationFrame(() => this.#scrollToResults());
      }
      this.results = { ...progress, plan, ground, request };
    };
    this.#stop();
    this.plan = plan;
    this.results = undefined;
    this.running = true;
    this.status = words.running;
    try {
      show(
        await this.#worker
          .run("compare", { request, seeds: plan.seeds }, show)
          .finally(this.controller.platform.resumeLanguage),
      );
      this.#stop(words.done);
    } catch (error) {
      this.#fail(error);
    }
  }

  /**
   * Scrolls the first result card into view, as far as possible while the Stop button stays
   * visible.
   */
  #scrollToResults(): void {
    for (const selector of ["section", ".actions"]) {
      this.renderRoot.querySelector(selector)?.scrollIntoView({ block: "nearest" });
    }
  }

  /** Terminates the worker, which also frees its memory. */
  #stop(status = words.stopped): void {
    this.#worker.stop();
    if (this.running) {
      this.running = false;
      this.status = status;
    }
  }

  #fail(error: unknown): void {
    if (!isAbort(error)) {
      this.#stop();
      this.status = say(words.failed, { reason: shownError(error) });
    }
  }

  async #watch({ plan, ground, request }: Results, side: Side, seed: number): Promise<void> {
    const { controller } = this;
    this.#stop();
    try {
      const runs = this.#worker.run("comparedRuns", { request, seed });
      const recording = (await runs.finally(controller.platform.resumeLanguage))[side];
      const name = SIDE_NAMES[side];
      recording.scenario.title = recorded(() => say(words.watched_title, { seed, side: name }));
      recording.scenario.story = recorded(() =>
        say(words.watched_narration, {
          situation: words.situations[plan.situation],
          side: name,
          settings: sideText(plan, side, ground.tickUs),
        }),
      );
      const own = this.#own();
      const tree = this.#home?.tree ?? controller.run?.look((world) => world.tree());
      if (controller.open(JSON.stringify(recording))) {
        this.#home = own && tree && { own, tree, guest: controller.run };
        this.#survey(recording);
        void this.#showRing();
        controller.say(words.watching);
      }
    } catch (error) {
      this.#fail(error);
    }
  }

  /**
   * Pauses playback, simulates a watched run to its end, and seeks back to the moment at which the
   * run opens. The timeline shows only simulated time, and the run's interesting events lie ahead.
   * A run with too many events is only paused.
   */
  #survey({ shown, end }: Recording): void {
    this.controller.pause();
    if (shown && end && end.events <= SURVEYED_EVENTS_MAX) {
      this.controller.time.jumpTo(end.at_us);
      this.controller.time.jumpTo(shown.at_us);
    }
  }

  #goHome(): void {
    if (this.#home && this.controller.open(this.#home.tree)) {
      void this.#showRing();
    }
  }

  /**
   * Shows the ring. This removes the comparison and the pressed button, so the focus moves to the
   * stage.
   */
  async #showRing(): Promise<void> {
    const place = (this.getRootNode() as ShadowRoot).host;
    const cluster = (place.getRootNode() as ShadowRoot).host as LitElement;
    this.controller.showAs("ring");
    await cluster.updateComplete;
    // The stage has something to focus only once the new world is drawn.
    const leave = this.controller.observe({
      drawFrame() {
        leave();
        requestAnimationFrame(() => cluster.renderRoot.querySelector("raft-stage")?.focus());
      },
    });
    this.controller.redraw();
  }

  #save({ report, plan, ground }: Results): void {
    const text = csvOf(report, plan, ground);
    this.controller.say(download("raftarium-comparison.csv", "text/csv", text));
  }
}

/**
 * Returns a key that changes when another branch is shown or an action is applied, but not as time
 * passes.
 */
function branchOf({ branches }: State): string {
  const shown = branches?.branches.find(({ id }) => id === branches.shown);
  return `${shown?.id} ${shown?.interventions}`;
}

/**
 * True if the results are out of date. The user's own cluster may change even if the plan stays the
 * same.
 */
function isOutdated(results: Results, plan: Plan, ground: Ground | undefined): boolean {
  return (
    JSON.stringify([results.plan, results.ground.situation]) !==
    JSON.stringify([plan, ground?.situation])
  );
}

function verdict({ report, plan, ground }: Results) {
  const caveat = SIDES.map((side) => heartbeatText(plan, side, ground.tickUs)).join("");
  return html`${verdicts(report).map((it) => html`<p>${it}</p>`)}
    ${caveat && html`<p class="small">${caveat}</p>`}`;
}

function counterText({ report, plan, tookMs }: Results): string {
  const runs = report.pairs.flat();
  const rate = (sum: number) => count(Number(((sum * 1000) / tookMs).toPrecision(2)));
  return say(words.counter, {
    done: count(runs.length),
    all: count(2 * plan.seeds),
    runs: rate(runs.length),
    events: rate(runs.reduce((sum, { events }) => sum + events, 0)),
  });
}
