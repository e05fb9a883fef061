/**
 * Leads the learner through a lesson. Playback runs to each step's moment and pauses there. In the ten
 * lessons, a step's text appears once the picture shows what it says. `playback.ts` advances time, and
 * `attempt.ts` handles the tasks.
 * This file uses no element and no Lit.
 */
import assigned from "../../../../src/text/en/exercise.json" with { type: "json" };
import type { Action, Branches, FigureFinding } from "../../../pkg/raftarium.js";
import { worded } from "../../base/text/say.js";
import { slowTimersText, withRemedy } from "../../base/text/situation.js";
import type { Controller } from "../../model/controller.js";
import type { GuideListener } from "../../model/run/live.js";
import { mistakesIn } from "../../model/state/findings.js";
import type { Frame } from "../../model/world/frame.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { Attempt } from "./attempt.js";
import { EXAM } from "./chapters/course.js";
import { School } from "./chapters/school.js";
import { Homework } from "./exercise/homework.js";
import { isPreviewing } from "./exercise/preview.js";
import type { GuideState, Place } from "./guide-state.js";
import { lessonOf } from "./lesson.js";
import { lastChangeUs, stampAt } from "./outlook.js";
import { Bookmark } from "./place/bookmark.js";
import { Forgetting } from "./place/forgetting.js";
import type { LeftStep } from "./place/kept-work.js";
import { HASTES, type Haste, Playback } from "./playback.js";
import { answersAtOnce, changeGuide, FRESH } from "./state.js";

export type { Haste };

/** The delay before a step starts to play, which gives the learner time to read. */
const STILL_MS = 800;
/** The further delay in which the learner reads where to look, at the normal pace. */
const LOOK_MS = 1000;

export class Guide implements GuideListener {
  readonly #controller: Controller;
  readonly #playback: Playback;
  readonly #attempt: Attempt;
  /** The mistakes of an author's lesson. The tests check the built-in lessons. */
  #mistakes: readonly FigureFinding[] = [];
  readonly #bookmark: Bookmark;
  /** True while the guide is shown. A hidden guide does not control playback. */
  #open = false;
  /** The branch and moment at which the guide was closed, or `"step"` if it was on its way to a step's moment. */
  #closedAt: Pick<Branches, "shown" | "now"> | "step" | undefined;
  /** The step that the next lesson begins with, and that lesson's place among the lessons. */
  #first = 0;
  #place: Place | undefined;
  /** The student's work, if the lesson is an exercise. */
  readonly homework: Homework;
  readonly school: School;
  readonly forgetting: Forgetting;
  /** True on Raftarium's own page, where the guide may take the focus and the arrow keys. */
  ownsPage = false;
  /** True if a host shows one scenario in the guide, as on a slide. It then has no link to the lessons. @internal */
  standsAlone = false;

  constructor(controller: Controller) {
    this.#controller = controller;
    this.#playback = new Playback(controller);
    this.school = new School(controller, (step, place) => this.beginAt(step, place));
    this.homework = new Homework(controller, this.school.work);
    this.forgetting = new Forgetting(this.school, this.homework);
    this.#attempt = new Attempt(controller, this.#playback, this.homework, this.school);
    this.#bookmark = new Bookmark(controller, this.#attempt, this.school.work);
  }

  get haste(): Haste {
    return this.#playback.haste;
  }

  set haste(haste: Haste) {
    this.#playback.haste = haste;
  }

  get #state(): GuideState | undefined {
    return this.#controller.state.guide;
  }

  /** Makes the next lesson begin at a step. */
  beginAt(step: number, place?: Place): void {
    this.#first = step;
    this.#place = place;
  }

  /**
   * Activates the guide, and starts the lesson of the running world unless it has already been
   * started.
   */
  open(): void {
    this.#open = true;
    const { run } = this.#controller;
    const closedAt = this.#closedAt;
    this.#closedAt = undefined;
    if (run && run !== this.#playback.run) {
      this.#begin(run);
    } else if (this.#state?.exercise && this.school.work.isInTab) {
      // The laboratory has had the same run, and may have changed it.
      this.homework.reopen();
    } else {
      // The laboratory may have played on, and the step's text is about the step's own moment.
      if (closedAt === "step") {
        this.resume();
      } else if (run && closedAt) {
        const { shown: branch, now: moment } = closedAt;
        this.#controller.time.seek({ branch, to: { moment } }, { atOnce: true });
      }
      this.#bookmark.follow();
    }
  }

  /** Stops guiding. The world stays at the shown moment. */
  close(): void {
    if (this.#open) {
      const isMoving = this.#state?.phase === "moving";
      this.#closedAt = isMoving ? "step" : this.#controller.run?.look((world) => world.branches());
    }
    this.#bookmark.leave();
    this.#open = false;
    // The status line may still describe one of the guide's own jumps in time. It now warns of the
    // lesson's timers, since an element with few controls has no other line for that.
    const { frame, run } = this.#controller;
    const slow = frame && run ? slowTimersText(frame.view, run.scenario.timing.tick_us) : "";
    this.#controller.say(withRemedy(slow));
    this.#playback.forgetTries(false);
    this.#attempt.stop();
    this.#controller.pause();
  }

  began(run: RunningWorld): void {
    if (this.#open) {
      this.#begin(run);
    }
  }

  #begin(run: RunningWorld): void {
    const kept = this.#bookmark.arriveAt(this.#place);
    this.#attempt.clear();
    this.#playback.begin(run);
    const source = this.#controller.source;
    const lesson = lessonOf(run, source);
    const exercise = this.homework.begin(lesson);
    const isOwn = !this.#place && !this.#isBuiltIn(run);
    this.#mistakes = isOwn ? mistakesIn(this.#controller.state, run, true) : [];
    const place = this.#place;
    const topics = place && this.school.topicsAt(place);
    this.#controller.set({
      guide: { lesson, isOwn, at: 0, phase: "waiting", ...FRESH, place, topics, exercise },
    });
    this.#place = undefined;
    const isPreview = isPreviewing(this.#controller);
    if (exercise?.asksNumber) {
      if (!isPreview) {
        this.homework.startWithKeptNumber();
      }
      return;
    }
    const left = isPreview ? undefined : kept;
    const first = Math.min(exercise && left ? left.step : this.#first, lesson.steps.length - 1);
    this.#first = 0;
    const { at_us, from_us } = lesson.steps[first] ?? {};
    if (left?.step === first && left.part === place?.part) {
      this.#returnTo(left);
    } else if (first > this.#stepFrom(-1, 1) || (from_us !== undefined && from_us === at_us)) {
      // A step that begins at its own moment has nothing to play.
      this.show(first);
    } else if (first >= 0) {
      this.#playStep(first);
    }
    if (!isPreview) {
      this.#bookmark.follow();
    }
  }

  #returnTo({ step, isOver, attempt }: LeftStep): void {
    this.show(step);
    if (attempt) {
      this.#attempt.takeUp(attempt);
    }
    if (isOver) {
      this.#change({ phase: "over" });
    }
  }

  #isBuiltIn({ scenario }: RunningWorld): boolean {
    const { shipped, source } = this.#controller.state;
    const parts: unknown[] = this.school.chapters.flatMap(({ parts }) => parts);
    // A visitor who comes from the site's laboratory may bring a link to a built-in scenario, or one without narration.
    const isVisit =
      this.ownsPage &&
      (scenario.story.length === 0 || shipped.some(({ title }) => title === scenario.title));
    return isVisit || parts.includes(source) || shipped.some(({ name }) => name === source);
  }

  // --- steps ---

  /**
   * Goes to the next step. If the current step or the outcome of a prediction is still playing,
   * skips to its end instead. After the last step, opens the next part or page of the lessons, or
   * ends a standalone lesson.
   */
  next(): void {
    const state = this.#state;
    if (!state) {
      return;
    }
    if (state.phase === "moving") {
      this.#arrive(state.at);
    } else if (state.phase === "showing" && state.guessed) {
      this.#attempt.skipToVerdict();
    } else if (this.#stepFrom(state.at, 1) < state.lesson.steps.length) {
      this.#playStep(this.#stepFrom(state.at, 1));
    } else {
      this.#attempt.stop();
      this.#change({ phase: state.place ? "waiting" : "over" });
      this.#controller.pause();
      if (state.place) {
        this.school.openAfter(state.place);
      }
    }
  }

  /** Goes to the moment of the previous step, which may be in the previous part of the lesson. */
  back(): void {
    const state = this.#state;
    if (!state) {
      return;
    }
    const { place, phase, at } = state;
    const step = phase === "over" ? at : this.#stepFrom(at, -1);
    const previous = place && this.school.neighbour(place, -1);
    if (step >= 0) {
      this.#arrive(step);
    } else if (previous) {
      this.school.openEndOf(previous);
    } else if (place && this.school.followsOpening(place)) {
      this.school.openPage({ kind: "opening" });
    } else {
      this.#arrive(at);
    }
  }

  #stepFrom(at: number, by: 1 | -1): number {
    return this.school.stepFrom(this.#state?.place, at, by);
  }

  /**
   * Plays the shown step again. Its text stays, since the learner has seen the outcome. In the exam a
   * revealed answer stays too, and only its outcome is played.
   */
  again(): void {
    const state = this.#state;
    if (state?.guessed && state.place?.chapter === EXAM && !state.place.blind) {
      this.#playback.goTo(this.#playback.endUs(state.at));
      this.#attempt.showOutcome();
    } else if (state) {
      this.#playStep(state.at, state.textUs === undefined);
    }
  }

  /** Jumps to a step. */
  show(at: number): void {
    const playback = this.#playback;
    const step = Math.min(at, (this.#state?.lesson.steps.length ?? 0) - 1);
    for (let unknown = playback.knownSteps; unknown <= step; unknown += 1) {
      playback.goTo(playback.beginUs(unknown));
      playback.paceOfStep(unknown);
    }
    if (step >= 0) {
      this.#arrive(step);
    }
  }

  /**
   * Rewinds to the moment of the current step, which undoes the learner's moves. The hints already
   * given are kept.
   */
  resume(): void {
    if (this.#state) {
      const { at, hints } = this.#state;
      this.#arrive(at);
      this.#change({ hints });
    }
  }

  /** Takes back the learner's last move or answer. The earlier moves are made again, on a new branch. */
  undo(): void {
    const { moves } = this.#attempt;
    this.resume();
    if (this.#state?.lesson.steps[this.#state.at]?.task) {
      this.#attempt.repeatAllButLast(moves);
      return;
    }
    // Without a task, only a run by hand offers this, and no time passes between its moves.
    for (const move of moves.slice(0, -1)) {
      this.#controller.attempt(move.do);
    }
  }

  /** Plays to a step's moment. */
  #playStep(at: number, keepsText = false): void {
    const playback = this.#playback;
    this.#attempt.clear();
    playback.goTo(playback.beginUs(at, this.#stepFrom(at, -1)));
    if (this.#reopenAt(at)) {
      return;
    }
    const pace = playback.paceOfStep(at);
    const mistake = this.#mistakeAt(at);
    this.#change({ ...FRESH, at, phase: "moving", wholeMs: pace.wholeMs, mistake });
    // In an exercise, jump straight to the start of a task, since a move made before it would not
    // count.
    const isGraded = this.#state?.exercise && this.#state.lesson.steps[at]?.task;
    const hidesStage = this.#state && this.school.hidesStageAt(this.#state);
    const isAnswered = this.school.finalAnswerAt(this.#state?.place) !== undefined;
    const wasSeen = isAnswered || this.#bookmark.unfinished !== undefined;
    if (isGraded || hidesStage || wasSeen || this.#controller.platform.prefersStillness()) {
      this.#arrive(at);
    } else {
      const holdsText = this.#state?.place && !keepsText;
      const textUs = holdsText ? lastChangeUs(this.#controller, pace.endUs) : undefined;
      const lookMs = textUs === undefined ? 0 : LOOK_MS * HASTES[this.haste];
      this.#change({
        textUs,
        wholeMs: pace.wholeMs + lookMs,
        stamp: stampAt(this.#controller, pace.endUs),
      });
      playback.later(() => playback.follow(pace), STILL_MS + lookMs);
    }
  }

  /** Jumps to the moment of a step. That moment must already be known from a look-ahead. */
  #arrive(at: number): void {
    this.#attempt.clear();
    this.#change({ ...FRESH, at, phase: "waiting", mistake: this.#mistakeAt(at) });
    this.#playback.goToEndOf(at);
    if (!this.#reopenAt(at)) {
      this.#attempt.begin();
      this.#bookmark.takeUpUnfinished();
    }
  }

  #mistakeAt(at: number): string | undefined {
    const mistake = this.#mistakes.find(
      ({ from_step, to_step }) => from_step <= at && at < to_step,
    );
    return mistake && worded(mistake.text);
  }

  /**
   * If the lesson's branch contains moves of the learner, reopens the exercise or the lesson at `step`
   * without them. Returns true if it did.
   */
  #reopenAt(step: number): boolean {
    // A move forks no branch if the lesson has no event ahead, as when all replicas are down.
    const place = this.#state?.place;
    if (place && this.#playback.run?.look((world) => world.recording().interventions?.length)) {
      return this.school.open(place, step);
    }
    const { isSpoiled } = this.homework;
    if (isSpoiled) {
      this.beginAt(step);
      this.#bookmark.keepDuring(() => this.homework.reopen());
    }
    return isSpoiled;
  }

  // --- tasks; see `Attempt` ---

  choose(answer: number): void {
    const state = this.#state;
    const atOnce = state && answersAtOnce(state);
    if (atOnce && state.phase === "moving") {
      this.#arrive(state.at);
    }
    this.#attempt.choose(answer);
    if (atOnce) {
      this.check();
    }
  }

  check(): void {
    this.#attempt.check();
    // The exam taken before the lessons shows no verdict, so go straight to the next question.
    if (this.#state?.place?.blind && this.#state.guessed) {
      this.next();
    }
  }

  letRun(): void {
    this.#attempt.letRun();
  }

  /** Gives the next hint. After the last hint, plays the solution. */
  hint(): void {
    if (this.#state?.lesson.steps[this.#state.at]?.task && !this.#attempt.hint()) {
      this.resume();
      this.#attempt.showSolution();
    }
  }

  // --- calls from the controller; see `GuideListener` ---

  paused(): void {
    if (this.#state?.phase === "moving" && !this.#playback.isWaiting) {
      this.#change({ phase: "waiting", textUs: undefined });
      const end = this.#playback.earlyEndOf(this.#state.at);
      if (end && (this.#playback.run?.now.at_us ?? 0) >= end.at_us - 1) {
        this.#playback.goToEndOf(this.#state.at);
      }
      this.#attempt.begin();
    } else {
      this.#attempt.paused();
    }
  }

  drawn({ messages, nowUs }: Frame): void {
    this.#playback.adaptTo(messages);
    if (nowUs >= (this.#state?.textUs ?? Number.POSITIVE_INFINITY)) {
      this.#change({ textUs: undefined });
    }
    if (this.#open) {
      this.#attempt.judge(nowUs);
    }
  }

  acted(action: Action): void {
    const state = this.#state;
    if (!this.#open || !state || state.exercise?.asksNumber) {
      return;
    }
    const task = state.lesson.steps[state.at]?.task;
    const nowUs = this.#playback.run?.look((world) => world.nowUs) ?? 0;
    if (task && !task.guess && nowUs < this.#playback.endUs(state.at)) {
      this.#controller.pause();
      this.#arrive(state.at);
      this.#change({ notYet: () => assigned.too_early });
    } else {
      this.#attempt.acted(action);
    }
  }

  looked(isLooking: boolean): void {
    if (this.#open) {
      this.#attempt.looked(isLooking);
    }
  }

  #change(change: Partial<GuideState>): void {
    changeGuide(this.#controller, change);
  }
}
