/** The strip with a graded run's totals, limits and verdict. It also pauses the run at the end of its test. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/score.json" with { type: "json" };
import type { Figure, GradedRun, Moment, Totals } from "../../../pkg/raftarium.js";
import { count, labelled, seconds } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { courseJson, courseJsonStyle, messageAt } from "../../cluster/controls/course-json.js";
import { shownGraded } from "../../cluster/controls/graded.js";
import { definePart } from "../../cluster/ui/define.js";
import { Part } from "../../cluster/ui/part.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import type { Flow } from "../../model/run/pace.js";
import { shownJournal } from "../../model/run/shown.js";
import type { Frame } from "../../model/world/frame.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { tiers } from "./course.css.js";
import { layout } from "./score.css.js";
import { isOver, nextRedirect, totalsAt, wayBack } from "./score.js";

const FIGURES: readonly Figure[] = ["total_msgs", "failures", "duplicates", "median_latency"];

export class RaftScore extends Part {
  static override readonly draws = [
    "shown",
    "branches",
    "opening",
    "journal",
    "playing",
    "seeking",
  ] as const;
  static override styles = [shared, tiers, courseJsonStyle, layout];

  /** The flow that stops time at the end of the test, while that end is ahead. */
  #stop: Flow | undefined;
  #isIntroduced = false;

  static define(): void {
    definePart("raft-score", RaftScore);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#removeStop();
  }

  /** A screen reader speaks the changes of the status, but not its first text. A figure waits until it is played. */
  override updated(): void {
    const { state, narrator } = this.controller;
    const text = this.renderRoot.querySelector("[role=status]")?.textContent.trim();
    if (text && !this.#isIntroduced && !state.seeking && (state.playing || state.fillsWindow)) {
      this.#isIntroduced = true;
      narrator.voice.say(text);
    }
  }

  drawFrame(): void {
    const { state, frame, pace } = this.controller;
    const graded = shownGraded(state);
    if (!graded || !frame) {
      this.#removeStop();
    } else if (!this.#stop && frame.nowUs < graded.end.at_us) {
      this.#stop = this.#stopAtEnd(graded);
      pace.add(this.#stop);
    }
  }

  #stopAtEnd(graded: GradedRun): Flow {
    const { controller } = this;
    return {
      isIdle: true,
      after: (us) => Math.max(us, graded.end.at_us),
      observe: (frame) => {
        if (frame.nowUs >= graded.end.at_us && isOver(graded, momentOf(frame))) {
          this.#removeStop();
          controller.pace.continueAs({ kind: "ended" });
        }
      },
      ended: () => {
        this.#stop = undefined;
      },
    };
  }

  #removeStop(): void {
    if (this.#stop) {
      this.controller.pace.remove(this.#stop);
    }
  }

  override render() {
    const { state } = this.controller;
    const { shown } = state;
    const graded = state.opening?.graded;
    if (!graded) {
      return nothing;
    }
    const now = shown.frame ? momentOf(shown.frame) : { events: 0, at_us: 0 };
    const isChanged = state.branches !== undefined && !shownGraded(state);
    const hasVerdict = !isChanged && isOver(graded, now);
    const totals = totalsAt(graded, now);
    return html`<section aria-label=${words.score}>
      <header>
        <p role="status" class=${hasVerdict ? graded.row.standing : ""}>
          ${isChanged ? words.changed : headline(graded, hasVerdict)}
        </p>
        ${isChanged ? this.#backButton(graded) : this.#seekButtons(graded, now)}
      </header>
      <dl class=${isChanged ? "void" : ""}>
        ${FIGURES.map((figure) => figureOf(graded, figure, totals, hasVerdict))}
        <div><dt>${words.redirects}</dt><dd class="value">${count(totals.redirects)}</dd></div>
      </dl>
      <div class="redirect" aria-live="polite">${this.#redirect(now)}</div>
      ${hasVerdict ? graded.row.remarks.map((remark) => html`<p class="remark" lang="en">${remark}</p>`) : nothing}
    </section>`;
  }

  /** Returns the score as paragraphs for paper, which may show another moment than the screen. `run` is the live run. */
  printed(run: RunningWorld, now: Moment): string[] {
    const graded = this.controller.state.opening?.graded;
    const branches = run.enter((world) => world.branches());
    if (!graded || !shownGraded({ ...this.controller.state, branches })) {
      return [words.changed];
    }
    const hasVerdict = isOver(graded, now);
    const totals = totalsAt(graded, now);
    const figures = FIGURES.map((figure) => {
      const tier = hasVerdict && tierOf(graded, figure);
      const value = valueText(figure, totals);
      const shown = tier ? say(words.with_tier, { value, tier: words.tiers[tier] }) : value;
      return labelled(words.figures[figure], shown);
    });
    const redirects = labelled(words.redirects, count(totals.redirects));
    const remarks = hasVerdict ? graded.row.remarks : [];
    return [headline(graded, hasVerdict), joined("clauses", [...figures, redirects]), ...remarks];
  }

  /** Shows the redirect at which the run stands still, with its JSON. */
  #redirect({ events }: Moment) {
    const { state } = this.controller;
    const message = state.playing ? undefined : messageAt(shownGraded(state), events);
    if (message?.kind !== "redirect") {
      return nothing;
    }
    const line = shownJournal(state).findLast((it) => it.event === events && it.isOfClient);
    return html`<p>${line?.text}</p>${courseJson(message)}`;
  }

  #backButton(graded: GradedRun) {
    const goBack = () => {
      const { state, time } = this.controller;
      if (state.branches) {
        time.seek(wayBack(graded, state.branches));
      }
    };
    return html`<button class="primary" @click=${goBack}>${words.back}</button>`;
  }

  /** The buttons are never `disabled`, because a press would then lose the focus. */
  #seekButtons(graded: GradedRun, now: Moment) {
    const { controller } = this;
    const redirect = nextRedirect(graded, now);
    const toRedirect = () => redirect !== undefined && controller.goTo(redirect);
    const toEnd = () => controller.time.seek({ to: { moment: graded.end } });
    return html`<button aria-disabled=${redirect === undefined} @click=${toRedirect}>${words.next_redirect}</button>
      <button @click=${toEnd}>${words.to_the_end}</button>`;
  }
}

function momentOf({ view }: Frame): Moment {
  return { events: view.events, at_us: view.now_us };
}

function headline({ built_in, row, recording, end }: GradedRun, hasVerdict: boolean): string {
  // Any scenario can have the title of a built-in test.
  const title = built_in ?? say(words.custom, { title: row.file });
  const names = { title, seed: String(recording.seed) };
  if (!hasVerdict) {
    return say(words.running, { ...names, end: seconds(end.at_us) });
  }
  return row.standing === "passed" ? say(words.passed, names) : say(words.failed, names);
}

function withUnit(figure: Figure, value: string): string {
  return figure === "median_latency" ? say(words.milliseconds, { value }) : value;
}

function valueText(figure: Figure, totals: Totals): string {
  if (figure !== "median_latency") {
    return count(totals[figure]);
  }
  const latencyUs = totals.median_latency_us;
  return latencyUs === undefined ? "-" : withUnit(figure, (latencyUs / 1000).toFixed(3));
}

function tierOf({ row }: GradedRun, figure: Figure) {
  return row.cells.find((cell) => cell.figure === figure)?.tier;
}

function figureOf(graded: GradedRun, figure: Figure, totals: Totals, hasVerdict: boolean) {
  const tier = hasVerdict && tierOf(graded, figure);
  const limits = graded.limits.filter((limit) => limit.figure === figure);
  return html`<div>
    <dt>${words.figures[figure]}</dt>
    <dd>
      <span class="value">${valueText(figure, totals)}</span>
      ${tier ? html`<span class="tier ${tier}">${words.tiers[tier]}</span>` : nothing}
    </dd>
    <dd class="limits">
      ${limits.map(({ tier, below }) => html`<span>${say(words.limit, { tier: words.tiers[tier], below: withUnit(figure, String(Number(below))) })}</span> `)}
    </dd>
  </div>`;
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-score": RaftScore;
  }
}
